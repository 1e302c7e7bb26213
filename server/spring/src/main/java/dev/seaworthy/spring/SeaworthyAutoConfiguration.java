package dev.seaworthy.spring;

import dev.seaworthy.service.GroupServer;
import dev.seaworthy.service.RaftServer;
import dev.seaworthy.typed.CallTracer;
import dev.seaworthy.typed.Service;
import io.micrometer.observation.ObservationRegistry;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.util.Map;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.DependsOn;
import org.springframework.context.annotation.Primary;

/**
 * Runs the application's {@link Service} bean as one member, as the {@code seaworthy.*} properties and the
 * {@link RaftServerCustomizer} beans say. It adds these beans: the {@link RaftServer}, a
 * {@link dev.seaworthy.typed.ServiceClient}, and the service's interface. A {@link dev.seaworthy.typed.Relay} bean
 * delivers the outboxes, and a {@link CallTracer} bean replaces the observations. With {@code seaworthy.groups}, the
 * server is a {@link GroupServer}, and the client routes by key.
 *
 * <p>Boot finds this class itself. Name it only to exclude it, or to import it into a test.
 */
@AutoConfiguration(after = ApplicationAvailabilityAutoConfiguration.class)
@EnableConfigurationProperties(SeaworthyProperties.class)
public final class SeaworthyAutoConfiguration {
    static final String SERVER = "seaworthyServer";
    private static final String GROUPS = "seaworthy.groups";
    private static final String HEALTH_ENABLED =
            "${management.health.seaworthy.enabled:${management.health.defaults.enabled:true}}";

    SeaworthyAutoConfiguration() {}

    @Bean
    static ServiceBeans seaworthyServiceBeans() {
        return new ServiceBeans();
    }

    @Bean
    MemberLifecycle seaworthyLifecycle(ConfigurableApplicationContext context, SeaworthyProperties properties) {
        return new MemberLifecycle(context, properties);
    }

    @Bean(SERVER)
    @ConditionalOnProperty(name = GROUPS, havingValue = "false", matchIfMissing = true)
    RaftServer seaworthyServer(
            MemberLifecycle lifecycle,
            Service<?> service,
            CallTracer tracer,
            ObjectProvider<RaftServerCustomizer> customizers)
            throws IOException {
        return lifecycle.start(service.withTracer(tracer), customizers.orderedStream());
    }

    @Bean(SERVER)
    @ConditionalOnProperty(GROUPS)
    GroupServer seaworthyHost(
            MemberLifecycle lifecycle,
            Service<?> service,
            CallTracer tracer,
            ObjectProvider<GroupServerCustomizer> customizers)
            throws IOException {
        return lifecycle.startHost(service.withTracer(tracer), customizers.orderedStream());
    }

    @Bean
    @DependsOn(SERVER)
    ServerProbes seaworthyProbes(BeanFactory beans) {
        return beans.getBean(SERVER) instanceof GroupServer host
                ? ServerProbes.of(host)
                : ServerProbes.of(beans.getBean(SERVER, RaftServer.class));
    }

    /** Spring itself depends on the Observation API, but only Actuator defines a registry. */
    @Bean
    @ConditionalOnMissingBean
    CallTracer seaworthyTracer(Service<?> service, ObjectProvider<ObservationRegistry> registry) {
        return new ObservationTracer(
                registry.getIfAvailable(() -> ObservationRegistry.NOOP),
                service.type().getSimpleName());
    }

    @Bean
    @Primary
    ApplicationAvailability seaworthyAvailability(
            ApplicationAvailability application, ObjectProvider<ServerProbes> server) {
        return new MemberAvailability(application, server::getObject);
    }

    private static Map<String, Object> details(ServerProbes server, Map<String, String> failures) {
        return Map.of("nodeId", server.nodeId(), "leaderId", server.leaderId().getAsLong(), "failedChecks", failures);
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.boot.actuate.health.HealthIndicator")
    @ConditionalOnExpression(HEALTH_ENABLED)
    static final class Boot3Health {
        @Bean
        @ConditionalOnMissingBean(name = "seaworthyHealthIndicator")
        org.springframework.boot.actuate.health.HealthIndicator seaworthyHealthIndicator(ServerProbes server) {
            return () -> {
                Map<String, String> failures = server.readiness().get();
                return org.springframework.boot.actuate.health.Health.status(failures.isEmpty() ? "UP" : "DOWN")
                        .withDetails(details(server, failures))
                        .build();
            };
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.boot.health.contributor.HealthIndicator")
    @ConditionalOnExpression(HEALTH_ENABLED)
    static final class Boot4Health {
        @Bean
        @ConditionalOnMissingBean(name = "seaworthyHealthIndicator")
        org.springframework.boot.health.contributor.HealthIndicator seaworthyHealthIndicator(ServerProbes server) {
            return () -> {
                Map<String, String> failures = server.readiness().get();
                return org.springframework.boot.health.contributor.Health.status(failures.isEmpty() ? "UP" : "DOWN")
                        .withDetails(details(server, failures))
                        .build();
            };
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "io.micrometer.core.instrument.MeterRegistry")
    static final class Metrics {
        @Bean
        MemberMeters seaworthyMeters(ServerProbes server, ObjectProvider<PrometheusRegistry> prometheus) {
            return new MemberMeters(server.metrics(), prometheus.getIfUnique());
        }
    }
}
