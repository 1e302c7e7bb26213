package dev.seaworthy.engine.group;

import dev.seaworthy.engine.catalog.CatalogCommand;
import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.catalog.GroupOutcome;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.host.ReadOutcome;
import dev.seaworthy.engine.host.SnapshotView;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * What backups and restores need of a host. A listener is called once, possibly before the method returns. Not thread
 * safe, and not part of the supported API.
 */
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
        Optional<String> changed = Optional.of("it was moved or deleted in the meantime");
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
                            if (id.equals(reconciler.restoringReplica(groupId))) {
                                reconciler.createRestored(id, snapshot, () -> listener.accept(Optional.empty()));
                            } else {
                                listener.accept(changed);
                            }
                        },
                        failure -> listener.accept(Optional.of(failure)));
    }
}
