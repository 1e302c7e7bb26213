package dev.seaworthy.service.grpc;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.DiskCondition;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.core.RoleName;
import dev.seaworthy.engine.health.Health;
import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.node.NodeHalt;
import dev.seaworthy.node.NodeListener;
import dev.seaworthy.service.call.GrpcCall;
import dev.seaworthy.service.protocol.CallResults;
import dev.seaworthy.service.protocol.EtcdErrors;
import dev.seaworthy.storage.thread.SyncObserver;
import io.grpc.BindableService;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.protobuf.services.HealthStatusManager;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the leader, the term and the disk for response headers and the health service, which reports SERVING while the
 * member knows a leader, is not stalled, and its disk works. Thread-safe.
 */
public final class HealthTracker implements NodeListener {
    private static final Logger LOG = LoggerFactory.getLogger(HealthTracker.class);

    /** The names under which clients query health: the whole member, and the KV service, which all of them use. */
    private static final List<String> SERVICES =
            List.of(HealthStatusManager.SERVICE_NAME_ALL_SERVICES, KVGrpc.SERVICE_NAME);

    private final HealthStatusManager health = new HealthStatusManager();
    private final CompletableFuture<NodeHalt> halt;
    private final Consumer<Configuration> configurations;

    private volatile long term;
    private volatile long leader;
    private DiskCondition disk = DiskCondition.OK;
    private boolean stalled;
    private boolean blocked;

    /**
     * @param configurations receives every configuration that comes into force
     * @param halt is completed when the replica halts
     */
    public HealthTracker(Consumer<Configuration> configurations, CompletableFuture<NodeHalt> halt) {
        this.halt = halt;
        this.configurations = configurations;
        publish();
    }

    private synchronized void publish() {
        boolean serves = leader != 0 && !stalled && !blocked && Health.isDiskUsable(disk) && !halt.isDone();
        ServingStatus status = serves ? ServingStatus.SERVING : ServingStatus.NOT_SERVING;
        SERVICES.forEach(service -> health.setStatus(service, status));
    }

    HealthStatusManager statuses() {
        return health;
    }

    /** Reports NOT_SERVING from now on. */
    public void onShutdown() {
        health.enterTerminalState();
    }

    /** The health service. It does not ask the core, so that it answers while the replica's thread is busy. */
    public BindableService healthService() {
        ServerInterceptor requiringLeader = new ServerInterceptor() {
            @Override
            public <Q, R> ServerCall.Listener<Q> interceptCall(
                    ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
                return GrpcCall.current().origin().requiresLeader() && leader == 0
                        ? CallResults.reject(call, EtcdErrors.NO_LEADER)
                        : next.startCall(call, headers);
            }
        };
        return () -> ServerInterceptors.intercept(health.getHealthService(), requiringLeader);
    }

    /** The latest term that this member knows. */
    public long term() {
        return term;
    }

    @Override
    public void onRole(RoleName role, long newTerm, Reason reason) {
        term = newTerm;
    }

    @Override
    public synchronized void onLeader(long id, long newTerm) {
        term = newTerm;
        leader = id;
        publish();
    }

    @Override
    public synchronized void onStalled(boolean isStalled) {
        stalled = isStalled;
        publish();
    }

    /** The replica's thread has stopped running, so that it cannot report a stall itself, or it runs again. */
    public synchronized void onBlocked(boolean isBlocked) {
        if (isBlocked && !blocked && !halt.isDone()) {
            LOG.warn("the replica's thread is blocked, so calls that require a leader end: a thread dump shows where");
        }
        blocked = isBlocked;
        publish();
    }

    private synchronized void onDiskHealth(DiskCondition condition) {
        disk = condition;
        publish();
    }

    /**
     * Returns an observer of the log that also reports the disk's condition to this tracker, through a serial executor.
     */
    public SyncObserver observing(SyncObserver syncs, Executor executor) {
        return new SyncObserver() {
            @Override
            public void onSynced(long nanos, int batches, long bytes) {
                syncs.onSynced(nanos, batches, bytes);
            }

            @Override
            public void onCondition(DiskCondition condition) {
                executor.execute(() -> onDiskHealth(condition));
            }
        };
    }

    @Override
    public void onConfiguration(Configuration configuration, long index) {
        configurations.accept(configuration);
    }

    @Override
    public void onHalt(NodeHalt evidence) {
        halt.complete(evidence);
        publish();
    }
}
