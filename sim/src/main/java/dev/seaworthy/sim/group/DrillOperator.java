package dev.seaworthy.sim.group;

import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.catalog.GroupPlacement;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.entry.Encodable;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.group.RecoveryFence;
import dev.seaworthy.engine.group.ReplicaImage;
import dev.seaworthy.engine.group.ReplicaPosition;
import dev.seaworthy.server.group.BackupCalls;
import dev.seaworthy.server.group.GroupReply;
import dev.seaworthy.server.recovery.BackupLoader;
import dev.seaworthy.server.recovery.GroupBackup;
import dev.seaworthy.server.recovery.Survivors;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.group.StoppedHost;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/** Does what the commands {@code snapshot} and {@code recover} do, from what the hosts in service report. */
final class DrillOperator {
    private static final long CATALOG = GroupCatalog.GROUP_ID;

    private final HostCluster cluster;
    private final List<SimHost> hosts;

    /** @param hosts a view of those that are not lost. All must be up when a method is called */
    DrillOperator(HostCluster cluster, List<SimHost> hosts) {
        this.cluster = cluster;
        this.hosts = hosts;
    }

    /** The newest placement that any host knows; empty if none knows the group. */
    Optional<GroupPlacement> placement(long groupId) {
        return hosts.stream()
                .map(it -> it.process.host().status(groupId).placement())
                .filter(Objects::nonNull)
                .max(Comparator.comparingLong(GroupPlacement::version));
    }

    Survivors survivors(long groupId) {
        Survivors all = new Survivors(hosts.stream()
                .flatMap(it -> backups(it).position(groupId).stream())
                .toList());
        return placement(groupId).map(all::among).orElse(all);
    }

    private static BackupCalls backups(SimHost host) {
        return host.process.port.core().backups();
    }

    /** Calls back only if it succeeds. */
    void save(long groupId, ReplicaPosition source, boolean allowStale, Consumer<byte[]> then) {
        SimHost host = cluster.host(source.member().nodeId());
        BackupCalls calls = backups(host);
        host.trace("is asked for a backup of group " + groupId);
        host.process.execute(thread -> calls.capture(groupId, allowStale, reply -> {
            if (reply instanceof GroupReply.Done<BackupCalls.Captured> done) {
                download(calls, done.value(), new ArrayList<>(), then);
            }
        }));
    }

    private static void download(
            BackupCalls calls, BackupCalls.Captured captured, List<LogEntry> log, Consumer<byte[]> then) {
        long next = captured.content().stateIndex() + log.size() + 1;
        if (next > captured.head().last().index()) {
            byte[] backup =
                    Encodable.toBytes(out -> captured.head().write(captured.content(), null, first -> log, out));
            captured.release().run();
            then.accept(backup);
            return;
        }
        calls.readLog(captured, next, entries -> {
            if (log.addAll(entries)) {
                download(calls, captured, log, then);
            } else {
                captured.release().run();
            }
        });
    }

    /** Fences the survivors of a group against the other hosts. Calls back only if all of them agree. */
    void fence(GroupPlacement placement, byte[] backup, Runnable then) {
        List<Member> placed = placement.replicas().stream()
                .map(GroupPlacement.Assignment::host)
                .toList();
        fence(placement.groupId(), placement.version(), placed, headOf(backup).last(), then);
    }

    private void fence(long groupId, long version, List<Member> members, EntryId saved, Runnable then) {
        List<SimHost> left =
                hosts.stream().filter(it -> members.contains(it.member())).toList();
        List<Member> lost = members.stream()
                .filter(member -> left.stream().noneMatch(it -> it.member().equals(member)))
                .toList();
        fenceEach(left.iterator(), groupId, new RecoveryFence(version, lost), saved, then);
    }

    private static void fenceEach(
            Iterator<SimHost> left, long groupId, RecoveryFence fence, EntryId saved, Runnable then) {
        if (!left.hasNext()) {
            then.run();
            return;
        }
        SimHost host = left.next();
        host.process.execute(thread -> backups(host).fence(groupId, fence, saved, reply -> {
            if (reply instanceof GroupReply.Failed<Void> failed) {
                host.trace("refuses the fence: " + failed.message());
            } else {
                host.trace("fences group " + groupId);
                fenceEach(left, groupId, fence, saved, then);
            }
        }));
    }

    private static GroupBackup headOf(byte[] backup) {
        try {
            return GroupBackup.read(new ByteArrayInputStream(backup), new GroupBackup.Reader() {});
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** First sends the backup to each host that is not to get it, which must refuse it. */
    void restore(BackupCalls.Target target, ReplicaImage image) {
        hosts.stream()
                .filter(it -> !target.nodeIds().contains((long) it.id))
                .forEach(it -> restoreAt(it, target, image));
        restoreAt(cluster.host(target.nodeIds().get(0)), target, image);
    }

    private void restoreAt(SimHost host, BackupCalls.Target target, ReplicaImage image) {
        host.trace("is asked to restore group " + target.groupId() + " on " + target.nodeIds());
        host.process.execute(thread -> {
            boolean[] ended = {false};
            backups(host).restore(target, image, reply -> {
                ended[0] = true;
                onRestoreEnded(host, target, reply);
            });
            if (!ended[0]) {
                cluster.drill.limits.repeatRestore(host, target, image);
            }
        });
    }

    private void onRestoreEnded(SimHost host, BackupCalls.Target target, GroupReply<Void> reply) {
        host.trace(
                "ends the restore" + (reply instanceof GroupReply.Failed<Void> failed ? ": " + failed.message() : ""));
        if (reply instanceof GroupReply.Done) {
            cluster.drill.oracle.onRestored(host, target);
        }
    }

    /** @param writesMax after how many writes the power fails; -1 for never */
    void recoverCatalog(int writesMax) {
        Survivors survivors = survivors(CATALOG);
        ReplicaPosition source = survivors.mostRecent().orElseThrow();
        List<Member> others = source.configuration().members().stream()
                .filter(it -> !it.equals(source.member()))
                .toList();
        fence(
                CATALOG,
                0,
                others,
                source.last(),
                () -> cluster.world().after(0, () -> {
                    if (survivors(CATALOG).equals(survivors)) {
                        recoverStopped(survivors, writesMax);
                    }
                }));
    }

    private void recoverStopped(Survivors survivors, int writesMax) {
        SimHost host =
                cluster.host(survivors.mostRecent().orElseThrow().member().nodeId());
        host.process.stop();
        host.trace("has its catalog recovered");
        if (writesMax >= 0) {
            host.disk.volume.failAfter(writesMax);
        }
        try {
            host.disk.openStopped(cluster.spec, files -> replaceCatalog(files, survivors));
        } catch (StoreException interrupted) {
            if (writesMax < 0) {
                throw interrupted;
            }
        }
        host.crash();
        host.start();
    }

    private static GroupCatalog replaceCatalog(StoppedHost files, Survivors survivors) {
        ReplicaPosition own = files.position(CATALOG);
        GroupBackup.Content content =
                new GroupBackup.Content(files.state(CATALOG), files.stateIndex(CATALOG), Optional.empty());
        byte[] backup = Encodable.toBytes(out -> GroupBackup.of(0, CATALOG, own, own.last(), /* stale= */ true)
                .write(content, null, first -> files.readLog(CATALOG, first), out));
        try {
            GroupCatalog catalog = BackupLoader.catalog(new ByteArrayInputStream(backup));
            files.replaceCatalog(catalog, survivors.hostsAfterRecoveryFrom(own));
            return catalog;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
