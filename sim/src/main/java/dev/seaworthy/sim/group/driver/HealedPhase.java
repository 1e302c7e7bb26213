package dev.seaworthy.sim.group.driver;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.sim.group.GroupGhost;
import dev.seaworthy.sim.group.HostCluster;
import dev.seaworthy.sim.group.RemovedHostOracle;
import dev.seaworthy.sim.group.SimHost;
import dev.seaworthy.sim.group.driver.ConvergenceOracle.Defect;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.oracle.LivenessOracle;
import dev.seaworthy.sim.oracle.ghost.TimeBound;
import dev.seaworthy.sim.scenario.Variation;
import dev.seaworthy.sim.world.World;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/**
 * What hosts must do after the heal: come to rest without any request, answer a client in every group, come to rest
 * again, give a backup of a database, repair one whose backup meets damage, do the same after a final
 * {@link GroupDisaster}, and ignore the removed hosts.
 */
final class HealedPhase {

    private static final int INSPECTIONS_PER_TIMEOUT = 4;

    private static final int FINAL_CALLS = 2;

    private static final int SHARED_CLIENT_PERCENT = 30;

    private final World world;
    private final HostCluster cluster;
    private final GroupOperator operator;
    private final StepRunner steps;
    private final ConvergenceOracle convergence;
    private final TreeSet<Long> unanswered = new TreeSet<>();
    private boolean repaired;
    private boolean finished;

    HealedPhase(HostCluster cluster, GroupOperator operator, StepRunner steps) {
        this.cluster = cluster;
        world = cluster.world;
        this.operator = operator;
        this.steps = steps;
        convergence = new ConvergenceOracle(world, cluster);
    }

    /** Lets the operator look for repairs, now and periodically. */
    void inspect() {

        new RemovedHostOracle(world, cluster).checkRemovalRule();
        if (world.now() >= world.scenario().healNanos()) {
            cluster.liveGroups().toList().forEach(this::restartDifferingReplicas);
        }
        boolean hasEndedPlans = steps.plans.inspect();
        repaired = operator.inspect() && hasEndedPlans;
        world.after(world.timeoutNanos() / INSPECTIONS_PER_TIMEOUT, this::inspect);
    }

    /** A learner is promoted only if it agrees with a voter. Only digests are wrong, so a restart corrects that. */
    private void restartDifferingReplicas(GroupGhost group) {
        if (group.placement() != null && group.placement().moving()) {
            for (Member member : group.service.model.divergences().blockingPromotions()) {
                SimHost host = cluster.host(member.nodeId());
                if (host.process != null && group.running(member) != null) {
                    host.crash();
                    host.startAfter(0);
                }
            }
        }
    }

    void onHealed() {
        if (cluster.workload == null) {
            checkAtRest();
        } else {
            settle();
        }
    }

    /** The service needs all its groups, and an operator who has ended. */
    private void settle() {
        DrawSequence draws = world.draws(RandomStream.OPERATOR, 0, world.now());
        long[] missing = LongStream.rangeClosed(1, cluster.workload.groups())
                .filter(it -> !cluster.groups.containsKey(it))
                .toArray();
        LongStream.of(missing).forEach(it -> operator.create(it, cluster.target(0, it, draws), draws));
        if (missing.length > 0 || steps.hasClients()) {
            world.after(world.timeoutNanos(), this::settle);
        } else {
            cluster.workload.settle(this::checkAtRest);
        }
    }

    private void checkAtRest() {
        Consumer<Runnable> afterPlan = then -> {
            repaired = false;
            awaitRest(world.now(), then);
        };
        awaitService(() -> steps.plans.checkAtRest(
                afterPlan, () -> new GroupBackupOracle(cluster).checkDatabase(this::afterBackup)));
    }

    /** The backup may have been the first to read a damaged block. The later checks need a cluster at rest. */
    private void afterBackup() {
        if (world.disturbances().calmNanos() == 0) {
            awaitService(this::damageBackup);
        } else {
            damageBackup();
        }
    }

    private void damageBackup() {
        Runnable rest = () -> world.after(world.scenario().hosts().restNanos(), this::finish);
        if (world.scenario().replica().has(Variation.DAMAGED_BACKUPS)) {
            new DamagedBackupOracle(cluster).check(() -> awaitService(rest), rest);
        } else {
            rest.run();
        }
    }

    private void finish() {
        Runnable last = () -> new RemovedHostOracle(world, cluster).check(1, () -> finished = true);
        if (steps.disaster == null) {
            last.run();
        } else {
            world.runBlocking(() -> {
                new GroupDisaster(cluster, operator, steps, steps.disaster).loseAny();
                awaitService(last);
            });
        }
    }

    private void awaitService(Runnable then) {
        awaitRest(world.now(), () -> {
            callEveryGroup();
            awaitRest(world.now(), then);
        });
    }

    boolean isFinished() {
        return finished;
    }

    private void awaitRest(long sinceNanos, Runnable then) {
        world.checkAfter(world.timeoutNanos() / INSPECTIONS_PER_TIMEOUT, () -> {
            Defect defect = firstDefect().orElse(null);
            if (defect == null) {
                then.run();
            } else if (world.now() - sinceNanos
                    < TimeBound.BALANCE.nanos(world.scenario()) + convergence.snapshotNanos()) {
                awaitRest(sinceNanos, then);
            } else {
                defect.sink()
                        .report(
                                LivenessOracle.LIVENESS,
                                defect.code(),
                                defect.story(),
                                ", ",
                                TimeBound.BALANCE.units(),
                                " election timeouts after the last fault");
            }
        });
    }

    private Optional<Defect> firstDefect() {
        if (world.disturbances().calmNanos() == 0
                || steps.hasClients()
                || unanswered.isEmpty() && !cluster.clients.isIdle()) {
            return Optional.of(new Defect(world, "STILL_DISTURBED", "a host or a client has not come to rest"));
        }
        unanswered.removeIf(groupId -> cluster.groups.get(groupId).isDeleted());
        if (!unanswered.isEmpty()) {
            return Optional.of(
                    new Defect(cluster.groups.get(unanswered.first()), "NOT_SERVING", "a client gets no answer"));
        }
        return convergence
                .firstDefect()
                .or(() -> repaired
                        ? Optional.empty()
                        : Optional.of(
                                new Defect(world, "NOT_REPAIRED", "the operator cannot replace a host or a replica")));
    }

    private void callEveryGroup() {
        for (GroupGhost group : cluster.groups.values()) {
            if (group.placement() != null && world.violation() == null && cluster.workload == null) {
                unanswered.add(group.id);
                new GroupCaller(cluster, group, SHARED_CLIENT_PERCENT)
                        .finish(FINAL_CALLS, () -> unanswered.remove(group.id));
            }
        }
    }
}
