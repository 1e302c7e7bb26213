package dev.seaworthy.server.recovery;

import dev.seaworthy.engine.application.ApplicationCommand;
import dev.seaworthy.engine.application.Renumbering;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.host.StorageBatch;
import dev.seaworthy.kv.LeaseCommand;
import dev.seaworthy.kv.codec.KvCodec;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.kv.members.MemberDirectory;
import dev.seaworthy.kv.mvcc.StoreView;
import dev.seaworthy.kv.store.StoreBuilder;
import dev.seaworthy.server.compaction.NewClusterMarker;
import java.util.Collection;
import java.util.List;
import java.util.function.LongSupplier;

/** Turns the state of a backup, or of a survivor, into the one with which a new cluster of members starts. */
public final class FoundingState {
    /** In place of a revision bump: nothing was written after this state, so its history, events and ids continue. */
    public static final long KEEP_NUMBERS = -1;

    private FoundingState() {}

    /**
     * Where the log of a new cluster begins.
     *
     * @param last the last entry that the state includes
     * @param isRenumbered whether an earlier cluster may have issued numbers after that state
     */
    public record Start(EntryId last, boolean isRenumbered) {
        /** For a state whose numbers simply continue. */
        public static Start after(EntryId last) {
            return new Start(last, /* isRenumbered= */ false);
        }
    }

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
     * @param revisionBump the least that is added to the revision, or {@link #KEEP_NUMBERS}
     * @throws IllegalArgumentException if the revision would be too large
     */
    public static Start restore(CompositeStateMachine state, EntryId last, Renumbering numbers, long revisionBump) {
        return recover(state, enableLeases(state, Standby.end(state, last)), numbers, revisionBump);
    }

    /** The same for the state of a survivor, which stays on standby. */
    public static Start recover(CompositeStateMachine state, EntryId last, Renumbering numbers, long revisionBump) {
        removeMembers(state);
        if (revisionBump == KEEP_NUMBERS) {
            return Start.after(last);
        }
        // This also compacts the history, so that watches with a lost revision end.
        StoreView store = state.store().view();
        state.replaceStore(StoreBuilder.withBumpedRevision(store, wholeBump(store, numbers, revisionBump)));
        return new Start(numbers.after(last), /* isRenumbered= */ true);
    }

    /**
     * What takes a store above all lost revisions.
     *
     * @throws IllegalArgumentException if the revision would be too large
     */
    public static long wholeBump(StoreView store, Renumbering numbers, long revisionBump) {
        StoreBuilder.requireBumpable(store, revisionBump);
        long bump = numbers.after(store.revision() + revisionBump) - store.revision();
        StoreBuilder.requireBumpable(store, bump);
        return bump;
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
    private static EntryId enableLeases(CompositeStateMachine state, EntryId last) {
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

    /**
     * Saves the state as a founder's snapshot, and returns the first write to its empty log. Only the application's own
     * code can change its snapshot, so the log of every founder begins with the command that renumbers the events.
     */
    public static StorageBatch save(
            CompositeStateMachine state, Start start, Configuration founders, SnapshotWriter snapshots) {
        EntryId last = start.last();
        SnapshotMeta snapshot = snapshots.save(last, state.timeNanos(), last.index(), founders, state.snapshot());
        byte[] restart = CompositeStateMachine.forApplication(new ApplicationCommand.RestartEvents().encode());
        LogEntry first = new LogEntry(last.index() + 1, last.term(), EntryKind.COMMAND, snapshot.timeNanos(), restart);
        return StorageBatch.startingFrom(
                snapshot, start.isRenumbered() && state.hasApplicationState() ? List.of(first) : List.of());
    }
}
