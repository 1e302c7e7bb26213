package dev.seaworthy.engine.group;

import dev.seaworthy.engine.catalog.CatalogCommand;
import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.catalog.GroupOutcome;
import dev.seaworthy.engine.catalog.GroupPlacement;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.HaltCode;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.host.ReadOutcome;
import dev.seaworthy.engine.host.SnapshotView;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * What backups and restores need of a host. A listener is called once, possibly before the method returns. Not thread
 * safe, and not part of the supported API.
 */
@ApiStatus.Internal
public final class GroupRecovery {
    private static final int READ_BYTES = 1 << 20;
    private static final int READ_ENTRIES_MAX = 4096;

    private final HostContext host;
    private final GroupCatalog catalog;
    private final CatalogClient client;
    private final Reconciler reconciler;

    GroupRecovery(HostContext host, GroupCatalog catalog, CatalogClient client, Reconciler reconciler) {
        this.host = host;
        this.catalog = catalog;
        this.client = client;
        this.reconciler = reconciler;
    }

    /** Empty unless this host runs a replica of the group. */
    public Optional<ReplicaPosition> position(long groupId) {
        return running(groupId).map(Group::core).map(core -> {
            long index = Math.max(
                    core.baseEntry().index(),
                    Math.min(core.durableIndex(), core.lastEntry().index()));
            return new ReplicaPosition(
                    core.self(),
                    new EntryId(core.termAt(index), index),
                    core.hardState().recovering(),
                    core.configuration());
        });
    }

    /** The id of this host's replica of a group, whether or not it runs; 0 if there is none. */
    public long storedReplicaId(long groupId) {
        Group group = host.groups.get(groupId);
        return group == null ? 0 : group.id.member().diskId();
    }

    /** Where the most that a host has of a group is. */
    public enum Source {
        /** In its replica, if it runs one. */
        REPLICA,
        /** Possibly in its files, because the replica has halted, has lost entries, or has given up its database. */
        FILES,
        /** In the backup that was to become its replica. */
        UPLOAD,
        /** Nowhere: the replica differs from the majority. */
        NONE
    }

    public Source sourceOf(long groupId) {
        Group group = host.groups.get(groupId);
        if (group == null) {
            return reconciler.restoringReplica(groupId) == null ? Source.REPLICA : Source.UPLOAD;
        } else if (group.haltCode() == HaltCode.DIVERGED) {
            return Source.NONE;
        }
        boolean isDamaged = group.isHalted()
                || position(groupId).filter(ReplicaPosition::recovering).isPresent()
                || group.hasDamagedDatabase() && group.control().isLoading();
        return isDamaged && groupId != GroupCatalog.GROUP_ID ? Source.FILES : Source.REPLICA;
    }

    /** How often a replica has halted in this process. */
    public long halts() {
        return host.halts;
    }

    private Optional<Group> running(long groupId) {
        return Optional.ofNullable(host.groups.get(groupId)).filter(Group::isRunning);
    }

    /** Answers when the replica has applied all that was committed before this call. */
    public void readBarrier(long groupId, ReadOutcome.Listener listener) {
        running(groupId)
                .ifPresentOrElse(
                        group -> group.control().readBarrier(listener),
                        () -> listener.onOutcome(new ReadOutcome.Failed(Reason.NOT_LEADER, 0)));
    }

    /** The last entry that the replica has applied; empty if its state machine cannot be used now. */
    public Optional<EntryId> lastApplied(long groupId) {
        return running(groupId)
                .filter(group -> !group.control().isLoading())
                .map(group -> group.input().lastApplied());
    }

    /** The state of this host's copy of the catalog. */
    public SnapshotView catalogSnapshot() {
        return catalog.snapshot();
    }

    /**
     * Reads some of the entries from {@code firstIndex} up to the end of an earlier position. Yields none if they
     * cannot be read, or are no longer in the log.
     */
    public void readLog(long groupId, ReplicaPosition position, long firstIndex, Consumer<List<LogEntry>> listener) {
        if (!holds(groupId, position, firstIndex)) {
            listener.accept(List.of());
            return;
        }
        Group group = host.groups.get(groupId);
        long lastIndexMax = Math.min(position.last().index(), firstIndex + READ_ENTRIES_MAX - 1);
        long lastIndex = firstIndex;
        for (long bytes = 0; lastIndex < lastIndexMax && bytes < READ_BYTES; lastIndex++) {
            bytes += group.core().bytesAt(lastIndex);
        }
        host.ports
                .storage()
                .read(
                        group.id,
                        firstIndex,
                        lastIndex,
                        entries -> listener.accept(holds(groupId, position, firstIndex) ? entries : List.of()));
    }

    /** §5.3: a log that has the last entry has the same ones before it. */
    private boolean holds(long groupId, ReplicaPosition position, long firstIndex) {
        EntryId last = position.last();
        return running(groupId)
                .map(Group::core)
                .filter(core -> core.self().equals(position.member())
                        && core.baseEntry().index() < firstIndex
                        && core.durableIndex() >= last.index()
                        && core.termAt(last.index()) == last.term())
                .isPresent();
    }

    /**
     * Fences this host's replica of a group, which may be the catalog, unless a recovery from the saved state would
     * lose any of its entries. For a group, this host's copy of the catalog must be current.
     *
     * @param saved the last entry of that state
     * @param listener gets the reason for a refusal, or nothing when the fence is durable
     */
    public void fence(long groupId, RecoveryFence fence, EntryId saved, Consumer<Optional<String>> listener) {
        Optional<String> refusal = whyNotFenced(groupId, fence, saved);
        if (refusal.isPresent()) {
            listener.accept(refusal);
        } else {
            host.fences.set(groupId, fence, () -> listener.accept(Optional.empty()));
        }
    }

    private Optional<String> whyNotFenced(long groupId, RecoveryFence fence, EntryId saved) {
        GroupPlacement placement = catalog.placement(groupId);
        if (groupId != GroupCatalog.GROUP_ID && (placement == null || placement.version() != fence.version())) {
            return Optional.of("group " + groupId + " was moved or deleted in the meantime");
        }
        List<Long> returned = host.fences.returned(fence.lostHosts());
        if (!returned.isEmpty()) {
            return Optional.of("the hosts " + returned + " have returned");
        }
        Group group = host.groups.get(groupId);
        if (group == null || group.isHalted()) {
            return Optional.empty();
        }
        String replica = "the replica of group " + groupId + " on host " + host.self.nodeId();
        if (!group.isRunning()) {
            return Optional.of(replica + " is being opened");
        }
        // A follower has acknowledged only what is durable, but a leader may yet commit the rest of its log.
        if (group.leads()) {
            return Optional.of(replica + " leads it");
        }
        return Stream.concat(position(groupId).map(ReplicaPosition::last).stream(), lastApplied(groupId).stream())
                .filter(it -> it.compareTo(saved) > 0)
                .findFirst()
                .map(it -> replica + " has got entry " + it.index() + " in the meantime, which would be lost");
    }

    /**
     * Lifts the fence of the catalog if it is for any of these hosts.
     *
     * @param hosts those of the most recent catalog, which has not been recovered if a lost one is among them
     */
    public void unfenceCatalog(List<Member> hosts, Runnable then) {
        if (Collections.disjoint(hosts, host.fences.lostHosts(GroupCatalog.GROUP_ID))) {
            then.run();
        } else {
            host.fences.lift(GroupCatalog.GROUP_ID, then);
        }
    }

    /**
     * Has the catalog give a group new replicas, which retires all earlier ones. They wait for {@link #install}.
     *
     * @param others the hosts for them, besides this one
     * @param replacedVersion see {@link CatalogCommand.Restore}
     */
    public void replaceReplicas(
            long groupId, List<Member> others, long replacedVersion, Consumer<GroupOutcome> listener) {
        List<Member> hosts =
                Stream.concat(Stream.of(host.self), others.stream()).toList();
        client.submit(
                new CatalogCommand.Restore(groupId, hosts, host.options.groupsPerHostMax(), replacedVersion), listener);
    }

    /**
     * Durably creates this host's new replica as the only voter. To be called at most once for each success of
     * {@link #replaceReplicas}, or two states could get the same replica id.
     *
     * @param listener gets the reason for a failure, or nothing
     */
    public void install(long groupId, ReplicaImage image, Consumer<Optional<String>> listener) {
        Optional<String> changed = Optional.of("it was moved, recovered or deleted in the meantime");
        ReplicaId id = reconciler.restoringReplica(groupId);
        if (id == null) {
            listener.accept(changed);
            return;
        }
        host.ports
                .storage()
                .saveImage(
                        id,
                        image,
                        snapshot -> {
                            // A fence shows that a repeated recovery is about to replace this replica.
                            if (id.equals(reconciler.restoringReplica(groupId))
                                    && !host.fences.isFenced(
                                            groupId, id.member().diskId())) {
                                reconciler.createRestored(id, snapshot, () -> listener.accept(Optional.empty()));
                            } else {
                                host.ports.storage().discardImage(id, snapshot);
                                reconciler.onRestoreAbandoned(id);
                                listener.accept(changed);
                            }
                        },
                        failure -> {
                            reconciler.onRestoreAbandoned(id);
                            listener.accept(Optional.of(failure));
                        });
    }
}
