package dev.seaworthy.sim.group.driver;

import dev.seaworthy.engine.application.ApplicationCommand;
import dev.seaworthy.engine.application.ApplicationStateMachine;
import dev.seaworthy.engine.catalog.GroupPlacement;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.durable.Manifest;
import dev.seaworthy.engine.durable.StateFiles;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.group.ReplicaImage;
import dev.seaworthy.engine.host.LogStart;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.engine.session.Digested;
import dev.seaworthy.server.group.BackupCalls;
import dev.seaworthy.server.recovery.BackupLoader;
import dev.seaworthy.server.recovery.GroupBackup;
import dev.seaworthy.sim.durable.RestoreOracle;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.group.GroupGhost;
import dev.seaworthy.sim.group.HostCluster;
import dev.seaworthy.sim.group.ReplicaMonitor;
import dev.seaworthy.sim.group.SimHost;
import dev.seaworthy.sim.oracle.ghost.EntryTree;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Judges the backups, restores and recoveries of a {@link GroupDisaster}. It gives each restored group the log that its
 * backup must have, so that all other oracles continue.
 */
final class DisasterOracle {
    static final String DISASTER = "Disaster";

    /** What the wall clock adds to the indexes: more than the old replicas can still append. */
    private static final int INDEX_GAP = 1_000;

    private final HostCluster cluster;
    private long wallClock;

    DisasterOracle(HostCluster cluster) {
        this.cluster = cluster;
    }

    /** Checks a backup that was requested when the group had committed this index. */
    void onSaved(GroupGhost group, byte[] backup, long committedIndex) throws IOException {
        List<LogEntry> log = logOf(group, backup);
        if (log.size() < committedIndex) {
            group.report(
                    DISASTER, "BACKUP_INCOMPLETE", "a backup lacks the committed ", Sentence.index(committedIndex));
        }
        if (group.durable == null) {
            StateMachine loaded = group.newStateMachine();
            new BackupLoader(group.limits, 0, /* acceptsDamagedDatabase= */ false)
                    .inMemory(new ByteArrayInputStream(backup), loaded);
            StateMachine expected = group.newStateMachine();
            ApplicationStateMachine replay = new ApplicationStateMachine(expected, group.limits);
            log.stream()
                    .filter(it -> it.kind() == EntryKind.COMMAND)
                    .forEach(it -> replay.apply(it.index(), it.timeNanos(), it.payload()));
            if (!((Digested) loaded).digest().equals(((Digested) expected).digest())) {
                group.report(DISASTER, "BACKUP_INCOMPLETE", "a backup does not have the state that its log gives");
            }
            new GroupBackupOracle(cluster).checkInMemory(backup);
        }
    }

    /**
     * Loads a backup as a host does.
     *
     * @param survivors the hosts whose entries it must have, now and when it is installed
     */
    ReplicaImage load(GroupGhost group, byte[] backup, List<SimHost> survivors) throws IOException {
        List<LogEntry> log = logOf(group, backup);
        List<SimHost> placed = placedAmong(group, survivors);
        checkKept(group, placed, log);
        wallClock = Math.max(wallClock, group.oracles.committedIndex()) + INDEX_GAP;
        BackupLoader loader = new BackupLoader(group.limits, wallClock, /* acceptsDamagedDatabase= */ false);
        RestoreOracle onDisk = group.durable == null ? null : new RestoreOracle(group.durable.reference);
        StateFiles files = onDisk == null ? null : onDisk.newFiles();
        ReplicaImage image = onDisk == null
                ? loader.inMemory(new ByteArrayInputStream(backup), group.newStateMachine())
                : loader.onDisk(
                        new ByteArrayInputStream(backup), files, onDisk.factory(), ReplicaImage.DatabaseInstaller.NONE);
        EntryId start = image.last();
        while (log.size() + 1 < start.index()) {
            log.add(noop(log.size() + 1, start.term()));
        }
        log.add(new LogEntry(
                start.index(),
                start.term(),
                EntryKind.COMMAND,
                image.timeNanos(),
                new ApplicationCommand.RestartEvents().encode()));
        return new ReplicaImage(start, image.timeNanos(), image.state(), id -> {
            checkKept(group, placed, log);
            if (start.index() <= group.oracles.committedIndex()) {
                group.report(
                        DISASTER,
                        "INDEX_REUSED",
                        "a restore uses the committed ",
                        Sentence.index(start.index()),
                        " again");
            }
            if (start.term() <= group.oracles.newestLedTerm()) {
                group.report(DISASTER, "TERM_REUSED", "a restore uses the term " + start.term() + " again");
            }
            cluster.groupOf(id).inherit(log);
            if (files != null) {
                cluster.host(id.member().nodeId())
                        .applications
                        .databaseOf(id)
                        .database
                        .restore(files.current(), start.index());
            }
        });
    }

    /** The commands that a backup must have, taken from the oracles. The old configurations no longer count. */
    private List<LogEntry> logOf(GroupGhost group, byte[] backup) throws IOException {
        long[] databaseIndex = {0};
        GroupBackup.Reader reader = new GroupBackup.Reader() {
            @Override
            public void onDatabase(Manifest manifest) {
                databaseIndex[0] = manifest.lastCommand();
            }
        };
        EntryId last =
                GroupBackup.read(new ByteArrayInputStream(backup), reader).last();
        GroupGhost source = group;
        while (source.previous != null
                && source.oracles.ghost().tree().find(last.index(), last.term()) == EntryTree.NONE) {
            source = source.previous;
        }
        if (databaseIndex[0] > last.index()) {
            last = new EntryId(source.oracles.committedEntry(databaseIndex[0]).term(), databaseIndex[0]);
        }
        return logUpTo(source, last);
    }

    private static List<LogEntry> logUpTo(GroupGhost group, EntryId last) {
        EntryTree tree = group.oracles.ghost().tree();
        List<LogEntry> log = new ArrayList<>();
        for (int id = tree.find(last.index(), last.term()); id != EntryTree.NONE; id = tree.predecessor(id)) {
            log.add(
                    0,
                    tree.entry(id).kind() == EntryKind.COMMAND ? tree.entry(id) : noop(tree.index(id), tree.term(id)));
        }
        return log;
    }

    private static LogEntry noop(long index, long term) {
        return new LogEntry(index, term, EntryKind.NOOP, 0, new byte[0]);
    }

    private static List<SimHost> placedAmong(GroupGhost group, List<SimHost> hosts) {
        return hosts.stream()
                .filter(it -> !group.isDeleted()
                        && group.hasOpened(it.id)
                        && group.running(group.member(it.id)) != null
                        && group.oracles.isMember(it.id))
                .toList();
    }

    /** A recovery must keep each entry that a survivor has applied and stored. */
    private static void checkKept(GroupGhost group, List<SimHost> survivors, List<LogEntry> log) {
        for (SimHost host : survivors) {
            for (int index = 1; index <= group.appliedIndexes[host.id]; index++) {
                long term = group.oracles.committedEntry(index).term();
                if (group.oracles.ghost().holds(host.id, index, term)
                        && (index > log.size() || log.get(index - 1).term() != term)) {
                    group.report(
                            DISASTER,
                            "SURVIVING_WRITE_LOST",
                            Sentence.node(host.id),
                            " has applied ",
                            Sentence.index(index),
                            ", which the recovery lacks");
                }
            }
        }
    }

    /**
     * Informs the oracles if the catalog on this host, whose log ended with this entry, has been replaced. No placement
     * may have changed since all survivors last had the whole catalog.
     */
    void onCatalogChanged(SimHost host, EntryId last, List<SimHost> survivors) {
        GroupGhost catalog = cluster.catalogGroup;
        LogStart start = catalog.start(host.id);
        if (start == null || start.snapshot().last().index() <= last.index()) {
            return;
        }
        checkKept(catalog, survivors, logUpTo(catalog, last));
        List<GroupPlacement> placements = cluster.groups.values().stream()
                .map(GroupGhost::placement)
                .filter(Objects::nonNull)
                .toList();
        catalog.oracles.onRecovered(host.id, last, start.snapshot(), ReplicaMonitor.digestOf(placements));
        cluster.catalog.onRecovered();
        cluster.hosts.forEach(it -> it.isFenced = it.isLost);
    }

    /** A host reports that it has restored a group. */
    void onRestored(SimHost host, BackupCalls.Target target) {
        boolean isStored = host.disk.registered().stream()
                .anyMatch(it ->
                        it.id.groupId() == target.groupId() && it.id.member().diskId() > target.replacedVersion());
        if (!isStored || !target.nodeIds().contains((long) host.id)) {
            report(
                    "NOT_RESTORED",
                    Sentence.node(host.id),
                    " reports that group " + target.groupId() + " is restored on " + target.nodeIds(),
                    ", which it is not");
        }
    }

    void report(String code, Object... story) {
        cluster.world.report(DISASTER, code, story);
    }
}
