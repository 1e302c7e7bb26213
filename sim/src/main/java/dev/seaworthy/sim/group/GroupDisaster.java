package dev.seaworthy.sim.group;

import dev.seaworthy.engine.application.ApplicationCommand;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.durable.Manifest;
import dev.seaworthy.engine.durable.StateFiles;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.group.ReplicaImage;
import dev.seaworthy.server.group.BackupCalls;
import dev.seaworthy.server.group.GroupReply;
import dev.seaworthy.server.recovery.BackupLoader;
import dev.seaworthy.server.recovery.GroupBackup;
import dev.seaworthy.sim.client.StoreSubject;
import dev.seaworthy.sim.durable.RestoreOracle;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.oracle.ghost.EntryTree;
import dev.seaworthy.sim.scenario.FaultKind;
import dev.seaworthy.sim.scenario.HostStep;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.world.Disturbances;
import dev.seaworthy.sim.world.World;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Loses hosts of one group amid the calls and faults of a run, but no majority of the catalog. The operator recovers
 * the group, or else restores a backup. Each restore begins a new {@link GroupGhost}, so all oracles continue.
 */
final class GroupDisaster implements DrillOperator.Disaster {
    private static final int RECOVERY_ATTEMPTS = 4;
    private static final int CALLS_PER_TIMEOUT = 3;

    /** What the wall clock adds to the indexes: more than the old replicas can still append. */
    private static final int INDEX_GAP = 1_000;

    private final HostCluster cluster;
    private final World world;
    private final GroupGhost original;
    private final DrawSequence draws;
    private final List<SimHost> survivors = new ArrayList<>();
    private final DrillOperator operator;

    private boolean calling = true;
    private boolean fenced;
    private long wallClock;

    GroupDisaster(HostCluster cluster, GroupGhost original, DrawSequence draws) {
        this.cluster = cluster;
        this.original = original;
        this.draws = draws;
        world = cluster.world;
        operator = new DrillOperator(cluster, survivors, this);
    }

    /** The other repairs assume that no further data is lost, and subscribers that no event is. */
    static boolean isPossible(HostCluster cluster, GroupGhost group) {
        Scenario scenario = cluster.world.scenario();
        return group != null
                && cluster.subject instanceof StoreSubject
                && scenario.voters() > 2
                && scenario.hosts().fragileHost() == 0
                && scenario.faults().stream().noneMatch(it -> it.kind() == FaultKind.DIVERGE)
                && !cluster.hasStep(HostStep.Kind.REMOVE_HOST, any -> true)
                && !cluster.hasStep(HostStep.Kind.SUBSCRIBE, any -> true);
    }

    /** {@linkplain World#runBlocking Blocks} until the group is restored. */
    void run(GroupOperator mover, StepRunner steps) {
        world.disturbances().begin(Disturbances.ALL);
        try (operator) {
            findSurvivors();
            int losses = (survivors.size() - 1) / 2;
            mover.move(original.id, survivors.get(0), someSurvivors(draws.percent(70) ? 2 * losses : 1));
            keepCalling(steps);
            world.runFor(draws.between(1, 2 * world.timeoutNanos()));
            if (operator.save(original.id).isPresent()) {
                for (; losses > 0; losses--) {
                    world.runFor(draws.between(1, world.timeoutNanos()));
                    SimHost host = cluster.host(draws.oneOf(
                                    original.oracles.committedConfiguration().voters())
                            .nodeId());
                    host.trace("is lost");
                    host.crash();
                    host.isLost = true;
                }
                repair();
            }
        }
        calling = false;
        world.disturbances().end(Disturbances.ALL);
    }

    private GroupGhost current() {
        return cluster.groups.get(original.id);
    }

    private void keepCalling(StepRunner steps) {
        if (calling) {
            steps.addClient(current(), CALLS_PER_TIMEOUT, 3 * world.timeoutNanos(), world.timeoutNanos() / 2, () -> {});
            world.after(world.timeoutNanos(), () -> keepCalling(steps));
        }
    }

    private void findSurvivors() {
        survivors.clear();
        cluster.hosts.stream().filter(it -> it.hasRun() && !it.isLost).forEach(survivors::add);
    }

    private List<Long> someSurvivors(int count) {
        return Stream.generate(() -> (long) draws.oneOf(survivors).id)
                .distinct()
                .limit(count)
                .sorted()
                .toList();
    }

    private void repair() {
        List<SimHost> lost = cluster.hosts.stream().filter(it -> it.isLost).toList();
        List<Long> lostIds = lost.stream().map(it -> (long) it.id).toList();
        BooleanSupplier isOver = () -> current().isDeleted()
                || current().previous != null && current().oracles.committedIndex() > 0;
        for (int attempt = 0; !world.runUntil(2 * world.timeoutNanos(), isOver); attempt++) {
            findSurvivors();
            fenced = false;
            if (attempt < RECOVERY_ATTEMPTS) {
                operator.recover(Optional.of(original.id), someSurvivors(1 + draws.below(survivors.size())), lostIds);
            } else {
                operator.restore(original.id, someSurvivors(1 + draws.below(2)), lostIds);
                // The catalog may need them, or the other hosts may be full.
                lost.forEach(GroupDisaster::bringBack);
            }
        }
        world.runFor(draws.between(1, 2 * world.timeoutNanos()));
        lost.forEach(GroupDisaster::bringBack);
    }

    private static void bringBack(SimHost host) {
        if (host.isLost) {
            host.isLost = false;
            host.start();
        }
    }

    @Override
    public void onFencing() {
        fenced = true;
    }

    @Override
    public Optional<GroupReply<Void>> restore(SimHost host, BackupCalls.Target target, ReplicaImage image) {
        return operator.await(host, (calls, done) -> calls.restore(target, image, done));
    }

    @Override
    public ReplicaImage load(long groupId, byte[] backup) throws IOException {
        List<LogEntry> log = logOf(backup);
        if (fenced) {
            survivors.forEach(it -> checkKept(it.id, log));
        }
        wallClock = Math.max(wallClock, current().oracles.committedIndex()) + INDEX_GAP;
        BackupLoader loader = new BackupLoader(original.limits, wallClock, /* acceptsDamagedDatabase= */ false);
        RestoreOracle onDisk = original.durable == null ? null : new RestoreOracle(original.durable.reference);
        StateFiles files = onDisk == null ? null : onDisk.newFiles();
        ReplicaImage image = onDisk == null
                ? loader.inMemory(new ByteArrayInputStream(backup), original.newStateMachine())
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
    private List<LogEntry> logOf(byte[] backup) throws IOException {
        long[] databaseIndex = {0};
        GroupBackup.Reader reader = new GroupBackup.Reader() {
            @Override
            public void onDatabase(Manifest manifest) {
                databaseIndex[0] = manifest.lastCommand();
            }
        };
        EntryId last =
                GroupBackup.read(new ByteArrayInputStream(backup), reader).last();
        GroupGhost source = current();
        while (source.previous != null
                && source.oracles.ghost().tree().find(last.index(), last.term()) == EntryTree.NONE) {
            source = source.previous;
        }
        if (databaseIndex[0] > last.index()) {
            last = new EntryId(source.oracles.committedEntry(databaseIndex[0]).term(), databaseIndex[0]);
        }
        EntryTree tree = source.oracles.ghost().tree();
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

    /** A recovery must keep each entry that a survivor has applied and stored. */
    private void checkKept(int node, List<LogEntry> log) {
        GroupGhost group = current();
        boolean isPlaced = !group.isDeleted()
                && group.hasOpened(node)
                && group.running(group.member(node)) != null
                && group.oracles.isMember(node);
        for (int index = 1; isPlaced && index <= group.appliedIndexes[node]; index++) {
            long term = group.oracles.committedEntry(index).term();
            if (group.oracles.ghost().holds(node, index, term)
                    && (index > log.size() || log.get(index - 1).term() != term)) {
                group.report(
                        DrillOracle.DISASTER,
                        "SURVIVING_WRITE_LOST",
                        Sentence.node(node),
                        " has applied ",
                        Sentence.index(index),
                        ", which the recovery lacks");
            }
        }
    }
}
