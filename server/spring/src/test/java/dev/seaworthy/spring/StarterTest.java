package dev.seaworthy.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.client.Shards;
import dev.seaworthy.service.GroupServer;
import dev.seaworthy.service.RaftServer;
import dev.seaworthy.typed.RejectedException;
import dev.seaworthy.typed.Relay;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.ServiceClient;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.transport.ReceiverContext;
import io.micrometer.observation.transport.SenderContext;
import io.prometheus.metrics.model.snapshots.Labels;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.actuate.health.HealthEndpoint;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.Ordered;
import org.springframework.core.ResolvableType;

/** Applications on the oldest supported Boot, without a web server. The example has one, and also runs on Boot 4. */
@Timeout(120)
@Tag("slow")
class StarterTest {
    private static final String PROBES = "--management.endpoint.health.probes.enabled=true";

    @TempDir
    Path data;

    static final class FastElections {
        @Bean
        RaftServerCustomizer elections() {
            return server -> server.electionTimeout(Duration.ofMillis(100));
        }
    }

    @ImportAutoConfiguration({ApplicationAvailabilityAutoConfiguration.class, SeaworthyAutoConfiguration.class})
    static final class WithoutActuator {}

    static final class WithoutRelay {
        @Bean
        Service<Clinic> service() {
            return new ClinicApplication().service(new Clinic.Settings(1));
        }
    }

    static final class WithRelay {
        @Bean
        Relay relay(Service<Clinic> service) {
            return Relay.of(service).to(Clinic.CONFIRMATIONS, (id, visit) -> {});
        }
    }

    /** Passes a header as a tracing library does. */
    static final class Propagation implements ObservationHandler<Observation.Context> {
        final List<String> received = new CopyOnWriteArrayList<>();

        @Override
        public boolean supportsContext(Observation.Context context) {
            return true;
        }

        @Override
        public void onStart(Observation.Context context) {
            if (context instanceof SenderContext<?> sender) {
                send(sender);
            } else if (context instanceof ReceiverContext<?> receiver) {
                received.add(receive(receiver));
            }
        }

        private static <C> void send(SenderContext<C> context) {
            context.getSetter().set(context.getCarrier(), "trace", "from " + context.getContextualName());
        }

        private static <C> String receive(ReceiverContext<C> context) {
            return context.getGetter().get(context.getCarrier(), "trace");
        }
    }

    @Test
    void twoBeansGiveAMemberForDevelopmentWithItsClientRelayHealthAndObservations() throws Exception {
        RaftServer server;
        try (var app = run(List.of(ClinicApplication.class, Propagation.class), PROBES, "--clinic.visits-max=1")) {
            server = app.getBean(RaftServer.class);
            ServiceClient<Clinic> client = app.<ServiceClient<Clinic>>getBeanProvider(
                            ResolvableType.forClassWithGenerics(ServiceClient.class, Clinic.class))
                    .getObject();
            assertEquals(1, client.withIdempotencyKey("a").blocking().book("ann"));
            assertEquals(1, client.withIdempotencyKey("a").blocking().book("ann"));
            assertThrows(
                    RejectedException.class, () -> app.getBean(Clinic.class).book("ann"));
            assertEquals(
                    "ann true", app.getBean(ClinicApplication.Mailer.class).sent.take());

            assertEquals(List.of("UP", "UP", "UP"), health(app));
            assertEquals(
                    "from Clinic.book", app.getBean(Propagation.class).received.get(0));
            MeterRegistry meters = app.getBean(MeterRegistry.class);
            assertEquals(1, meters.get("seaworthy_node_answers").gauge().value());
            assertNotNull(
                    meters.get("etcd_disk_wal_fsync_duration_seconds_count").functionCounter());
            for (String name : List.of("seaworthy.client", "seaworthy.rules")) {
                assertEquals(
                        1,
                        meters.get(name)
                                .tags("method", "book", "error", "RejectedException")
                                .timer()
                                .count());
            }
        }
        assertFalse(server.checkReadiness().isEmpty());
    }

    @Test
    void tablesOnDiskSurviveARestartAlsoWithLazyBeans() throws Exception {
        String[] settings = member("tables=disk", "log-store=segments", "client-address=127.0.0.1:0");
        try (var app = run(List.of(ClinicApplication.class), settings)) {
            assertEquals(1, app.getBean(Clinic.class).book("ann"));
            assertTrue(app.getBean(RaftServer.class).clientAddress().isPresent());
            assertNotNull(app.getBean(MeterRegistry.class).getMeters().stream()
                    .filter(it -> it.getId().getName().startsWith("seaworthy_durable_"))
                    .findAny()
                    .orElse(null));
        }
        try (var app = builder(List.of(ClinicApplication.class))
                .lazyInitialization(true)
                .run(settings)) {
            assertEquals(2, app.getBean(Clinic.class).book("bob"));
            assertTrue(app.getBean(ClinicApplication.Mailer.class).sent.take().endsWith("true"));
        }
    }

    @Test
    void haltFailsTheProbes() throws Exception {
        try (var app =
                run(List.of(ClinicApplication.class, FailingDisk.class), PROBES, "--local.management.port=8081")) {
            halt(app);
            assertEquals(List.of("DOWN", "OUT_OF_SERVICE", "DOWN"), health(app));
            assertTrue(
                    app.getBean(RaftServer.class).checkLiveness().get("replica").contains("halted"));
        }
    }

    @Test
    void haltClosesAnApplicationWithoutALivenessProbe() throws Exception {
        try (var app = run(List.of(WithoutActuator.class, WithoutRelay.class, WithRelay.class, FailingDisk.class))) {
            CountDownLatch closed = new CountDownLatch(1);
            app.addApplicationListener(event -> {
                if (event instanceof ContextClosedEvent) {
                    closed.countDown();
                }
            });
            halt(app);
            closed.await();
        }
    }

    @Test
    void haltClosesAnApplicationWhoseProbeHasNoPort() throws Exception {
        var builder = builder(List.of(ClinicApplication.class, FailingDisk.class))
                .initializers(it -> it.getBeanFactory().registerSingleton("livenessStateHealthIndicator", "of Boot 4"));
        try (var app = builder.run(PROBES)) {
            CountDownLatch closed = new CountDownLatch(1);
            app.addApplicationListener(event -> {
                if (event instanceof ContextClosedEvent) {
                    closed.countDown();
                }
            });
            halt(app);
            closed.await();
        }
    }

    @Test
    void temporaryDataNeverReplacesSettings() {
        List<Class<?>> sources = List.of(ClinicApplication.class);
        assertFails("needs its data directory.*check the active profiles", sources, "--seaworthy.temporary=false");
        assertFails("seaworthy.temporary is true", sources, member("temporary=true"));
        RaftServerCustomizer kept = server -> server.directory(data);
        for (long visit = 1; visit <= 2; visit++) {
            try (var app = builder(sources)
                    .initializers(it -> it.getBeanFactory().registerSingleton("kept", kept))
                    .run()) {
                assertEquals(visit, app.getBean(Clinic.class).book("ann"));
            }
        }
    }

    /** Spring's tests replace beans in such a post-processor. */
    @Test
    void clientsAreDefinedBeforeBeansAreReplacedAndTheIndicatorCanBeDisabled() {
        List<String> found = new ArrayList<>();
        class Finder implements BeanFactoryPostProcessor, Ordered {
            @Override
            public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
                found.addAll(List.of(beans.getBeanNamesForType(Clinic.class, true, false)));
            }

            @Override
            public int getOrder() {
                return 0;
            }
        }
        try (var app = builder(List.of(ClinicApplication.class))
                .initializers(it -> it.getBeanFactory().registerSingleton("finder", new Finder()))
                .run("--management.health.seaworthy.enabled=false")) {
            assertEquals(List.of("seaworthyBlockingClient"), found);
            assertFalse(app.containsBean("seaworthyHealthIndicator"));
        }
    }

    @Test
    void everySeriesForPrometheusGetsTheCommonLabels() {
        try (var app = run(List.of(ClinicApplication.class))) {
            app.getBean(Clinic.class).book("ann");
            LabelledCollector metrics =
                    new LabelledCollector(app.getBean(ServerProbes.class).metrics());
            metrics.setCommonLabels(Labels.of("region", "west"));
            assertEquals(
                    List.of("west"),
                    metrics.collect().stream()
                            .flatMap(it -> it.getDataPoints().stream())
                            .map(it -> String.valueOf(it.getLabels().get("region")))
                            .distinct()
                            .toList());
        }
    }

    private static void halt(ConfigurableApplicationContext app) throws Exception {
        FailingDisk disk = app.getBean(FailingDisk.class);
        Clinic clinic = app.getBean(Clinic.class);
        clinic.visitsOf("ann");
        disk.failed = true;
        assertThrows(RuntimeException.class, () -> clinic.book("ann"));
        assertNotNull(disk.halt.get());
    }

    @Test
    void missingBeansAreNamed() throws IOException {
        assertFails("exactly one Service bean", List.of(WithoutActuator.class));
        assertFails(
                "confirmations has no handler.*Declare a Relay bean",
                List.of(WithoutActuator.class, WithoutRelay.class),
                member("groups=2", "client-address=127.0.0.1:0"));
        // This fails before the member opens a port, or waits for the other one.
        try (var own = new ServerSocket(0);
                var other = new ServerSocket(0)) {
            assertFails(
                    "confirmations has no handler.*Declare a Relay bean",
                    List.of(WithoutActuator.class, WithoutRelay.class),
                    "--seaworthy.node-id=1",
                    "--seaworthy.members=1=127.0.0.1:" + own.getLocalPort() + ",2=127.0.0.1:" + other.getLocalPort(),
                    "--seaworthy.directory=" + data);
        }
    }

    @Test
    void badPropertiesAreNamedWithTheirRemedy() {
        List<Class<?>> app = List.of(WithoutActuator.class, WithoutRelay.class, WithRelay.class);
        assertFails("seaworthy.node-id is not set.*remove all", app, "--seaworthy.tables=disk");
        assertFails("seaworthy.members is not set", app, "--seaworthy.node-id=1", "--seaworthy.members=");
        assertFails("seaworthy.member] were left unbound", app, "--seaworthy.member=1");
        assertFails("seaworthy.client-address is invalid.*host:port", app, member("client-address=80"));
        assertFails("seaworthy.tls.certificate is not set", app, member("tls.key=key.pem"));
        assertFails("seaworthy.tls.certificate is not the path", app, member("tls.certificate=missing.pem"));
        assertFails("omit seaworthy.join=true", app, member("join=true"));
        assertFails(
                "node 2 is not among .*correct seaworthy.node-id",
                app,
                "--seaworthy.node-id=2",
                "--seaworthy.members=1=127.0.0.1:0",
                "--seaworthy.directory=" + data);
    }

    @Test
    void metadataAndManualDescribeEveryProperty() throws IOException {
        Path home = Path.of(System.getProperty("seaworthy.home"));
        String manual = Files.readString(home.resolve("docs/embedders/spring-boot.md"));
        String metadata = Files.readString(
                home.resolve("server/spring/src/main/resources/META-INF/spring-configuration-metadata.json"));
        for (String name : names("seaworthy", SeaworthyProperties.class).toList()) {
            assertTrue(metadata.contains('"' + name + '"') && manual.contains('`' + name + '`'), name);
        }
    }

    private static Stream<String> names(String prefix, Class<?> type) {
        return !type.isRecord()
                ? Stream.of(prefix.replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT))
                : Stream.of(type.getRecordComponents()).flatMap(it -> names(prefix + "." + it.getName(), it.getType()));
    }

    private String[] member(String... others) {
        return Stream.concat(Stream.of("node-id=1", "members=1=127.0.0.1:0", "directory=" + data), Stream.of(others))
                .map(it -> "--seaworthy." + it)
                .toArray(String[]::new);
    }

    private static void assertFails(String pattern, List<Class<?>> sources, String... arguments) {
        Exception failure =
                assertThrows(Exception.class, () -> run(sources, arguments).close());
        FailureAnalysis analysis = new SetupException.Analyzer().analyze(failure);
        String said = analysis == null
                ? NestedExceptionUtils.getMostSpecificCause(failure).getMessage()
                : analysis.getDescription() + " " + analysis.getAction();
        assertTrue(said.matches("(?s).*" + pattern + ".*"), said);
    }

    private static List<String> health(ConfigurableApplicationContext app) {
        return Stream.of("liveness", "readiness", "seaworthy")
                .map(it -> app.getBean(HealthEndpoint.class)
                        .healthForPath(it)
                        .getStatus()
                        .getCode())
                .toList();
    }

    @Test
    void onePropertyDividesTheServiceAmongGroups() {
        try (var app = run(
                List.of(ClinicApplication.class),
                PROBES,
                "--seaworthy.groups=4",
                "--seaworthy.log-store=segments",
                "--seaworthy.node-id=1",
                "--seaworthy.members=1=127.0.0.1:0",
                "--seaworthy.client-address=127.0.0.1:0",
                "--seaworthy.directory=" + data)) {
            long visit = app.getBean(Clinic.class).book("Ada");
            assertTrue(Files.isDirectory(data.resolve("segments")));
            Shards shards = app.getBean(GroupServer.class).client().shards(4);
            for (long id = 1; id <= 4; id++) {
                assertEquals(
                        id == shards.forKey("Ada").id() ? List.of(visit) : List.of(),
                        ServiceClient.of(Clinic.class, shards.group(id))
                                .blocking()
                                .visitsOf("Ada"));
            }
            ApplicationAvailability availability = app.getBean(ApplicationAvailability.class);
            assertEquals(ReadinessState.ACCEPTING_TRAFFIC, availability.getReadinessState());
            assertEquals(LivenessState.CORRECT, availability.getLivenessState());
        }
        Throwable refusal = assertThrows(
                RuntimeException.class,
                () -> run(
                        List.of(ClinicApplication.class),
                        "--seaworthy.groups=8",
                        "--seaworthy.log-store=segments",
                        "--seaworthy.node-id=1",
                        "--seaworthy.members=1=127.0.0.1:0",
                        "--seaworthy.client-address=127.0.0.1:0",
                        "--seaworthy.directory=" + data));
        String reason = NestedExceptionUtils.getMostSpecificCause(refusal).getMessage();
        assertTrue(reason.contains("has 4 groups, not 8"), reason);
    }

    @Test
    void soleGroupThatHasNotStoredItsNumberIsNotJoinedByEmptyOnes() throws Exception {
        Service<Clinic> service = Service.of(Clinic.class, tx -> new Clinic.Rules(tx, new Clinic.Settings(2)));
        try (GroupServer host = GroupServer.builder()
                .directory(data)
                .nodeId(1)
                .hosts("1=127.0.0.1:0")
                .clientAddress("127.0.0.1:0")
                .stateMachines(_ -> service.inMemory())
                .start()) {
            Shards sole = host.client().shards(1);
            sole.createAll(1).join();
            Clinic unrouted = ServiceClient.of(Clinic.class, sole.group(1)).blocking();
            List.of("Ada", "Bo", "Cy").forEach(unrouted::book);
            // As by a program whose calls were then refused.
            host.client().shards(2).createAll(1).join();
        }
        IntFunction<ConfigurableApplicationContext> start = groups -> run(
                List.of(ClinicApplication.class),
                "--seaworthy.groups=" + groups,
                "--seaworthy.node-id=1",
                "--seaworthy.members=1=127.0.0.1:0",
                "--seaworthy.client-address=127.0.0.1:0",
                "--seaworthy.directory=" + data);

        for (int groups : List.of(4, 2)) {
            Throwable refusal = assertThrows(RuntimeException.class, () -> start.apply(groups));
            String reason = NestedExceptionUtils.getMostSpecificCause(refusal).getMessage();
            assertTrue(reason.contains("has 1 groups, not " + groups), reason);
        }
        try (var app = start.apply(1)) {
            assertEquals(List.of(2L), app.getBean(Clinic.class).visitsOf("Bo"));
            assertEquals(
                    2,
                    app.getBean(GroupServer.class).client().groups(0, 9).join().size());
        }
    }

    private static ConfigurableApplicationContext run(List<Class<?>> sources, String... arguments) {
        return builder(sources).run(arguments);
    }

    private static SpringApplicationBuilder builder(List<Class<?>> sources) {
        return new SpringApplicationBuilder(sources.toArray(Class<?>[]::new))
                .sources(FastElections.class)
                .properties("spring.main.banner-mode=off", "logging.level.root=warn");
    }
}
