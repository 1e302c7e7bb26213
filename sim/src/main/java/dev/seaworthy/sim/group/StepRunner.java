package dev.seaworthy.sim.group;

import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.group.FairShare;
import dev.seaworthy.sim.group.scenario.HostStep;
import dev.seaworthy.sim.group.served.InvalidCalls;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.kernel.RandomStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;

/** Carries out the steps of a scenario. Each fault ends by itself. */
final class StepRunner {
    private static final int DRAIN_TIMEOUTS_MAX = 2;
    private static final int CALLS_MAX = 16;

    /** How many callers use the shared client, which admits too few requests for a flood. */
    private static final int SHARED_PERCENT = 50;

    private static final int FLOOD_SHARED_PERCENT = 5;

    /** A slow command takes this part of an election timeout. Each step of another group's request may wait for one. */
    private static final int SLOW_COMMAND_DIVISOR = 24;

    private final GroupWorld world;
    private final GroupOperator operator;
    private final DataLossInjector losses;
    private int clients;
    private boolean flooding;

    StepRunner(GroupWorld world, GroupOperator operator) {
        this.world = world;
        this.operator = operator;
        losses = new DataLossInjector(world);
    }

    /** Whether a client has not ended. */
    boolean hasClients() {
        return clients > 0;
    }

    void run(HostStep step) {
        DrawSequence draws = world.draws(RandomStream.STORM, step.choice(), 0);
        GroupGhost group = world.groups.get(step.groupId());
        int node = step.host() == HostStep.LEADER && group != null ? group.oracles.leader() : step.host();
        SimHost host = world.host(node == 0 ? 1 + draws.below(world.scenario.founders()) : node);
        world.faults.merge(step.kind().word(), 1L, Long::sum);
        world.trace(
                0, GroupWorld.NO_GROUP, () -> "step " + step + (step.host() == HostStep.LEADER ? ", n" + host.id : ""));
        switch (step.kind()) {
            case CREATE -> operator.create(step.groupId(), host, draws);
            case MOVE -> operator.move(step.groupId(), host, draws);
            case DELETE -> operator.delete(step.groupId(), host);
            case CHANGE_MEMBERS -> operator.changeMembers(step.groupId(), draws);
            case INSPECT -> operator.read(step.groupId(), host, draws);
            case INVALID_CALL ->
                new InvalidCalls(world.clients)
                        .make(step.groupId(), group != null && group.hasSessions, host.id, draws);
            case TRIGGERED_CRASH -> crashOnChange(step, host, draws);
            case ADD_HOST -> operator.addHost();
            case REMOVE_HOST -> operator.removeHost(host);
            case BIT_FLIP, LOST_COMMITS, LOST_DISK -> losses.inject(step, host, draws);
            case PARTITION, ONE_WAY_PARTITION -> partition(step, host, draws);
            case LOSS -> during(step, change -> world.network.losses += change);
            case DUPLICATION -> during(step, change -> world.network.duplications += change);
            case DELAY -> during(step, change -> world.network.delays += change);
            case SLOW_DISK -> during(step, change -> host.slowDisks += change);
            case STALLED_DISK -> during(step, change -> host.stalledDisks += change);
            case FULL_DISK ->
                fillDisk(
                        step, host, draws.percent(50) ? 0 : world.spec.storage().fullBytes() - 1);
            case CALLS, TRIGGERED_MOVE, FLOOD, SLOW_GROUP, THROWING_MACHINE, TRANSFER, SNAPSHOT -> {
                if (group != null) {
                    onGroup(step, group, host, draws);
                }
            }
            default -> {
                if (host.process != null) {
                    onProcess(step, host.process, draws);
                }
            }
        }
    }

    /** @param fault gets 1 now, and -1 at the end of the step */
    private void during(HostStep step, IntConsumer fault) {
        world.disturbances.begin();
        fault.accept(1);
        world.after(step.forNanos(), () -> {
            world.trace(0, GroupWorld.NO_GROUP, () -> "end of the step " + step);
            world.disturbances.end();
            fault.accept(-1);
        });
    }

    private void partition(HostStep step, SimHost host, DrawSequence draws) {
        boolean symmetric = step.kind() == HostStep.Kind.PARTITION;
        int outgoingPercent = symmetric ? 100 : draws.oneOf(List.of(0, 50, 100));
        int incomingPercent = symmetric ? 100 : 100 - outgoingPercent;
        List<IntConsumer> cuts = new ArrayList<>();
        for (SimHost other : world.hosts) {
            if (draws.percent(outgoingPercent)) {
                cuts.add(change -> world.network.cut(host.id, other.id, change));
            }
            if (draws.percent(incomingPercent)) {
                cuts.add(change -> world.network.cut(other.id, host.id, change));
            }
        }
        during(step, change -> cuts.forEach(cut -> cut.accept(change)));
        if (outgoingPercent == 100) {
            world.timing.onHostLost(host.id);
        }
    }

    private void fillDisk(HostStep step, SimHost host, long usableBytes) {
        during(step, change -> {
            host.fullDisks += change;
            host.disk.setUsableBytes(host.fullDisks > 0 ? usableBytes : Long.MAX_VALUE);
        });
    }

    private void crashOnChange(HostStep step, SimHost host, DrawSequence draws) {
        long endNanos = world.now() + step.forNanos();
        host.lifeCycle.onNextChange(() ->
                world.after(draws.percent(50) ? 0 : draws.between(0, world.spec.jobNanos()), () -> {
                    if (world.now() < endNanos && host.process != null) {
                        if (draws.percent(50)) {
                            host.kill();
                        } else {
                            host.failPower();
                        }
                        host.startAfter(draws.between(0, endNanos - world.now()));
                    }
                }));
    }

    private void onProcess(HostStep step, HostProcess process, DrawSequence draws) {
        SimHost host = process.machine;
        switch (step.kind()) {
            case PAUSE -> pause(step, process, draws.percent(50));
            case DRAIN -> drain(step, process);
            case WRITE_ERROR -> {
                process.expectsWriteError = true;
                arm(step, process, change -> host.disk.failAfter(change > 0 ? draws.below(8) : -1));
            }
            case READ_ERROR -> {
                process.expectsReadError = true;
                host.hadReadError = true;
                arm(step, process, change -> host.disk.failNextRead(change > 0));
            }
            case KILL -> {
                host.kill();
                host.startAfter(step.forNanos());
            }
            default -> {
                host.failPower();
                host.startAfter(step.forNanos());
            }
        }
    }

    private void arm(HostStep step, HostProcess process, IntConsumer error) {
        during(step, change -> {
            if (!process.hasEnded()) {
                error.accept(change);
            }
        });
    }

    private void pause(HostStep step, HostProcess process, boolean timersFirst) {
        during(step, change -> {
            if (change > 0) {
                process.pause();
            } else {
                process.resume(timersFirst);
            }
        });
        world.timing.onHostLost(process.machine.id);
    }

    private void drain(HostStep step, HostProcess process) {
        world.disturbances.begin();
        Runnable stop = () -> {
            if (!process.hasEnded()) {
                process.stop();
                process.machine.startAfter(step.forNanos());
            }
        };
        process.execute(host -> host.drain(() -> world.after(0, stop)));
        world.after(DRAIN_TIMEOUTS_MAX * world.timeoutNanos, () -> {
            stop.run();
            world.disturbances.end();
        });
    }

    private void onGroup(HostStep step, GroupGhost group, SimHost host, DrawSequence draws) {
        if (step.kind() == HostStep.Kind.CALLS) {
            int calls = 1 + draws.below(CALLS_MAX);
            addClient(group, calls, step.forNanos(), step.forNanos() / calls, () -> {});
        } else if (step.kind() == HostStep.Kind.FLOOD || step.kind() == HostStep.Kind.SLOW_GROUP) {
            flood(step, group);
        } else if (step.kind() == HostStep.Kind.TRIGGERED_MOVE) {
            group.onNextTargetCommitted(() -> world.after(
                    draws.between(0, 2 * world.spec.limits().heartbeatNanos()),
                    () -> operator.move(group.id, host, draws)));
        } else if (host.process != null) {
            GroupGhost chosen = draws.percent(20) ? world.groups.get(GroupCatalog.GROUP_ID) : group;
            switch (step.kind()) {
                case TRANSFER -> operator.transfer(chosen, host, draws);
                case SNAPSHOT -> operator.snapshot(chosen, host);
                default -> breakMachine(step, group, host.process);
            }
        }
    }

    private void addClient(GroupGhost group, int calls, long forNanos, long pauseNanos, Runnable done) {
        clients++;
        new GroupCaller(world, group, group.flooders > 0 ? FLOOD_SHARED_PERCENT : SHARED_PERCENT)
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
        group.commandNanos = slow ? world.timeoutNanos / SLOW_COMMAND_DIVISOR : 0;
        group.flooders = (int) (3 * world.spec.options().memoryPartBytes() / 2 / FairShare.REQUEST_OVERHEAD_BYTES);
        for (int left = group.flooders; left > 0; left--) {
            addClient(group, slow ? 2 : 1, step.forNanos(), 0, () -> {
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
            addClient(group, 3, world.timeoutNanos, 0, () -> {});
            world.after(step.forNanos(), () -> replica.mustThrow = false);
        }
    }
}
