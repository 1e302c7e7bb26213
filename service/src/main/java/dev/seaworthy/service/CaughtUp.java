package dev.seaworthy.service;

import dev.seaworthy.client.Certainty;
import dev.seaworthy.etcd.AuthGrpc;
import dev.seaworthy.etcd.ClusterGrpc;
import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.etcd.LeaseGrpc;
import dev.seaworthy.etcd.MaintenanceGrpc;
import dev.seaworthy.etcd.election.ElectionGrpc;
import dev.seaworthy.etcd.lock.LockGrpc;
import dev.seaworthy.kv.StoreView;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.health.v1.HealthGrpc;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Lets calls wait until this member has caught up with the cluster for the first time since its start. Before, its
 * state is that of its last snapshot, or empty: older than what clients have seen of it, and maybe from a time when
 * everyone was permitted to read everything.
 *
 * <p>While its store is full, calls that add data wait until it has caught up again: a compaction through another
 * member may have made space. Thread-safe.
 */
final class CaughtUp implements ServerInterceptor {
    /** Calls that tell nothing of any key, and by which one learns what the member lacks. */
    private static final Set<String> AT_ONCE = Set.of(
            AuthGrpc.getAuthenticateMethod().getFullMethodName(),
            ClusterGrpc.getMemberListMethod().getFullMethodName(),
            MaintenanceGrpc.getStatusMethod().getFullMethodName(),
            MaintenanceGrpc.getAlarmMethod().getFullMethodName(),
            HealthGrpc.getCheckMethod().getFullMethodName(),
            HealthGrpc.getWatchMethod().getFullMethodName());

    private static final Set<String> ADDING_DATA = Set.of(
            KVGrpc.getPutMethod().getFullMethodName(),
            KVGrpc.getTxnMethod().getFullMethodName(),
            LeaseGrpc.getLeaseGrantMethod().getFullMethodName(),
            LockGrpc.getLockMethod().getFullMethodName(),
            ElectionGrpc.getCampaignMethod().getFullMethodName(),
            ElectionGrpc.getProclaimMethod().getFullMethodName());

    private static final long PAUSE_MILLIS = 100;

    private final Queries queries;
    private final BooleanSupplier storeIsFull;
    private volatile boolean reached;

    CaughtUp(Queries queries, BooleanSupplier storeIsFull) {
        this.storeIsFull = storeIsFull;
        this.queries = queries;
    }

    /** Whether this member has caught up since its start. */
    boolean isReached() {
        return reached;
    }

    /**
     * Finds out when that is, also if nobody calls: the member can be cut off from the others afterwards.
     *
     * @param then takes the state then
     */
    void start(ScheduledExecutorService timer, Consumer<StoreView> then) {
        CompletableFuture<StoreView> unused = queries.state(false).whenComplete((state, failure) -> {
            if (failure == null) {
                reached = true;
                then.accept(state);
                return;
            }
            try {
                ScheduledFuture<?> unusedToo =
                        timer.schedule(() -> start(timer, then), PAUSE_MILLIS, TimeUnit.MILLISECONDS);
            } catch (RejectedExecutionException stopping) {
                // Nobody calls any more.
            }
        });
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        String method = call.getMethodDescriptor().getFullMethodName();
        boolean waits =
                reached ? storeIsFull.getAsBoolean() && ADDING_DATA.contains(method) : !AT_ONCE.contains(method);
        if (!waits) {
            return next.startCall(call, headers);
        }
        Waiting<Q> waiting = new Waiting<>();
        Context context = Context.current();
        CompletableFuture<StoreView> unused = queries.state(false).whenComplete((state, failure) -> {
            if (failure == null) {
                reached = true;
                context.run(() -> waiting.begin(next.startCall(call, headers)));
            } else {
                StatusRuntimeException refusal = Certainty.notExecuted(refusal(call, headers, failure));
                call.close(refusal.getStatus(), refusal.getTrailers());
            }
        });
        return waiting;
    }

    private static Status refusal(ServerCall<?, ?> call, Metadata headers, Throwable failure) {
        if (outlastsLeaders(call, headers)) {
            return EtcdErrors.TIMED_OUT;
        }
        StatusRuntimeException visible = CallResults.visible(failure);
        // Only streams are given up for good after "too many requests".
        return UnreadAnswers.isUnary(call.getMethodDescriptor())
                ? visible.getStatus()
                : EtcdErrors.overloadAsTimeout(visible).getStatus();
    }

    /** Whether this is a watch that requires no leader. Told "no leader", etcd's clients would end it for good. */
    private static boolean outlastsLeaders(ServerCall<?, ?> call, Metadata headers) {
        return WatchService.isWatch(call) && !CallMarks.requiresLeader(headers);
    }

    /** Keeps what happens to a call until the service hears it. Without a service, no message is read. */
    private static final class Waiting<Q> extends ServerCall.Listener<Q> {
        // This object's lock guards everything below, and lets the service hear one thing after another.
        private final Queue<Consumer<ServerCall.Listener<Q>>> early = new ArrayDeque<>();
        private ServerCall.Listener<Q> service;

        synchronized void begin(ServerCall.Listener<Q> begun) {
            service = begun;
            early.forEach(event -> event.accept(begun));
            early.clear();
        }

        private synchronized void tell(Consumer<ServerCall.Listener<Q>> event) {
            if (service == null) {
                early.add(event);
            } else {
                event.accept(service);
            }
        }

        @Override
        public void onMessage(Q message) {
            tell(it -> it.onMessage(message));
        }

        @Override
        public void onHalfClose() {
            tell(ServerCall.Listener::onHalfClose);
        }

        @Override
        public void onCancel() {
            tell(ServerCall.Listener::onCancel);
        }

        @Override
        public void onComplete() {
            tell(ServerCall.Listener::onComplete);
        }

        @Override
        public void onReady() {
            tell(ServerCall.Listener::onReady);
        }
    }
}
