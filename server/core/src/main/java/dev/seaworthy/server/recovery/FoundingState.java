package dev.seaworthy.server.recovery;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.host.StorageBatch;
import dev.seaworthy.kv.KvCodec;
import dev.seaworthy.kv.LeaseCommand;
import dev.seaworthy.kv.StoreBuilder;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.kv.members.MemberDirectory;
import dev.seaworthy.server.compaction.NewClusterMarker;
import java.util.Collection;
import java.util.function.LongSupplier;

/** Turns the state of a backup, or of a survivor, into the one with which a new cluster of members starts. */
public final class FoundingState {
    private FoundingState() {}

    /** Makes a snapshot durable. */
    public interface SnapshotWriter {
        SnapshotMeta save(
                EntryId last, long timeNanos, long configurationIndex, Configuration configuration, SnapshotView view);
    }

    /** Turns a new state into that of a cluster without data, and returns the last entry that it includes. */
    public static EntryId initial(CompositeStateMachine state) {
        NewClusterMarker.addTo(state);
        return enableLeases(state, EntryId.ZERO);
    }

    /**
     * Prepares the state of a backup. If that was taken on {@link Standby}, the new cluster is not.
     *
     * @param last the last entry that the state includes
     * @return the last entry that it includes from now on
     */
    public static EntryId restore(CompositeStateMachine state, EntryId last) {
        removeMembers(state);
        return enableLeases(state, Standby.end(state, last));
    }

    /**
     * Raises the revision and compacts the history up to it, unless the amount is 0.
     *
     * @throws IllegalArgumentException if the revision would be too large
     */
    public static void bumpRevision(CompositeStateMachine state, long amount) {
        if (amount > 0) {
            state.replaceStore(StoreBuilder.withBumpedRevision(state.store().view(), amount));
        }
    }

    /** Removes the member records from a state with which another cluster starts. Keeps its default compaction. */
    public static void removeMembers(CompositeStateMachine state) {
        boolean marked = NewClusterMarker.isIn(state.directory());
        state.replaceRecords(MemberDirectory.NONE);
        if (marked) {
            NewClusterMarker.addTo(state);
        }
    }

    /**
     * Enables leases in the state of a cluster that is yet to start, such as a restored one.
     *
     * @param last the last entry that the state includes
     * @return the last entry that it includes from now on
     */
    public static EntryId enableLeases(CompositeStateMachine state, EntryId last) {
        if (state.store().view().hasLeases()) {
            return last;
        }
        EntryId next = new EntryId(Math.max(1, last.term()), last.index() + 1);
        var _ = state.apply(next.index(), state.timeNanos(), KvCodec.encode(new LeaseCommand.Enable()));
        return next;
    }

    /** The first members. Each gets a new disk id, so that the old member with its node id cannot take its place. */
    public static Configuration founders(Collection<Long> nodeIds, LongSupplier newDiskIds) {
        return Configuration.ofVoters(nodeIds.stream()
                .map(nodeId -> new Member(nodeId, newDiskIds.getAsLong()))
                .toList());
    }

    /** Saves the state as a founder's snapshot, and returns the first write to its empty log. */
    public static StorageBatch save(
            CompositeStateMachine state, EntryId last, Configuration founders, SnapshotWriter snapshots) {
        return StorageBatch.startingFrom(
                snapshots.save(last, state.timeNanos(), last.index(), founders, state.snapshot()));
    }
}
