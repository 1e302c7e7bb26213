package dev.seaworthy.sim.group.driver;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.host.ShutdownSequence;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.group.FailoverOracle;
import dev.seaworthy.sim.group.GroupGhost;
import dev.seaworthy.sim.group.HostCluster;
import dev.seaworthy.sim.group.HostProcess;
import dev.seaworthy.sim.world.SimShutdown;
import dev.seaworthy.sim.world.World;
import java.util.List;

/** The orderly stop of a host's process. It also checks that a settled group needs no failover afterwards. */
final class HostShutdown {
    private static final int PHASE_TIMEOUTS = 2;

    private final World world;
    private final HostCluster cluster;
    private final HostProcess process;
    private final long downNanos;

    /** The settled groups that it leads at the beginning, and that have another voter to take over. */
    private List<GroupGhost> transferable;

    private long begunNanos;
    private long disturbances;

    HostShutdown(HostCluster cluster, HostProcess process, long downNanos) {
        this.cluster = cluster;
        world = cluster.world;
        this.process = process;
        this.downNanos = downNanos;
    }

    void begin() {
        process.draining = true;
        begunNanos = world.now();
        transferable = cluster.groups.values().stream()
                .filter(group -> group.service.isWhollySettled(world.now()) && isTransferable(group))
                .toList();
        world.disturbances().begin(process.machine.id);
        disturbances = world.disturbances().count(process.machine.id);
        process.endListeners.add(() -> world.disturbances().end(process.machine.id));
        SimShutdown.begin(world, process.machine.id, PHASE_TIMEOUTS * world.timeoutNanos(), this::perform);
    }

    private boolean isTransferable(GroupGhost group) {
        int node = process.machine.id;
        Configuration members = group.oracles.committedConfiguration();
        return group.oracles.leader() == node
                && (group.isCatalog()
                        || !group.isDeleted() && !group.placement().moving())
                && !members.isJoint()
                && members.isQuorum(voter -> voter.nodeId() != node)
                && members.voters().stream().allMatch(voter -> voter.nodeId() == node || isAvailable(group, voter));
    }

    /** A transfer to a voter that fails meanwhile takes an election timeout. */
    private boolean isAvailable(GroupGhost group, Member voter) {
        return group.isSound(voter)
                && world.disturbances().healthyNanos((int) voter.nodeId()) > world.now() - begunNanos;
    }

    private void perform(ShutdownSequence.Phase phase, Runnable done) {
        switch (phase) {
            // As in production, the port stays open, and a host forwards nothing.
            case CALLS, FORWARDED_WRITES -> done.run();
            case PROPOSALS -> process.port.drain(done);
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
            if (disturbances == world.disturbances().count(process.machine.id) && isTransferable(group)) {
                group.report(
                        FailoverOracle.FAILOVER,
                        "STOPPED_AS_LEADER",
                        Sentence.node(process.machine.id),
                        " stops in an orderly way without transferring its leadership");
            }
        }
    }
}
