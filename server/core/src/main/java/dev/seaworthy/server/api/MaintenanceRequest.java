package dev.seaworthy.server.api;

import dev.seaworthy.engine.condition.ReplicaCondition;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.Status;
import dev.seaworthy.engine.durable.Manifest;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.kv.mvcc.StoreView;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Requests that concern the member that receives them. */
public sealed interface MaintenanceRequest<R> extends Request<R> {
    /** Reads the member's status, with or without a leader. */
    record GetStatus() implements MaintenanceRequest<MemberStatus> {}

    /**
     * The status of a member.
     *
     * @param provisional whether it has not caught up since its start, so that its store may be far behind its log
     */
    record MemberStatus(
            Status replica,
            ReplicaCondition condition,
            long appliedIndex,
            long storeBytes,
            boolean provisional,
            ServiceLog serviceLog) {
        /**
         * Whether the commit and applied indexes mean anything. Both start at the snapshot, and need a leader to
         * advance.
         */
        public boolean hasPosition() {
            return !provisional || replica.leaderId() != 0;
        }
    }

    /** Reads the alarms. A call that {@code modifies} alarms needs root, and does nothing. */
    record Alarm(boolean modifies) implements MaintenanceRequest<Alarms> {}

    /**
     * etcd's alarms, which clear themselves when their cause has ended.
     *
     * @param noSpace whether the disk or the store of this member is full
     * @param corruptNodeIds the members whose state differs from that of others
     */
    record Alarms(boolean noSpace, List<Long> corruptNodeIds) {}

    /**
     * Does nothing after the checks that every call passes. For an invalid request: as in etcd, a missing leader or an
     * invalid token is reported first.
     */
    record Admit() implements MaintenanceRequest<Void> {}

    /** Succeeds for root and does nothing, for operations of etcd that have no counterpart here. */
    record CheckRoot() implements MaintenanceRequest<Void> {}

    /** Transfers the leadership, which this member must have. */
    record MoveLeader(long nodeId) implements MaintenanceRequest<Void> {}

    /** Takes a snapshot that includes everything acknowledged before. The value is its last index. */
    record TakeSnapshot() implements MaintenanceRequest<Long> {}

    /**
     * Captures the state for a backup, with all writes that were acknowledged before. It is kept until the call is
     * closed.
     *
     * @param allowStale whether to capture this member's state if no quorum confirms it
     */
    record Capture(boolean allowStale) implements MaintenanceRequest<Captured> {
        /** One that needs a quorum. */
        public Capture() {
            this(false);
        }
    }

    /**
     * A state for a backup, which may be written by any thread.
     *
     * @param last the last entry that it includes
     * @param view the whole state
     * @param store the store in it
     * @param hasApplication whether a state machine runs beside the store
     * @param isNewCluster whether the cluster was created with automatic compaction as its default
     * @param checkpoint the files of a durable state machine at the same entry, until the call is closed
     * @param stale whether no quorum has confirmed that it has all acknowledged writes
     */
    record Captured(
            EntryId last,
            SnapshotView view,
            StoreView store,
            boolean hasApplication,
            boolean isNewCluster,
            Optional<Checkpoint> checkpoint,
            boolean stale) {
        /** A state that a quorum has confirmed. */
        public Captured(
                EntryId last,
                SnapshotView view,
                StoreView store,
                boolean hasApplication,
                boolean isNewCluster,
                Optional<Checkpoint> checkpoint) {
            this(last, view, store, hasApplication, isNewCluster, checkpoint, false);
        }

        /** This state together with the files of its durable state machine. */
        public Captured with(Checkpoint files) {
            return new Captured(last, view, store, hasApplication, isNewCluster, Optional.of(files), stale);
        }
    }

    /** A complete checkpoint of a durable state machine. */
    record Checkpoint(Manifest manifest, Path directory) {}
}
