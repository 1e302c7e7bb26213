package dev.seaworthy.server.compaction;

import dev.seaworthy.kv.Compact;
import dev.seaworthy.kv.Lease;
import dev.seaworthy.kv.mvcc.StoreView;
import dev.seaworthy.server.access.AccessRules;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.leader.LeaderTask;
import dev.seaworthy.server.leader.TaskExecutor;
import dev.seaworthy.server.port.CompactionPolicy;
import dev.seaworthy.server.port.CompactionPolicy.Mode;
import dev.seaworthy.server.port.ServerProbe;
import dev.seaworthy.server.state.ServerContext;

/**
 * Compacts the store as the {@link CompactionPolicy} says, while this member leads. Followers track ages and footprints
 * too, so that a change of the leader does not delay compaction.
 */
public final class AutoCompactor {
    private final ServerContext server;
    private final TaskExecutor executor;
    private final CompactionPolicy policy;
    private final AgeRetention ages;
    private final QuotaRetention quota;
    /** The newest revision outside the retention at the last check; below 1 if there was none. */
    private long expiredRevision;
    /** Whether a proposal awaits its outcome, or the pause after a failed one has not ended. */
    private boolean busy;

    /** Creates an instance that does nothing until it is started. */
    public AutoCompactor(ServerContext server, TaskExecutor executor, CompactionPolicy policy) {
        this.server = server;
        this.executor = executor;
        this.policy = policy;
        ages = new AgeRetention(policy.retention());
        quota = new QuotaRetention(server.limits().storeBytesMax());
    }

    /** Starts the periodic checks. */
    public void start() {
        server.timers().scheduleEvery(policy.intervalNanos(), this::checkRetention);
    }

    private void checkRetention() {
        long revision = server.view().revision();
        // The current revision stays: clients watch from it, and a restarted member has no events of a compacted one.
        expiredRevision = policy.mode() == Mode.REVISION
                ? revision - policy.retention()
                : Math.min(ages.sample(server.timers().now(), revision), revision - 1);
    }

    /** Called after the replica has run, because a store can fill up faster than any interval. */
    public void afterRun() {
        StoreView store = server.view();
        long neededRevision =
                policy.adaptsToQuota() ? quota.observe(store.footprint(), store.revision(), store.compacted()) : 0;
        long revision = Math.max(expiredRevision, neededRevision);
        // Revision 1 is the empty store.
        if (revision > Math.max(1, store.compacted()) && !busy && server.isLeader() && isEnabled(store)) {
            compact(revision, neededRevision > expiredRevision);
        }
    }

    /** On standby, the history follows that of another cluster, and the mirror compares the two. */
    private boolean isEnabled(StoreView store) {
        return store.lease(Lease.STANDBY) == null
                && (policy.mode() != Mode.ADAPTIVE_IF_NEW
                        || NewClusterMarker.isIn(server.store().directory()));
    }

    private void compact(long revision, boolean forQuota) {
        busy = true;
        server.observer().onProbe(forQuota ? ServerProbe.COMPACTION_FOR_QUOTA : ServerProbe.COMPACTION_BY_RETENTION);
        server.observer().onAutoCompaction(revision, forQuota);
        LeaderTask task = LeaderTask.of(
                new Compact(revision), AccessRules.root(server.view().auth()));
        executor.execute(task, server.raft().term(), outcome -> {
            // The store refuses the command if authentication or the password of root has changed meanwhile.
            if (outcome instanceof Outcome.Done && server.view().compacted() >= revision) {
                busy = false;
            } else {
                server.observer().onProbe(ServerProbe.AUTO_COMPACTION_FAILED);
                server.timers().scheduleAfter(server.limits().calls().pauseNanos(), () -> busy = false);
            }
        });
    }
}
