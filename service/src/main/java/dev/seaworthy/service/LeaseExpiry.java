package dev.seaworthy.service;

import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.kv.KvCodec;
import dev.seaworthy.kv.KvReply.LeaseReply;
import dev.seaworthy.kv.LeaseCommand;
import dev.seaworthy.kv.StoreView;
import dev.seaworthy.node.RaftNode;
import dev.seaworthy.service.ops.MeteredStateMachine;
import dev.seaworthy.service.ops.Meters;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Asks the cluster to end leases whose time is over, while this member leads. Whether that is so is decided by the time
 * of the log, so that asking too early or twice does nothing.
 */
final class LeaseExpiry {
    private static final Duration INTERVAL = Duration.ofMillis(200);
    /**
     * While there are leases, the log gets an entry at least this often. The next leader's time goes on from the last
     * entry, so whatever has passed since would be added to every lease.
     */
    private static final long IDLE_NANOS_MAX = TimeUnit.SECONDS.toNanos(5);

    private static final LeaseCommand EXPIRE = new LeaseCommand.Expire();

    private final RaftNode node;
    private final Requests requests;
    private final MeteredStateMachine store;
    private final Meters meters;
    private final AtomicBoolean busy = new AtomicBoolean();

    LeaseExpiry(RaftNode node, Requests requests, MeteredStateMachine store, Meters meters) {
        this.node = node;
        this.requests = requests;
        this.store = store;
        this.meters = meters;
    }

    void start(ScheduledExecutorService timer) {
        PeriodicTask.schedule(timer, "lease expiry", INTERVAL, this::look);
    }

    private void look() {
        StoreView view = store.view();
        // In a standby, leases are ended by the cluster that it follows.
        boolean isIdle = view.leaseCount() > 0 && !Standby.isOn(view) && store.idleNanos() > IDLE_NANOS_MAX;
        boolean wanted = isIdle || view.hasDueLease(store.clusterNanos());
        if (!wanted || node.leaderId() != node.self().nodeId() || busy.getAndSet(true)) {
            return;
        }
        // As a stage, so that the flag is cleared even if proposing throws.
        CompletableFuture<ProposalOutcome> unused = CompletableFuture.completedFuture(EXPIRE)
                .thenCompose(command -> requests.propose(KvCodec.encode(command)))
                .whenComplete((outcome, failure) -> {
                    busy.set(false);
                    if (outcome instanceof ProposalOutcome.Committed committed
                            && KvCodec.decodeReply(committed.result()) instanceof LeaseReply reply) {
                        meters.committed(EXPIRE, reply);
                        look(); // one command ends only so many
                    }
                });
    }
}
