package dev.seaworthy.sim.group.driver;

import dev.seaworthy.engine.group.FairShare;
import dev.seaworthy.sim.availability.RollingRestart;
import dev.seaworthy.sim.client.StoreSubject;
import dev.seaworthy.sim.group.GroupGhost;
import dev.seaworthy.sim.group.HostCluster;
import dev.seaworthy.sim.group.HostProcess;
import dev.seaworthy.sim.group.ReplicaMonitor;
import dev.seaworthy.sim.group.SimHost;
import dev.seaworthy.sim.group.served.InvalidCalls;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.scenario.HostStep;
import dev.seaworthy.sim.world.World;
import java.util.EnumSet;
import java.util.Set;

/** Carries out the steps of a scenario. */
final class StepRunner {

    private static final int CALLS_MAX = 16;

    /** How many callers use the shared client, which admits too few requests for a flood. */
    private static final int SHARED_PERCENT = 50;

    private static final int FLOOD_SHARED_PERCENT = 5;

    /** A slow command takes this part of an election timeout. Each step of another group's request may wait for one. */
    private static final int SLOW_COMMAND_DIVISOR = 24;

    /** The memory for a user's commands is too large to fill with simulated clients. */
    private static final long FLOOD_BYTES_MAX = 16_384;

    /** The requests after which the hosts may lead different numbers of groups. */
    private static final Set<HostStep.Kind> CHANGE_BALANCE = EnumSet.of(
            HostStep.Kind.CREATE,
            HostStep.Kind.MOVE,
            HostStep.Kind.DELETE,
            HostStep.Kind.TRANSFER,
            HostStep.Kind.REMOVE_HOST);

    private final World world;
    private final HostCluster cluster;
    private final GroupOperator operator;
    final PlanOperator plans;

    /** The draws of the final disaster; null unless one is planned. */
    DrawSequence disaster;

    private int clients;
    private int scriptedClients;
    private boolean flooding;
    private boolean hasLostHosts;
    private boolean isSavingAll;

    StepRunner(HostCluster cluster, GroupOperator operator) {
        this.cluster = cluster;
        world = cluster.world;
        this.operator = operator;
        plans = new PlanOperator(cluster, operator);
    }

    /** Whether a client has not ended. */
    boolean hasClients() {
        return clients > 0;
    }

    void run(HostStep step) {
        DrawSequence draws = world.draws(RandomStream.STORM, step.choice(), 0);
        GroupGhost group = cluster.groups.get(step.groupId());
        SimHost host = cluster.target(step.host(), step.groupId(), draws);

        cluster.trace(0, HostCluster.NO_GROUP, () -> "the step '" + step + "' begins at n" + host.id);
        if (CHANGE_BALANCE.contains(step.kind()) && cluster.spec.options().balancesLeaders()) {
            cluster.liveGroups().forEach(it -> it.service.model.onBalanceChanged());
        }
        switch (step.kind()) {
            case CREATE -> operator.create(step.groupId(), host, draws);
            case MOVE -> operator.move(step.groupId(), host, draws);
            case DELETE -> operator.delete(step.groupId(), host);
            case CHANGE_MEMBERS -> operator.changeMembers(step.groupId(), draws);
            case INSPECT -> operator.read(step.groupId(), host, draws);
            case INVALID_CALL ->
                new InvalidCalls(cluster.clients)
                        .make(step.groupId(), group != null && group.hasSessions, host.id, draws);
            case TRIGGERED_CRASH -> crashOnChange(step, host, draws);
            case ROLLING_RESTART -> RollingRestart.begin(world, new HostProcesses(world, cluster), draws);
            case DISASTER -> disaster = cluster.subject instanceof StoreSubject ? draws : null;
            case LOSE_HOSTS -> {
                if (!hasLostHosts && GroupDisaster.isPossible(cluster, group)) {
                    hasLostHosts = true;
                    clients++;
                    world.runBlocking(() -> {
                        new GroupDisaster(cluster, operator, this, draws).loseMinority(group);
                        clients--;
                    });
                }
            }
            case SAVE_ALL, RESTORE_ALL -> {
                // A procedure that begins during another one would hold that up.
                if (cluster.workload != null && !isSavingAll) {
                    isSavingAll = true;
                    clients++;
                    world.runBlocking(() -> {
                        new ServiceBackup(cluster, draws).run(step.kind() == HostStep.Kind.RESTORE_ALL);
                        isSavingAll = false;
                        clients--;
                    });
                }
            }
            case ADD_HOST -> operator.addHost();
            case REMOVE_HOST -> {
                if (cluster.plans.isEnabled()) {
                    plans.replace(host, outcome -> {});
                } else {
                    operator.removeHost(host);
                }
            }

            case CALLS, TRIGGERED_MOVE, FLOOD, SLOW_GROUP, THROWING_MACHINE, TRANSFER, SNAPSHOT -> {
                if (group != null) {
                    onGroup(step, group, host, draws);
                }
            }
            case SUBSCRIBE -> {
                if (group != null && group.hasSessions) {
                    clients++;
                    new GroupSubscriber(cluster, group, draws, () -> clients--).start(world.untilHeal(step.forNanos()));
                }
            }
            case DRAIN -> {
                if (host.process != null) {
                    new HostShutdown(cluster, host.process, world.untilHeal(step.forNanos())).begin();
                }
            }
        }
    }

    private void crashOnChange(HostStep step, SimHost host, DrawSequence draws) {
        long endNanos = world.now() + world.untilHeal(step.forNanos());
        host.lifeCycle.onNextChange(() -> world.after(
                draws.percent(50) ? 0 : draws.between(0, cluster.spec.hosts().jobNanos()), () -> {
                    if (world.now() < endNanos && host.process != null) {
                        if (draws.percent(50)) {
                            host.terminate();
                        } else {
                            host.crash();
                        }
                        host.startAfter(draws.between(0, endNanos - world.now()));
                    }
                }));
    }

    private void onGroup(HostStep step, GroupGhost group, SimHost host, DrawSequence draws) {
        if (step.kind() == HostStep.Kind.CALLS) {
            int calls = 1 + draws.below(CALLS_MAX);
            addClient(
                    group, calls, world.untilHeal(step.forNanos()), world.untilHeal(step.forNanos()) / calls, () -> {});
        } else if (step.kind() == HostStep.Kind.FLOOD || step.kind() == HostStep.Kind.SLOW_GROUP) {
            flood(step, group);
        } else if (step.kind() == HostStep.Kind.TRIGGERED_MOVE) {
            group.onNextTargetCommitted(() -> world.after(
                    draws.between(0, 2 * cluster.spec.limits().heartbeatNanos()),
                    () -> operator.move(group.id, host, draws)));
        } else if (host.process != null) {
            GroupGhost chosen = draws.percent(20) ? cluster.catalogGroup : group;
            switch (step.kind()) {
                case TRANSFER -> operator.transfer(chosen, host, draws);
                case SNAPSHOT -> operator.snapshot(chosen, host);
                default -> breakMachine(step, group, host.process);
            }
        }
    }

    void addClient(GroupGhost group, int calls, long forNanos, long pauseNanos, Runnable done) {
        if (cluster.workload != null) {
            cluster.workload.addClient(forNanos, world.draws(RandomStream.CALL, 0, ++scriptedClients), done);
            return;
        }
        clients++;
        new GroupCaller(cluster, group, group.flooders > 0 ? FLOOD_SHARED_PERCENT : SHARED_PERCENT)
                .call(calls, forNanos, pauseNanos, () -> {
                    clients--;
                    done.run();
                });
    }

    /** One at a time, because each flooded group may take half of the memory that is left. */
    private void flood(HostStep step, GroupGhost group) {
        if (flooding) {
            return;
        }
        flooding = true;
        boolean slow = step.kind() == HostStep.Kind.SLOW_GROUP;
        group.commandNanos = slow ? world.timeoutNanos() / SLOW_COMMAND_DIVISOR : 0;
        long bytes = Math.min(FLOOD_BYTES_MAX, cluster.spec.options().memoryPartBytes());
        group.flooders = (int) (3 * bytes / 2 / FairShare.REQUEST_OVERHEAD_BYTES);
        for (int left = group.flooders; left > 0; left--) {
            addClient(group, slow ? 2 : 1, world.untilHeal(step.forNanos()), 0, () -> {
                group.onChange();
                if (--group.flooders == 0) {
                    group.commandNanos = 0;
                    flooding = false;
                }
            });
        }
    }

    private void breakMachine(HostStep step, GroupGhost group, HostProcess process) {
        ReplicaMonitor replica = process.running(group.id);
        if (replica != null) {
            replica.mustThrow = true;
            addClient(group, 3, world.timeoutNanos(), 0, () -> {});
            world.after(world.untilHeal(step.forNanos()), () -> replica.mustThrow = false);
        }
    }
}
