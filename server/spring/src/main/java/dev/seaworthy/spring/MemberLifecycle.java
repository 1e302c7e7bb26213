package dev.seaworthy.spring;

import dev.seaworthy.client.Shards;
import dev.seaworthy.client.StateMachineHandle;
import dev.seaworthy.node.HostListener;
import dev.seaworthy.node.NodeHalt;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.service.GroupServer;
import dev.seaworthy.service.GroupServerBuilder;
import dev.seaworthy.service.RaftServer;
import dev.seaworthy.service.RaftServerBuilder;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.typed.CallFailedException;
import dev.seaworthy.typed.Relay;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.ServiceClient;
import dev.seaworthy.typed.runtime.ShardedCaller;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.util.FileSystemUtils;

/**
 * Starts the member or the host, adds its relay, and reacts to its halt.
 *
 * <p>Spring closes the server like any other bean: after the web server has stopped, and after the beans that use it.
 */
final class MemberLifecycle implements SmartInitializingSingleton, DisposableBean {
    private static final Logger LOG = LoggerFactory.getLogger(MemberLifecycle.class);
    private static final long CREATION_SECONDS = 30;
    private static final long RETRY_SECONDS = 2;

    private final ConfigurableApplicationContext context;
    private final SeaworthyProperties properties;
    private Path temporaryDirectory;
    private volatile boolean isDestroyed;

    MemberLifecycle(ConfigurableApplicationContext context, SeaworthyProperties properties) {
        this.context = context;
        this.properties = properties;
    }

    RaftServer start(Service<?> service, Stream<RaftServerCustomizer> customizers) throws IOException {
        if (relayNames().isEmpty()) {
            // Fails now, and not after waiting for the other members. The listener is never used.
            listenerOf(() -> Relay.of(service).on((StateMachineHandle) null));
        }
        RaftServerBuilder server = RaftServer.builder();
        if (properties.isEmpty()
                && Objects.requireNonNullElseGet(
                        properties.temporary(), () -> DevelopmentMode.isDetected(context.getEnvironment()))) {
            // Before the customizers, whose settings must not be replaced.
            temporaryDirectory = Files.createTempDirectory("seaworthy-development-");
            server.nodeId(1).members(Map.of(1L, HostPort.anyLoopback())).directory(temporaryDirectory);
            LOG.warn(
                    "No seaworthy.* property is set: starting one member for development. Data in {} is deleted"
                            + " at shutdown. To keep data, set seaworthy.node-id, seaworthy.members and"
                            + " seaworthy.directory",
                    temporaryDirectory);
        }
        customizers.forEach(it -> it.customize(server));
        if (!properties.isEmpty()) {
            properties.applyTo(server);
            LOG.info(
                    "Starting Seaworthy member {} in {}. If that is empty, it waits for the members {}",
                    properties.nodeId(),
                    properties.directory(),
                    properties.members());
        }
        if (properties.tables() == SeaworthyProperties.Tables.DISK) {
            server.durableStateMachine(service.onDisk());
        } else {
            server.stateMachine(service.inMemory());
        }
        return startInterruptibly(server.haltListener(this::onHalt)::start);
    }

    GroupServer startHost(Service<?> service, Stream<GroupServerCustomizer> customizers) throws IOException {
        if (relayNames().isEmpty()) {
            // Only checks the handlers, as for a member.
            listenerOf(() -> Relay.of(service).on(_ -> null, null));
        }
        GroupServerBuilder server = GroupServer.builder();
        customizers.forEach(it -> it.customize(server));
        properties.applyTo(server);
        if (properties.tables() == SeaworthyProperties.Tables.DISK) {
            server.durableStateMachines(group -> service.onDisk());
        } else {
            server.stateMachines(group -> service.inMemory());
        }
        server.listener(new HostListener() {
            @Override
            public void onHalt(NodeHalt halt) {
                MemberLifecycle.this.onHalt(halt);
            }
        });
        GroupServer host = startInterruptibly(server::start);
        if (!Boolean.TRUE.equals(properties.join())) {
            // A host must also start without a quorum, so the creation may have to go on in the background.
            String objection = createGroups(host, service)
                    .completeOnTimeout(null, CREATION_SECONDS, TimeUnit.SECONDS)
                    .join();
            if (objection != null) {
                host.close();
                throw new SetupException(objection, "Correct seaworthy.groups.");
            }
        }
        return host;
    }

    /** Yields the reason if the service has another number of groups. No further group is created then. */
    private CompletableFuture<String> createGroups(GroupServer host, Service<?> service) {
        if (isDestroyed) {
            return CompletableFuture.completedFuture(null);
        }
        Shards shards = host.client().shards(properties.groups());
        return host.client()
                .groups(0, 1)
                .thenCompose(
                        existing -> existing.isEmpty() || existing.getFirst().groupId() > 1
                                ? CompletableFuture.completedFuture(false)
                                : new ShardedCaller(shards.router(), host.client()::group).confirm())
                .thenCompose(_ -> shards.createAll(properties.replicasPerGroup()))
                .thenCompose(_ -> ServiceClient.of(service.type(), shards).assignGroups())
                .<String>thenApply(_ -> null)
                .exceptionallyComposeAsync(
                        failure -> {
                            if (failure.getCause() instanceof CallFailedException e
                                    && e.reason() == CallFailedException.Reason.OTHER_GROUP) {
                                LOG.error("All calls of this host are refused: {}", e.getMessage());
                                return CompletableFuture.completedFuture(e.getMessage());
                            }
                            LOG.warn("Trying again to create the missing Seaworthy groups: {}", failure.getMessage());
                            return createGroups(host, service);
                        },
                        CompletableFuture.delayedExecutor(RETRY_SECONDS, TimeUnit.SECONDS));
    }

    private interface Start<T> {
        T start() throws IOException;
    }

    /** A new member waits for the others without a timeout, and Boot's shutdown hook would wait for it. */
    private <T> T startInterruptibly(Start<T> server) throws InterruptedIOException {
        Thread hook = new Thread(Thread.currentThread()::interrupt, "seaworthy-interrupt-start");
        Runtime.getRuntime().addShutdownHook(hook);
        try {
            return server.start();
        } catch (InterruptedIOException e) {
            throw e;
        } catch (IOException | IllegalArgumentException | IllegalStateException | StoreException e) {
            throw properties.explain(e);
        } finally {
            try {
                Runtime.getRuntime().removeShutdownHook(hook);
            } catch (IllegalStateException shuttingDown) {
                LOG.info("The process was stopped while its member was starting");
            }
        }
    }

    /** The relay is added last, so that its handlers can use the client. */
    @Override
    public void afterSingletonsInstantiated() {
        Object server = context.getBean(SeaworthyAutoConfiguration.SERVER);
        if (server instanceof GroupServer host && relayNames().isEmpty()) {
            // A GroupOutbox needs a relay, but no handler.
            host.addLeadershipListeners(Relay.of(context.getBean(Service.class)).on(host.client()));
        }
        for (String name : relayNames()) {
            Relay relay = context.getBean(name, Relay.class);
            if (server instanceof GroupServer host) {
                host.addLeadershipListeners(listenerOf(() -> relay.on(host.client())));
            } else if (server instanceof RaftServer member) {
                member.addLeadershipListener(listenerOf(() -> relay.on(member)));
            }
            // The member closes before the beans that deliver its messages.
            context.getBeanFactory().registerDependentBean(name, SeaworthyAutoConfiguration.SERVER);
        }
    }

    private List<String> relayNames() {
        List<String> names = List.of(context.getBeanNamesForType(Relay.class, true, false));
        if (names.size() > 1) {
            throw new SetupException(
                    "There are several Relay beans: " + names, "Declare one, and call Relay.to for each outbox.");
        }
        return names;
    }

    private static <T> T listenerOf(Supplier<T> relay) {
        try {
            return relay.get();
        } catch (IllegalStateException e) {
            throw new SetupException(
                    "The service's messages cannot be delivered: " + e.getMessage(),
                    "Declare a Relay bean with a handler for each Outbox: Relay.of(service).to(OUTBOX, handler).",
                    e);
        }
    }

    private void onHalt(NodeHalt halt) {
        boolean probed = context.containsBean("livenessStateHealthIndicator") && isReachable(context.getEnvironment());
        LOG.error(
                "The Seaworthy member has halted with {}: {}. {}",
                halt.code(),
                halt.evidence(),
                probed ? "The liveness probe now fails" : "Closing the application, which has no liveness probe");
        try {
            AvailabilityChangeEvent.publish(context, halt, LivenessState.BROKEN);
        } finally {
            if (!probed) {
                context.close();
            }
        }
    }

    /** Boot 4 has the probes by default, even without a web server that could serve them. */
    private static boolean isReachable(Environment environment) {
        return environment.containsProperty("local.server.port")
                || environment.containsProperty("local.management.port");
    }

    @Override
    public void destroy() throws IOException {
        isDestroyed = true;
        FileSystemUtils.deleteRecursively(temporaryDirectory);
    }
}
