package dev.seaworthy.sim.group;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.oracle.ghost.TimeBound;
import dev.seaworthy.sim.world.World;
import java.util.List;

/**
 * Checks that the settled majority of a group begins an election soon after the loss of its leader, whatever happens to
 * the other replicas and hosts.
 */
public final class FailoverOracle {
    public static final String FAILOVER = "Failover";

    /**
     * The group at a check. The loss of a leader resets the model of service, so this keeps what that said before.
     *
     * @param settled the voters that had served for a while, with the leader
     */
    private record Service(long nanos, int leader, long term, Configuration configuration, List<Member> settled) {}

    private final World world;
    private final HostCluster cluster;
    private final GroupGhost group;

    /** Null unless a settled member led at the last check, and has not been lost since. */
    private Service last;

    FailoverOracle(HostCluster cluster, GroupGhost group) {
        this.cluster = cluster;
        this.group = group;
        world = cluster.world;
    }

    /** Called after each check of the model of service. */
    void check() {
        int leader = group.oracles.leader();
        last = null;
        if (leader != 0 && group.service.isSettled(leader, world.now())) {
            Configuration members = group.oracles.committedConfiguration();
            List<Member> settled = members.voters().stream()
                    .filter(voter -> group.service.isSettled((int) voter.nodeId(), world.now()))
                    .toList();
            last = new Service(
                    world.now(), leader, group.oracles.ghost().hardState(leader).term(), members, settled);
        }
    }

    /** The replica has just halted or stepped down, or its host has crashed, been paused or been cut off. */
    void onLost(int node) {
        if (last == null || last.leader() != node) {
            return;
        }
        Service before = last;
        last = null;
        if (world.disturbances().healthyUntilNowNanos(node) < world.now() - before.nanos() + world.timeoutNanos()) {
            // An earlier fault may have delayed its last frames, or the followers' answers.
            return;
        }
        long disturbances = world.disturbances().count(node);
        long boundNanos = TimeBound.REACTION.nanos(world.scenario())
                + 2 * cluster.spec.limits().heartbeatNanos();
        world.after(boundNanos, () -> {
            boolean mayHaveReturned = disturbances != world.disturbances().count(node);
            if (!mayHaveReturned && !group.isDeleted() && !hasTermAfter(before.term()) && canElect(before)) {
                group.report(
                        FAILOVER,
                        "NO_CANDIDATE",
                        "no replica has won a pre-vote ",
                        boundNanos / 1_000_000,
                        " ms after the loss of the leader ",
                        Sentence.node(node));
            }
        });
    }

    private boolean hasTermAfter(long term) {
        return cluster.hosts.stream()
                .anyMatch(it -> group.hasOpened(it.id)
                        && group.oracles.ghost().hardState(it.id).term() > term);
    }

    /** Whether the followers that have had no fault and no change of members since then are a quorum. */
    private boolean canElect(Service before) {
        return before.configuration()
                .isQuorum(voter -> voter.nodeId() != before.leader()
                        && before.settled().contains(voter)
                        && group.isSound(voter)
                        && world.disturbances().healthyNanos((int) voter.nodeId()) > world.now() - before.nanos()
                        && group.service
                                .model
                                .monitor()
                                .configuration((int) voter.nodeId())
                                .equals(before.configuration()));
    }
}
