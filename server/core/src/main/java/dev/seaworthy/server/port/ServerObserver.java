package dev.seaworthy.server.port;

import dev.seaworthy.engine.core.MembershipChange;
import dev.seaworthy.engine.evaluation.OutboxListener;
import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.engine.machine.ClusterListener;
import dev.seaworthy.kv.KvReply;
import dev.seaworthy.kv.LeaseCommand;
import dev.seaworthy.kv.mvcc.StoreView;
import dev.seaworthy.server.api.Cause;

/** Observes a server core, for metrics, logs and the simulator's oracles. Called on the core's thread. */
public interface ServerObserver extends OutboxListener, ClusterListener {
    @Override
    default void onLeadershipGained(long term) {}

    @Override
    default void onLeadershipLost(long term) {}

    @Override
    default void onOutboxChanged() {}

    /** A command was applied, or a snapshot restored. The latter may happen before the core is started. */
    default void onStoreChanged(StoreView before, StoreView now) {}

    /** This member has caught up for the first time since its start, and serves local reads from now on. */
    default void onCaughtUp() {}

    /** The core passes a command to its replica. */
    default void onProposing(byte[] command) {}

    /** A proposal of this member has its outcome after so many nanoseconds. */
    default void onProposalOutcome(ProposalOutcome outcome, long nanos) {}

    /** This member has committed a command about leases as the leader. */
    default void onLeaseCommand(LeaseCommand command, KvReply.LeaseReply reply) {}

    /** The core asks its replica to change the membership. */
    default void onChangingMembership(MembershipChange change) {}

    /** A change of the membership has its outcome. */
    default void onMembershipOutcome(MembershipChange change, ProposalOutcome outcome) {}

    /** The leader promotes a learner that has caught up. */
    default void onPromoting(long nodeId) {}

    /** This node has been removed from its cluster, for good, and should stop serving. Called at most once. */
    default void onRemoved() {}

    /** This member has tried to record its configured peer URL; {@code failure} is null if it has succeeded. */
    default void onPeerUrlAnnounced(Cause failure) {}

    /** The leader proposes an automatic compaction; {@code forQuota} if the retention alone would not require it. */
    default void onAutoCompaction(long revision, boolean forQuota) {}

    /** The store has become nearly full or full, or has more space again. */
    default void onQuotaLevelChanged(QuotaUsage usage) {}

    /** The server is in a rare situation. */
    default void onProbe(ServerProbe probe) {}

    /** A handler or a job has thrown. Its call ends with {@link Cause#INTERNAL_ERROR}. */
    default void onBug(RuntimeException bug) {}
}
