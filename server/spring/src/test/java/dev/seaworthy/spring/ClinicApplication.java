package dev.seaworthy.spring;

import dev.seaworthy.typed.Relay;
import dev.seaworthy.typed.Service;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

@EnableAutoConfiguration
@EnableConfigurationProperties(Clinic.Settings.class)
@Import(ClinicApplication.Mailer.class)
final class ClinicApplication {
    @Bean
    Service<Clinic> service(Clinic.Settings settings) {
        return Service.of(Clinic.class, tx -> new Clinic.Rules(tx, settings));
    }

    @Bean
    Relay relay(Service<Clinic> service, Mailer mailer) {
        return Relay.of(service).to(Clinic.CONFIRMATIONS, mailer::send);
    }

    /** It uses the service whose messages it delivers. */
    static final class Mailer {
        final BlockingQueue<String> sent = new LinkedBlockingQueue<>();
        private final Clinic clinic;

        Mailer(Clinic clinic) {
            this.clinic = clinic;
        }

        void send(UUID id, Clinic.Visit visit) {
            sent.add(visit.patient() + " " + clinic.visitsOf(visit.patient()).contains(visit.id()));
        }
    }
}
