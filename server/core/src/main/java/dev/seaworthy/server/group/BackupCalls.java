package dev.seaworthy.server.group;

import static dev.seaworthy.server.group.GroupReply.refused;

import dev.seaworthy.engine.application.HostedApplication;
import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.catalog.GroupOutcome;
import dev.seaworthy.engine.catalog.GroupPlacement;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.DiskCondition;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.durable.CheckpointListener;
import dev.seaworthy.engine.durable.DamagedCheckpointException;
import dev.seaworthy.engine.durable.DurableApplication;
import dev.seaworthy.engine.durable.Manifest;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.group.GroupHost;
import dev.seaworthy.engine.group.GroupRecovery;
import dev.seaworthy.engine.group.RecoveryFence;
import dev.seaworthy.engine.group.ReplicaImage;
import dev.seaworthy.engine.group.ReplicaPosition;
import dev.seaworthy.engine.host.ReadOutcome;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.server.api.MaintenanceRequest.Checkpoint;
import dev.seaworthy.server.recovery.GroupBackup;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Captures replicas for backups, and restores groups. See {@link GroupServerCore} for the thread rule. */
public final class BackupCalls {
    /** Each occupies memory or disk space. */
    private static final int BACKUPS_MAX = 4;

    /**
     * A state for a backup, which any thread may write.
     *
     * @param position for {@link #readLog}
     * @param release must be run once afterwards, on the host's thread
     */
    public record Captured(
            GroupBackup head, GroupBackup.Content content, ReplicaPosition position, Origin origin, Runnable release) {}

    /** @param halts while this stays the same, so do the files of all halted replicas */
    public record Origin(GroupRecovery.Source source, long halts) {}

    /**
     * Where a backup is restored.
     *
     * @param nodeIds the hosts for the replicas, among them this one
     * @param replacedVersion the {@link GroupPlacement#version} that the group must have; 0 if it must not exist
     */
    public record Target(long groupId, List<Long> nodeIds, long replacedVersion) {}

    private final GroupHost host;
    private final long clusterId;
    private final RunningApplications running;
    private final CatalogReads catalog;
    private final List<CheckpointCapture> checkpoints = new ArrayList<>();
    private int backups;
    private boolean restoring;

    BackupCalls(GroupHost host, long clusterId, RunningApplications running, CatalogReads catalog) {
        this.host = host;
        this.clusterId = clusterId;
        this.running = running;
        this.catalog = catalog;
        running.onClose(closed -> List.copyOf(checkpoints).stream()
                .filter(it -> it.application == closed)
                .forEach(it -> it.fail(unavailable(it.groupId))));
    }

    /** See {@link GroupRecovery#position}. */
    public Optional<ReplicaPosition> position(long groupId) {
        return host.recovery().position(groupId);
    }

    /** See {@link GroupRecovery#storedReplicaId}. */
    public long storedReplicaId(long groupId) {
        return host.recovery().storedReplicaId(groupId);
    }

    /**
     * Captures this host's replica of a group, which may be the catalog, with all commands that were acknowledged
     * before.
     *
     * @param allowStale whether to capture it with the rest of its log if no quorum confirms that
     */
    public void capture(long groupId, boolean allowStale, Consumer<GroupReply<Captured>> done) {
        host.recovery().readBarrier(groupId, outcome -> {
            boolean runs = host.recovery().lastApplied(groupId).isPresent();
            boolean hasOnlyFiles = originOf(groupId).source() != GroupRecovery.Source.REPLICA;
            if (!runs && !(allowStale && hasOnlyFiles)) {
                done.accept(unavailable(groupId));
            } else if (outcome instanceof ReadOutcome.Failed failed && !allowStale) {
                done.accept(GroupReply.refusal(groupId, failed.reason(), 0));
            } else if (backups >= BACKUPS_MAX) {
                done.accept(new GroupReply.Failed<>(
                        GroupReply.Failure.OVERLOADED,
                        "this host is sending " + BACKUPS_MAX + " backups: wait, and retry"));
            } else if (runs) {
                begin(groupId, outcome instanceof ReadOutcome.Failed, done);
            } else {
                done.accept(new GroupReply.Done<>(withoutState(groupId)));
            }
        });
    }

    private Origin originOf(long groupId) {
        return new Origin(host.recovery().sourceOf(groupId), host.recovery().halts());
    }

    private Captured withoutState(long groupId) {
        Member replica = new Member(
                position(GroupCatalog.GROUP_ID).orElseThrow().member().nodeId(), Math.max(1, storedReplicaId(groupId)));
        ReplicaPosition position =
                position(groupId).orElse(new ReplicaPosition(replica, EntryId.ZERO, true, Configuration.NONE));
        backups++;
        return new Captured(
                GroupBackup.of(clusterId, groupId, position, EntryId.ZERO, /* stale= */ true),
                GroupBackup.Content.NONE,
                position,
                originOf(groupId),
                () -> backups--);
    }

    private void begin(long groupId, boolean stale, Consumer<GroupReply<Captured>> done) {
        HostedApplication application = running.of(groupId);
        SnapshotView state;
        try {
            state = application == null ? host.recovery().catalogSnapshot() : application.snapshot();
        } catch (RuntimeException e) {
            done.accept(refused("the state of group " + groupId + " cannot be captured: " + e));
            return;
        }
        EntryId applied = host.recovery().lastApplied(groupId).orElseThrow();
        ReplicaPosition position = position(groupId).orElseThrow();
        EntryId last = stale && position.last().index() > applied.index() ? position.last() : applied;
        backups++;
        Captured captured = new Captured(
                GroupBackup.of(clusterId, groupId, position, last, stale),
                new GroupBackup.Content(Optional.of(state), applied.index(), Optional.empty()),
                position,
                originOf(groupId),
                () -> backups--);
        if (application instanceof DurableApplication durable) {
            CheckpointCapture capture = new CheckpointCapture(durable, captured, done);
            checkpoints.add(capture);
            durable.checkpointEvenIfAhead(capture);
        } else {
            done.accept(new GroupReply.Done<>(captured));
        }
    }

    /** See {@link GroupRecovery#readLog}. */
    public void readLog(Captured captured, long firstIndex, Consumer<List<LogEntry>> done) {
        host.recovery().readLog(captured.head().groupId(), captured.position(), firstIndex, done);
    }

    /** See {@link GroupRecovery#fence}. A recovery calls this at every survivor, before it replaces their state. */
    public void fence(long groupId, RecoveryFence fence, EntryId saved, Consumer<GroupReply<Void>> done) {
        Runnable call = () -> host.recovery()
                .fence(
                        groupId,
                        fence,
                        saved,
                        refusal -> done.accept(
                                refusal.isEmpty()
                                        ? new GroupReply.Done<>(null)
                                        : refused("nothing was changed, because " + refusal.get()
                                                + ": see 'seaworthy status', and repeat the command if there is"
                                                + " still no quorum")));
        if (groupId == GroupCatalog.GROUP_ID) {
            call.run();
        } else {
            catalog.whenCurrent(done, call);
        }
    }

    /** See {@link GroupRecovery#unfenceCatalog}. */
    public void unfenceCatalog(List<Member> hosts, Consumer<GroupReply<Void>> done) {
        host.recovery().unfenceCatalog(hosts, () -> done.accept(new GroupReply.Done<>(null)));
    }

    /**
     * Creates a group with this state, or replaces all its replicas. It serves as soon as this host has opened its
     * replica, and then moves onto the others.
     */
    public void restore(Target target, ReplicaImage image, Consumer<GroupReply<Void>> done) {
        if (restoring) {
            done.accept(new GroupReply.Failed<>(
                    GroupReply.Failure.OVERLOADED, "this host is restoring another backup: wait, and retry"));
            return;
        }
        restoring = true;
        Consumer<GroupReply<Void>> end = reply -> {
            restoring = false;
            done.accept(reply);
        };
        if (CatalogCalls.isValid(target.groupId(), target.nodeIds(), end)) {
            catalog.withHosts(end, hosts -> {
                if (CatalogCalls.areHosts(target.nodeIds(), hosts, end)) {
                    replace(target, hosts, image, end);
                }
            });
        }
    }

    private void replace(Target target, Configuration hosts, ReplicaImage image, Consumer<GroupReply<Void>> done) {
        long groupId = target.groupId();
        Member self = host.status(GroupCatalog.GROUP_ID).replica().self();
        List<Member> others = hosts.members().stream()
                .filter(it -> target.nodeIds().contains(it.nodeId()) && !it.equals(self))
                .toList();
        if (others.size() != target.nodeIds().size() - 1) {
            done.accept(refused("send the backup to one of the hosts " + target.nodeIds()));
        } else if (host.disk() == DiskCondition.FULL) {
            done.accept(GroupReply.refusal(groupId, Reason.DISK_FULL, 0));
        } else {
            host.recovery().replaceReplicas(groupId, others, target.replacedVersion(), outcome -> {
                if (outcome instanceof GroupOutcome.Done) {
                    install(groupId, image, done);
                } else {
                    done.accept(GroupReply.of(outcome));
                }
            });
        }
    }

    private void install(long groupId, ReplicaImage image, Consumer<GroupReply<Void>> done) {
        host.recovery()
                .install(
                        groupId,
                        image,
                        failure -> done.accept(
                                failure.isEmpty()
                                        ? new GroupReply.Done<>(null)
                                        : new GroupReply.Failed<>(
                                                GroupReply.Failure.UNKNOWN,
                                                "group " + groupId + " has no data until the command is repeated: "
                                                        + failure.get())));
    }

    private static <T> GroupReply<T> unavailable(long groupId) {
        return new GroupReply.Failed<>(
                GroupReply.Failure.UNAVAILABLE, "this host has no working replica of group " + groupId);
    }

    /** Adds the files of a database to a captured state. They may have later commands, which are committed. */
    private final class CheckpointCapture implements CheckpointListener {
        private final long groupId;
        private final DurableApplication application;
        private final Captured captured;
        private final Consumer<GroupReply<Captured>> done;

        CheckpointCapture(DurableApplication application, Captured captured, Consumer<GroupReply<Captured>> done) {
            groupId = captured.head().groupId();
            this.application = application;
            this.captured = captured;
            this.done = done;
        }

        @Override
        public void onComplete(Manifest manifest, Path directory) {
            checkpoints.remove(this);
            GroupBackup.Content content = new GroupBackup.Content(
                    captured.content().state(),
                    captured.content().stateIndex(),
                    Optional.of(new Checkpoint(manifest, directory)));
            done.accept(new GroupReply.Done<>(
                    new Captured(captured.head(), content, captured.position(), captured.origin(), () -> {
                        captured.release().run();
                        if (running.of(groupId) == application) {
                            application.deleteCheckpoint(manifest);
                        }
                    })));
        }

        @Override
        public void onFailure(Throwable cause) {
            if (captured.head().stale() && DamagedCheckpointException.indicatesDamage(cause)) {
                // Without a quorum, the database gets no commands. The log may rebuild it, or a restore salvage it.
                checkpoints.remove(this);
                done.accept(new GroupReply.Done<>(new Captured(
                        captured.head(),
                        GroupBackup.Content.NONE,
                        captured.position(),
                        new Origin(GroupRecovery.Source.FILES, captured.origin().halts()),
                        captured.release())));
                return;
            }
            // A replica that has given up its database lets the caller go on to another host.
            fail(
                    host.recovery().lastApplied(groupId).isEmpty()
                            ? unavailable(groupId)
                            : refused("the checkpoint of group " + groupId + " has failed: " + cause));
        }

        void fail(GroupReply<Captured> failure) {
            checkpoints.remove(this);
            captured.release().run();
            done.accept(failure);
        }
    }
}
