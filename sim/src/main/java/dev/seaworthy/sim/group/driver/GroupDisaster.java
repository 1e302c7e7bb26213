package dev.seaworthy.sim.group.driver;

import dev.seaworthy.engine.application.ApplicationCommand;
import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.group.ReplicaImage;
import dev.seaworthy.server.api.ApplicationRequest.Submit;
import dev.seaworthy.server.group.BackupCalls;
import dev.seaworthy.server.group.GroupReply;
import dev.seaworthy.sim.client.StoreSubject;
import dev.seaworthy.sim.group.GroupGhost;
import dev.seaworthy.sim.group.HostCluster;
import dev.seaworthy.sim.group.SimHost;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.scenario.FaultKind;
import dev.seaworthy.sim.scenario.HostStep;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.world.Disturbances;
import dev.seaworthy.sim.world.World;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Loses hosts while clients call their groups. The operator recovers the catalog and the groups, or restores backups.
 * Each restore begins a new {@link GroupGhost}, so all oracles continue. Both forms {@linkplain World#runBlocking
 * block}.
 */
final class GroupDisaster implements RecoveryOperator.Disaster {
    private static final int RECOVERY_ATTEMPTS = 4;
    private static final int CALLS_PER_TIMEOUT = 3;
    private static final int GROUPS_MAX = 2;
    private static final int ATTEMPTS_MAX = 60;

    /** More entries than the other replicas commit meanwhile. */
    private static final int UNCOMMITTED_ENTRIES = 40;

    /** After so many election timeouts, the operator repeats a command that has had no effect. */
    private static final int RETRY_TIMEOUTS = 3;

    private final HostCluster cluster;
    private final World world;
    private final GroupOperator mover;
    private final StepRunner steps;
    private final DrawSequence draws;
    private final List<SimHost> survivors = new ArrayList<>();
    private final RecoveryOperator operator;
    private final DisasterOracle oracle;
    private final RecoveryLimitsOracle limits;

    /** The groups as they were before the loss. */
    private final List<GroupGhost> originals = new ArrayList<>();

    private final Map<Long, byte[]> backups = new TreeMap<>();
    private boolean calling = true;

    /** Whether the operator's present command is a recovery, which has fenced the survivors. */
    private boolean fenced;

    // The faults that it adds itself, after those of the scenario have ended.
    private boolean mayHostsReturn;
    private boolean mayFillDisk = true;
    private int powerFailuresLeft = 2;

    GroupDisaster(HostCluster cluster, GroupOperator mover, StepRunner steps, DrawSequence draws) {
        this.cluster = cluster;
        this.mover = mover;
        this.steps = steps;
        this.draws = draws;
        world = cluster.world;
        operator = new RecoveryOperator(cluster, survivors, this);
        oracle = new DisasterOracle(cluster);
        limits = new RecoveryLimitsOracle(world);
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

    /** Loses hosts of one group amid the faults of the scenario, but no majority of the catalog. */
    void loseMinority(GroupGhost group) {
        run(() -> {
            originals.add(group);
            int losses = (survivors.size() - 1) / 2;
            mover.move(group.id, survivors.get(0), someSurvivors(draws.percent(70) ? 2 * losses : 1));
            keepCalling();
            pause(2);
            if (save(group)) {
                for (; losses > 0; losses--) {
                    pause(1);
                    lose(cluster.host(
                            draws.oneOf(group.oracles.committedConfiguration().voters())
                                    .nodeId()));
                }
                repairAmidFaults(group);
            }
        });
    }

    /**
     * Loses any number of the hosts of a cluster at rest. During the repair, survivors lose power or run out of file
     * descriptors, and lost hosts return for a moment.
     */
    void loseAny() {
        cluster.isInDisaster = true;
        run(() -> {
            survivors.removeIf(it -> !it.isInService());
            prepareGroups();
            mover.suspendDuring(() -> {
                keepCalling();
                pause(3);
                forEachUntil("NO_BACKUP", it -> backups.containsKey(it.id), this::save);
                limits.exceedBackups(draws.oneOf(survivors), originals.get(0).id);
                pause(2);
                loseHosts();
                recoverAll();
                returnHosts();
            });
        });
    }

    private void run(Runnable procedure) {
        world.disturbances().begin(Disturbances.ALL);
        try (operator) {
            findSurvivors();
            procedure.run();
        }
        calling = false;
        world.disturbances().end(Disturbances.ALL);
    }

    /** Leaves only groups that can be restored, and that one host can hold. The first is mostly on all hosts. */
    private void prepareGroups() {
        int count = Math.min(GROUPS_MAX, cluster.spec.options().groupsPerHostMax());
        SimHost via = survivors.get(0);
        for (GroupGhost group : cluster.liveGroups().skip(1).toList()) {
            if (group.isRestorable() && originals.size() < count) {
                originals.add(group);
            } else {
                until("NOT_DELETED", group::isDeleted, () -> mover.delete(group.id, via));
            }
        }
        while (originals.size() < count) {
            long groupId = unusedGroupId();
            until("NOT_CREATED", () -> cluster.groups.containsKey(groupId), () -> mover.create(groupId, via, draws));
            originals.add(cluster.groups.get(groupId));
        }
        mover.move(originals.get(0).id, via, draws.percent(75) ? idsOf(survivors) : someSurvivors());
        ConvergenceOracle convergence = new ConvergenceOracle(world, cluster);
        until(
                "NOT_AT_REST",
                convergence::snapshotNanos,
                () -> cluster.clients.isIdle() && convergence.firstDefect().isEmpty(),
                () -> {});
    }

    private long unusedGroupId() {
        long groupId = cluster.groups.lastKey() + 1;
        long named = world.scenario().hosts().steps().stream()
                .mapToLong(HostStep::groupId)
                .max()
                .orElse(0);
        return Math.max(groupId, named + 1);
    }

    private GroupGhost current(GroupGhost original) {
        return cluster.groups.get(original.id);
    }

    private void keepCalling() {
        if (calling) {
            originals.forEach(it -> steps.addClient(
                    current(it), CALLS_PER_TIMEOUT, 3 * world.timeoutNanos(), world.timeoutNanos() / 2, () -> {}));
            world.after(world.timeoutNanos(), this::keepCalling);
        }
    }

    private boolean save(GroupGhost group) {
        long committedIndex = group.oracles.committedIndex();
        operator.save(group.id, backup -> {
            oracle.onSaved(group, backup, committedIndex);
            backups.put(group.id, backup);
        });
        return backups.containsKey(group.id);
    }

    private void loseHosts() {
        // Logs that differ matter only if two replicas survive.
        boolean diverges = draws.percent(survivors.size() > 3 ? 75 : 50);
        SimHost lagging = diverges ? deposeLeader(originals.get(0)) : draws.oneOf(survivors);
        lagging.crash();
        pause(diverges ? 4 * RETRY_TIMEOUTS : 2);
        for (int left = diverges ? (survivors.size() + 1) / 2 : draws.below(survivors.size()); left > 0; left--) {
            SimHost lost = draws.oneOf(survivors.stream()
                    .filter(it -> !diverges || !it.equals(lagging))
                    .toList());
            survivors.remove(lost);
            lose(lost);
        }
        world.runFor(RETRY_TIMEOUTS * world.timeoutNanos());
        lagging.start();
        world.runFor(RETRY_TIMEOUTS * world.timeoutNanos());
        // A replica that restarts without a quorum applies nothing beyond its snapshot.
        survivors.stream().filter(it -> draws.percent(50)).forEach(GroupDisaster::failPower);
        pause(2);
    }

    /** Gives a group's leader a long end of its log that no other replica gets, and crashes it. */
    private SimHost deposeLeader(GroupGhost group) {
        SimHost leader = group.oracles.leader() == 0 ? survivors.get(0) : cluster.host(group.oracles.leader());
        List<SimHost> others =
                survivors.stream().filter(it -> !it.equals(leader)).toList();
        others.forEach(SimHost::crash);
        byte[] command =
                new ApplicationCommand.Submit(1, Submit.open().command().encode()).encode();
        for (int i = 0; i < UNCOMMITTED_ENTRIES; i++) {
            leader.process.execute(host -> host.requests().propose(group.id, command, outcome -> {}));
        }
        world.runFor(world.timeoutNanos());
        leader.crash();
        world.runFor(world.timeoutNanos());
        others.forEach(SimHost::start);
        return leader;
    }

    private void repairAmidFaults(GroupGhost group) {
        List<SimHost> lost = lostHosts();
        BooleanSupplier isOver = () -> current(group).isDeleted()
                || current(group).previous != null && current(group).oracles.committedIndex() > 0;
        for (int attempt = 0; !world.runUntil(2 * world.timeoutNanos(), isOver); attempt++) {
            findSurvivors();
            fenced = false;
            if (attempt < RECOVERY_ATTEMPTS) {
                operator.recover(Optional.of(group.id), someSurvivors(), idsOf(lost));
            } else {
                operator.restore(group.id, someSurvivors(1 + draws.below(2)), idsOf(lost));
                // The catalog may need them, or the other hosts may be full.
                lost.forEach(GroupDisaster::bringBack);
            }
        }
        pause(2);
        lost.forEach(GroupDisaster::bringBack);
    }

    private void recoverAll() {
        mayHostsReturn = operator.survivors(GroupCatalog.GROUP_ID).canElect();
        until(
                "CATALOG_NOT_RECOVERED",
                () -> operator.survivors(GroupCatalog.GROUP_ID).canElect(),
                () -> operator.recoverCatalog(
                        draws.oneOf(survivors), idsOf(lostHosts()), mayFailPower() ? draws.below(30) : -1));
        // This one is restored from its old backup, although it may have survivors.
        long rolledBack = draws.percent(40) ? draws.oneOf(originals).id : 0;
        Predicate<GroupGhost> needsBackup = it -> it.id == rolledBack && it.equals(current(it));
        forEachUntil("NOT_RECOVERED", it -> serves(current(it)) && !needsBackup.test(it), group -> {
            List<Long> lostIds = draws.percent(70) ? idsOf(lostHosts()) : List.of();
            fenced = false;
            if (operator.lost.remove(group.id) || needsBackup.test(group)) {
                operator.restore(group.id, someSurvivors(), lostIds);
            } else {
                operator.recover(Optional.empty(), someSurvivors(), lostIds);
            }
        });
        limits.restoreInvalid(
                survivors.get(0), current(originals.get(0)).placement(), idsOf(cluster.hosts), firstBackup());
    }

    /** Its move may go on until the calls end, because its state can grow faster than snapshots may be sent. */
    private boolean serves(GroupGhost group) {
        return group.oracles.leader() != 0 && operator.survivors(group.id).canElect();
    }

    /** Hosts that a recovery has fenced must not disturb the others, and are then switched off. */
    private void returnHosts() {
        List<SimHost> lost = lostHosts();
        List<SimHost> excluded = lost.stream().filter(it -> it.isFenced).toList();
        lost.forEach(GroupDisaster::bringBack);
        survivors.forEach(SimHost::pause);
        // Each restart lets them elect leaders of a higher term, if they are a majority.
        for (int restarts = excluded.isEmpty() ? 0 : draws.below(6); restarts > 0; restarts--) {
            excluded.forEach(GroupDisaster::failPower);
            world.runFor(2 * world.timeoutNanos());
        }
        survivors.forEach(SimHost::resume);
        world.runFor(2 * RETRY_TIMEOUTS * world.timeoutNanos());
        excluded.forEach(SimHost::decommission);
    }

    @Override
    public ReplicaImage load(long groupId, byte[] backup) throws IOException {
        return oracle.load(cluster.groups.get(groupId), backup, fenced ? survivors : List.of());
    }

    private ReplicaImage firstBackup() {
        try {
            return oracle.load(current(originals.get(0)), backups.get(originals.get(0).id), List.of());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void onCatalogChanged(SimHost host, EntryId last) {
        oracle.onCatalogChanged(host, last, survivors);
    }

    @Override
    public void onFencing() {
        fenced = true;
        mayReturnHosts();
    }

    /** Once, lets the lost hosts run for a while before the operator's next call. A survivor may restart meanwhile. */
    private void mayReturnHosts() {
        if (mayHostsReturn && draws.percent(60)) {
            mayHostsReturn = false;
            List<SimHost> lost = lostHosts();
            survivors.stream().filter(it -> draws.percent(30)).forEach(GroupDisaster::failPower);
            lost.forEach(GroupDisaster::bringBack);
            pause(3 * RETRY_TIMEOUTS);
            lost.forEach(GroupDisaster::lose);
            pause(2);
        }
    }

    @Override
    public Optional<GroupReply<Void>> restore(SimHost host, BackupCalls.Target target, ReplicaImage image) {
        if (cluster.isInDisaster) {
            disturbRestore(host, target, image);
        }
        return restoreAt(host, target, image);
    }

    /** Sends a restore to each host that must refuse it, and prepares faults for the one that is to execute it. */
    private void disturbRestore(SimHost host, BackupCalls.Target target, ReplicaImage image) {
        mayReturnHosts();
        survivors.stream()
                .filter(it -> !target.nodeIds().contains((long) it.id))
                .forEach(it -> restoreAt(it, target, image));
        if (mayFillDisk && draws.percent(20)) {
            limits.restoreOnFullDisk(host, () -> restoreAt(host, target, image));
        }
        mayFillDisk = false;
        if (draws.percent(20)) {
            host.disk.blobs.setLacksDescriptors(true);
            world.after(world.timeoutNanos(), () -> host.disk.blobs.setLacksDescriptors(false));
        }
        if (mayFailPower()) {
            SimHost victim = draws.percent(70) ? host : draws.oneOf(survivors);
            world.after(
                    draws.logUniform(1 + cluster.spec.hosts().jobNanos() / 8, world.timeoutNanos()),
                    () -> failPower(victim));
        }
    }

    private Optional<GroupReply<Void>> restoreAt(SimHost host, BackupCalls.Target target, ReplicaImage image) {
        host.trace("is asked to restore group " + target.groupId() + " on " + target.nodeIds());
        Optional<GroupReply<Void>> reply = operator.await(host, (calls, done) -> {
            boolean[] ended = {false};
            calls.restore(target, image, done.andThen(it -> ended[0] = true));
            if (!ended[0]) {
                limits.repeatRestore(host, target, image);
            }
        });
        reply.filter(GroupReply.Done.class::isInstance).ifPresent(it -> oracle.onRestored(host, target));
        return reply;
    }

    private void findSurvivors() {
        survivors.clear();
        cluster.hosts.stream().filter(it -> it.hasRun() && !it.isLost).forEach(survivors::add);
    }

    private List<Long> someSurvivors() {
        return someSurvivors(1 + draws.below(survivors.size()));
    }

    private List<Long> someSurvivors(int count) {
        return Stream.generate(() -> (long) draws.oneOf(survivors).id)
                .distinct()
                .limit(count)
                .sorted()
                .toList();
    }

    private List<SimHost> lostHosts() {
        return cluster.hosts.stream().filter(it -> it.isLost).toList();
    }

    private static List<Long> idsOf(List<SimHost> hosts) {
        return hosts.stream().map(it -> (long) it.id).toList();
    }

    private static void lose(SimHost host) {
        host.trace("is lost");
        host.crash();
        host.isLost = true;
    }

    private static void bringBack(SimHost host) {
        if (host.isLost) {
            host.isLost = false;
            host.start();
        }
    }

    private boolean mayFailPower() {
        return draws.percent(50) && powerFailuresLeft-- > 0;
    }

    private static void failPower(SimHost host) {
        host.crash();
        host.start();
    }

    private void pause(int timeoutsMax) {
        world.runFor(draws.between(1, timeoutsMax * world.timeoutNanos()));
    }

    /** Takes the groups one after another. */
    private void forEachUntil(String failure, Predicate<GroupGhost> goal, Consumer<GroupGhost> attempt) {
        until(
                failure,
                () -> originals.stream().allMatch(goal),
                () -> originals.stream().filter(goal.negate()).findFirst().ifPresent(attempt));
    }

    private void until(String failure, BooleanSupplier goal, Runnable attempt) {
        until(failure, () -> 0, goal, attempt);
    }

    private void until(String failure, LongSupplier extraNanos, BooleanSupplier goal, Runnable attempt) {
        for (int timeouts = 0; !goal.getAsBoolean(); timeouts++) {
            if (timeouts >= ATTEMPTS_MAX * RETRY_TIMEOUTS + extraNanos.getAsLong() / world.timeoutNanos()) {
                oracle.report(failure, "a step of the operator has failed ", ATTEMPTS_MAX, " times");
            } else if (timeouts % RETRY_TIMEOUTS == 0) {
                attempt.run();
            }
            world.runFor(world.timeoutNanos());
        }
    }
}
