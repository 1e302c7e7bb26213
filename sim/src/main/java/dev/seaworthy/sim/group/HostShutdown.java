package dev.seaworthy.sim.group;

import dev.seaworthy.engine.host.ShutdownSequence;
import dev.seaworthy.sim.SimShutdown;
import dev.seaworthy.sim.event.MachineEvent;
import dev.seaworthy.sim.event.Sentence;
import java.util.List;

/** The orderly stop of a host's process. It also checks that a settled cluster needs no failover afterwards. */
final class HostShutdown implements SimShutdown.Target {
    private static final int PHASE_TIMEOUTS = 2;

    private final GroupWorld world;
    private final HostProcess process;
    private final long downNanos;

    /** The settled groups that it leads at the beginning, and that have another voter to take over. */
    private List<GroupGhost> transferable;

    private long disturbances;

    HostShutdown(GroupWorld world, HostProcess process, long downNanos) {
        this.world = world;
        this.process = process;
        this.downNanos = downNanos;
    }

    void begin() {
        transferable = world.groups.values().stream()
                .filter(group -> world.timing.isSettled(group, now()) && isTransferable(group))
                .toList();
        world.disturbances.begin();
        disturbances = world.disturbances.count();
        world.after(PHASE_TIMEOUTS * world.timeoutNanos + 1, world.disturbances::end);
        process.machine.emit(() -> new MachineEvent.ShutdownBegun(process.machine.id));
        SimShutdown.begin(this, PHASE_TIMEOUTS * world.timeoutNanos);
    }

    private boolean isTransferable(GroupGhost group) {
        return group.oracles.leader() == process.machine.id && TimingOracle.canElectWithout(group, process.machine.id);
    }

    @Override
    public void perform(ShutdownSequence.Phase phase, Runnable done) {
        switch (phase) {
            case CALLS, FORWARDED_WRITES, PROPOSALS -> done.run();
            case LEADERSHIP -> process.execute(host -> host.drain(done));
            case STOP -> {
                checkLeaderships();
                process.stop();
                process.machine.startAfter(downNanos);
            }
        }
    }

    private void checkLeaderships() {
        for (GroupGhost group : transferable) {
            if (disturbances == world.disturbances.count() && isTransferable(group)) {
                group.report(
                        "Failover",
                        "STOPPED_AS_LEADER",
                        Sentence.node(process.machine.id),
                        " stops in an orderly way without transferring its leadership");
            }
        }
    }

    @Override
    public long now() {
        return world.now();
    }

    @Override
    public void after(long nanos, Runnable task) {
        world.after(nanos, () -> {
            if (!process.hasEnded()) {
                task.run();
            }
        });
    }
}
