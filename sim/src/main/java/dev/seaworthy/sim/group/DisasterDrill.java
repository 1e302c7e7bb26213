package dev.seaworthy.sim.group;

import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.catalog.GroupPlacement;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.group.HostOptions;
import dev.seaworthy.engine.group.ReplicaImage;
import dev.seaworthy.engine.group.ReplicaPosition;
import dev.seaworthy.engine.host.ReadOutcome;
import dev.seaworthy.server.group.BackupCalls;
import dev.seaworthy.server.recovery.Survivors;
import dev.seaworthy.sim.client.StoreSubject;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.world.Disturbances;
import dev.seaworthy.sim.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The last phase of some runs, with a new cluster on the same machines. Under load, an operator takes backups, and
 * hosts are lost. The operator recovers the catalog and the groups, or restores them, while survivors lose power or run
 * out of file descriptors, and lost hosts return for a moment. Then those return for good.
 */
final class DisasterDrill {
    private static final long CATALOG = GroupCatalog.GROUP_ID;
    private static final int STEP_TIMEOUTS_MAX = 200;

    /** After so many election timeouts, the operator repeats a command that has had no effect. */
    private static final int RETRY_TIMEOUTS = 3;

    final DrillOracle oracle;
    final RecoveryLimitsOracle limits;

    private final World world;
    private final HostCluster cluster;
    private final List<SimHost> survivors = new ArrayList<>();
    private final DrillOperator operator;
    private final List<Long> groupIds;

    /** By group, the newest backup, and the values that it must have. */
    private final TreeMap<Long, byte[]> backups = new TreeMap<>();

    private final TreeMap<Long, List<Long>> required = new TreeMap<>();

    /** Null unless a drill is planned. */
    private DrawSequence draws;

    /** The host that runs release 0.3.0, as far as its bundles show; null if none does. */
    private SimHost oldHost;

    private boolean begun;
    private boolean writing;
    private boolean fenced;
    private boolean hasSentRestore;
    private boolean isDiskFull;
    private boolean haveLostHostsReturned;
    private boolean returnedForGood;

    /** The group that is restored from its old backup although it may have survivors; 0 for none. */
    private long rolledBack;

    private int powerFailuresLeft = 2;

    DisasterDrill(HostCluster cluster) {
        this.cluster = cluster;
        world = cluster.world();
        oracle = new DrillOracle(cluster);
        limits = new RecoveryLimitsOracle(world);
        operator = new DrillOperator(cluster, survivors);
        groupIds = cluster.spec.options().groupsPerHostMax() > 1 ? List.of(1L, 2L) : List.of(1L);
    }

    void plan(DrawSequence choices) {
        draws = choices;
    }

    /** From then on, the other oracles of hosts get no events. */
    boolean hasBegun() {
        return begun;
    }

    boolean runsOldRelease(long nodeId) {
        return oldHost != null && oldHost.id == nodeId;
    }

    /** Whether a restore would halt a host of the old release that the operator has not given up. */
    boolean wouldHaltOldHost(BackupCalls.Target target) {
        return oldHost != null && !fenced && !target.exemptNodeIds().contains((long) oldHost.id);
    }

    /** Its states grow without end, and would outrun the lowest rate limits. */
    HostOptions options() {
        return cluster.spec.options().withSnapshotBytesPerSecond(HostOptions.DEFAULT.snapshotBytesPerSecond());
    }

    void runIfPlanned(Runnable done) {
        if (draws == null || !(cluster.subject instanceof StoreSubject)) {
            done.run();
            return;
        }
        world.disturbances().begin(Disturbances.ALL);
        List<Member> founders = cluster.hosts.stream()
                .map(it -> new Member(it.id, it.member().diskId() + 1))
                .toList();
        cluster.hosts.forEach(it -> it.reinstall(founders.get(it.id - 1), Configuration.ofVoters(founders)));
        begun = true;
        writing = true;
        oldHost = draws.percent(50) ? draws.oneOf(cluster.hosts) : null;
        cluster.trace(0, HostCluster.NO_GROUP, () -> "a disaster drill begins, with empty disks");
        survivors.addAll(cluster.hosts);
        survivors.forEach(SimHost::commission);
        write();
        untilAll(
                "NOT_CREATED",
                this::serves,
                this::create,
                () -> untilAll("NO_BACKUP", backups::containsKey, this::backUp, () -> later(() -> loseHosts(done))));
    }

    private void write() {
        for (SimHost host : cluster.hosts) {
            if (host.isUp()) {
                host.process.execute(it -> groupIds.forEach(groupId -> oracle.write(it, groupId)));
            }
        }
        world.after(draws.between(1, 2 * world.timeoutNanos()), () -> {
            if (writing) {
                write();
            }
        });
    }

    private void create(long groupId) {
        List<Long> nodeIds = someSurvivors();
        survivors.get(0).process.execute(it -> it.createGroup(groupId, nodeIds, outcome -> {}));
    }

    private boolean serves(long groupId) {
        return operator.placement(groupId)
                        .filter(it -> !it.moving() && !oracle.acknowledged(it).isEmpty())
                        .isPresent()
                && operator.survivors(groupId).canElect();
    }

    private void backUp(long groupId) {
        List<Long> acknowledged =
                oracle.acknowledged(operator.placement(groupId).orElseThrow());
        operator.save(
                groupId,
                draws.oneOf(operator.survivors(groupId).replicas()),
                /* allowStale= */ false,
                backup -> {
                    oracle.load(backup, acknowledged);
                    backups.put(groupId, backup);
                });
    }

    /** A survivor that was down meanwhile lags behind the others. */
    private void loseHosts(Runnable done) {
        limits.exceedBackups(draws.oneOf(survivors), groupIds.get(0));
        SimHost lagging = draws.oneOf(survivors);
        lagging.crash();
        later(() -> {
            for (int left = draws.below(survivors.size()); left > 0; left--) {
                lose(survivors.remove(draws.below(survivors.size())));
            }
            if (survivors.contains(oldHost)) {
                SimHost upgraded = oldHost;
                oldHost = null;
                failPower(upgraded);
            }
            lagging.start();
            world.after(RETRY_TIMEOUTS * world.timeoutNanos(), () -> recover(done));
        });
    }

    private void recover(Runnable done) {
        for (long groupId : groupIds) {
            required.put(
                    groupId,
                    operator.survivors(groupId).replicas().stream()
                            .flatMap(it -> oracle.applied(groupId, it.member()).stream())
                            .distinct()
                            .toList());
        }
        // A replica that restarts without a quorum applies nothing beyond its snapshot.
        survivors.stream().filter(it -> draws.percent(50)).forEach(DisasterDrill::failPower);
        rolledBack = draws.percent(40) ? draws.oneOf(groupIds) : 0;
        Runnable recoverGroups = () -> untilAll(
                "NOT_RECOVERED",
                groupId -> serves(groupId) && (groupId != rolledBack || isRestored(groupId)),
                groupId -> repair(groupId, groupId == rolledBack),
                () -> returnHosts(done));
        later(() -> until(
                "CATALOG_NOT_RECOVERED",
                () -> operator.survivors(CATALOG).canElect(),
                this::recoverCatalog,
                recoverGroups));
    }

    private void recoverCatalog() {
        fenced = true;
        operator.recoverCatalog(mayFailPower() ? draws.below(30) : -1);
    }

    private boolean isRestored(long groupId) {
        return operator.placement(groupId).orElseThrow().founders().isEmpty();
    }

    /** The command begins with a linearizable read of the catalog. */
    private void repair(long groupId, boolean rollsBack) {
        survivors
                .get(0)
                .process
                .execute(host -> host.requests().readCatalog(read -> {
                    if (read instanceof ReadOutcome.Answered) {
                        world.after(0, () -> restoreIfNeeded(groupId, rollsBack));
                    }
                }));
    }

    private void restoreIfNeeded(long groupId, boolean rollsBack) {
        Survivors left = operator.survivors(groupId);
        if (isOpening(groupId) || left.canElect() && (!rollsBack || isRestored(groupId))) {
            return;
        }
        Optional<GroupPlacement> placement = operator.placement(groupId);
        BackupCalls.Target target = new BackupCalls.Target(
                groupId,
                someSurvivors(),
                placement.map(GroupPlacement::version).orElse(0L),
                idsOf(draws.percent(70) ? cluster.hosts : survivors));
        if (rollsBack || placement.isEmpty()) {
            restore(target, backups.get(groupId), List.of());
        } else if (left.mostRecent().isEmpty()) {
            recoverFrom(placement.get(), target, backups.get(groupId), List.of());
        } else {
            operator.save(
                    groupId,
                    left.mostRecent().get(),
                    /* allowStale= */ true,
                    backup -> recoverFrom(placement.get(), target, backup, required.get(groupId)));
        }
    }

    private void recoverFrom(GroupPlacement placement, BackupCalls.Target target, byte[] backup, List<Long> values) {
        boolean returns = !fenced && !haveLostHostsReturned;
        boolean returnsBeforeFence = returns && draws.percent(60);
        boolean returnsAfterFence = returns && !returnsBeforeFence;
        haveLostHostsReturned |= returns;
        Runnable restore = () -> {
            backups.put(target.groupId(), backup);
            returnForAMoment(returnsAfterFence, () -> restore(target, backup, values));
        };
        returnForAMoment(returnsBeforeFence, () -> operator.fence(placement, backup, restore));
    }

    /** Lets the lost hosts run for a while before the operator's next step. A survivor may restart meanwhile. */
    private void returnForAMoment(boolean returns, Runnable step) {
        if (!returns) {
            step.run();
            return;
        }
        List<SimHost> lost = lostHosts();
        long nanos = draws.between(1, 3 * RETRY_TIMEOUTS * world.timeoutNanos());
        world.after(0, () -> {
            survivors.stream().filter(it -> draws.percent(30)).forEach(DisasterDrill::failPower);
            lost.forEach(SimHost::commission);
        });
        world.after(nanos, () -> lost.stream().filter(it -> !returnedForGood).forEach(DisasterDrill::lose));
        world.after(nanos + draws.between(0, 2 * world.timeoutNanos()), step);
    }

    private List<SimHost> lostHosts() {
        return cluster.hosts.stream().filter(it -> !survivors.contains(it)).toList();
    }

    private static List<Long> idsOf(List<SimHost> hosts) {
        return hosts.stream().map(it -> (long) it.id).toList();
    }

    private static void lose(SimHost host) {
        host.crash();
        host.decommission();
        host.trace("is lost");
    }

    private boolean isOpening(long groupId) {
        return survivors.stream()
                .map(it -> it.process.host().recovery())
                .anyMatch(it ->
                        it.storedReplicaId(groupId) != 0 && it.position(groupId).isEmpty());
    }

    private void restore(BackupCalls.Target target, byte[] backup, List<Long> values) {
        if (isDiskFull) {
            return;
        }
        ReplicaImage image = oracle.load(backup, values);
        SimHost host = cluster.host(target.nodeIds().get(0));
        isDiskFull = !hasSentRestore && draws.percent(20);
        hasSentRestore = true;
        if (isDiskFull) {
            limits.restoreOnFullDisk(
                    host,
                    () -> operator.restore(target, image),
                    () -> operator.placement(target.groupId())
                            .filter(it -> DrillOracle.replicaIdOf(it) > target.replacedVersion())
                            .isPresent(),
                    () -> isDiskFull = false);
        } else {
            operator.restore(target, image);
            disturbRestore(host);
        }
    }

    private void disturbRestore(SimHost host) {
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

    private boolean mayFailPower() {
        return draws.percent(50) && powerFailuresLeft-- > 0;
    }

    private static void failPower(SimHost host) {
        host.crash();
        host.start();
    }

    private void returnHosts(Runnable done) {
        List<SimHost> lost = lostHosts();
        returnedForGood = true;
        oldHost = null;
        lost.stream().filter(it -> !it.isInService()).forEach(SimHost::commission);
        survivors.forEach(SimHost::pause);
        runAlone(lost, fenced ? draws.below(6) : 0, () -> {
            survivors.forEach(SimHost::resume);
            finish(done);
        });
    }

    /** Each restart of the lost hosts lets them elect leaders of a higher term, if they are a majority. */
    private void runAlone(List<SimHost> lost, int restarts, Runnable then) {
        if (restarts == 0) {
            then.run();
            return;
        }
        lost.forEach(DisasterDrill::failPower);
        world.after(2 * world.timeoutNanos(), () -> runAlone(lost, restarts - 1, then));
    }

    private void finish(Runnable done) {
        limits.restoreInvalid(
                survivors.get(0),
                operator.placement(1).orElseThrow(),
                idsOf(cluster.hosts),
                oracle.load(backups.get(1L), List.of()));
        world.after(2 * RETRY_TIMEOUTS * world.timeoutNanos(), () -> {
            writing = false;
            untilAll("NOT_AT_REST", this::isAtRest, groupId -> {}, () -> {
                groupIds.forEach(it -> oracle.check(
                        operator.placement(it).orElseThrow(),
                        operator.survivors(it).replicas()));
                groupIds.stream()
                        .filter(it -> it != rolledBack)
                        .forEach(it -> oracle.checkKept(
                                operator.placement(it).orElseThrow(),
                                operator.survivors(it).replicas(),
                                survivors));
                done.run();
            });
        });
    }

    private boolean isAtRest(long groupId) {
        List<ReplicaPosition> replicas = operator.survivors(groupId).replicas();
        return serves(groupId)
                && !isOpening(groupId)
                && replicas.stream()
                        .allMatch(it -> cluster.host(it.member().nodeId())
                                        .process
                                        .host()
                                        .status(groupId)
                                        .appliedIndex()
                                == replicas.get(0).last().index());
    }

    /** Only a host that a recovery has removed may stop. */
    void onHalted(SimHost host, String failure) {
        if (survivors.contains(host) || !fenced) {
            world.report(DrillOracle.DISASTER, "HOST_HALTED", Sentence.node(host.id), " halted: ", failure);
        }
        host.decommission();
    }

    /** At least one, in any order. */
    private List<Long> someSurvivors() {
        return Stream.concat(
                        Stream.of(draws.oneOf(survivors)), survivors.stream().filter(it -> draws.percent(60)))
                .map(it -> (long) it.id)
                .distinct()
                .toList();
    }

    private void later(Runnable step) {
        world.after(draws.between(1, 2 * world.timeoutNanos()), step);
    }

    /** Takes the groups one after another. */
    private void untilAll(String failure, Predicate<Long> goal, Consumer<Long> attempt, Runnable then) {
        until(
                failure,
                () -> groupIds.stream().allMatch(goal),
                () -> groupIds.stream().filter(goal.negate()).findFirst().ifPresent(attempt),
                then);
    }

    private void until(String failure, BooleanSupplier goal, Runnable attempt, Runnable then) {
        poll(0, failure, goal, attempt, then);
    }

    private void poll(int timeouts, String failure, BooleanSupplier goal, Runnable attempt, Runnable then) {
        if (goal.getAsBoolean()) {
            then.run();
        } else if (timeouts == STEP_TIMEOUTS_MAX) {
            world.report(
                    DrillOracle.DISASTER,
                    failure,
                    "a step of the drill has failed for ",
                    timeouts,
                    " election timeouts");
        } else {
            if (timeouts % RETRY_TIMEOUTS == 0) {
                attempt.run();
            }
            world.after(world.timeoutNanos(), () -> poll(timeouts + 1, failure, goal, attempt, then));
        }
    }
}
