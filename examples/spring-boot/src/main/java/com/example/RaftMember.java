package com.example;

import dev.seaworthy.service.RaftServer;
import dev.seaworthy.typed.ServiceClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.springframework.boot.actuate.health.Health;
import org.springframework.boot.actuate.health.HealthIndicator;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.SmartLifecycle;
import org.springframework.stereotype.Component;

/** This process's member of the cluster. Thread-safe. */
@Component
final class RaftMember implements SmartLifecycle, HealthIndicator {
    @ConfigurationProperties("raft")
    record Settings(long nodeId, String members, String directory) {}

    private final Settings settings;
    private final ApplicationEventPublisher events;

    /** Null while it is stopped. */
    private volatile RaftServer server;

    RaftMember(Settings settings, ApplicationEventPublisher events) {
        this.settings = settings;
        this.events = events;
    }

    RaftServer server() {
        return server;
    }

    ServiceClient<Counter> counter() {
        return ServiceClient.of(Counter.class, server);
    }

    /** Lower than the web server's, so that requests in progress finish before the member stops. */
    @Override
    public int getPhase() {
        return 0;
    }

    @Override
    public void start() {
        try {
            server = RaftServer.builder()
                    .nodeId(settings.nodeId())
                    .members(settings.members())
                    .directory(Path.of(settings.directory()))
                    .stateMachine(Counter.Rules.SERVICE.inMemory())
                    .haltListener(halt -> AvailabilityChangeEvent.publish(events, halt, LivenessState.BROKEN))
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void stop() {
        server.close();
        server = null;
    }

    @Override
    public boolean isRunning() {
        return server != null;
    }

    /** A linearizable read proves that there is a leader with a quorum. */
    @Override
    public Health health() {
        RaftServer running = server;
        if (running == null) {
            return Health.outOfService().build();
        }
        return ServiceClient.of(Counter.class, running)
                .callAsync(Counter::get)
                .thenApply(count -> Health.up().withDetail("leader", running.leaderId()))
                .orTimeout(2, TimeUnit.SECONDS)
                .exceptionally(Health::down)
                .join()
                .build();
    }
}
