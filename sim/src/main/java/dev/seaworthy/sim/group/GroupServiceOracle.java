package dev.seaworthy.sim.group;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.Status;
import dev.seaworthy.server.group.GroupReply;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.oracle.ServiceBounds;
import dev.seaworthy.sim.oracle.ghost.Check;
import dev.seaworthy.sim.scenario.FaultKind;
import dev.seaworthy.sim.world.World;
import java.util.function.Predicate;

/**
 * Checks that the healthy majority of a group elects a leader and serves, whatever happens to the other hosts and
 * groups.
 */
final class GroupServiceOracle {
    private final World world;
    private final GroupGhost group;
    private final ServiceBounds bounds;

    /** When there was last a working leader, or an excuse for having none. */
    private long ledNanos;

    /** How many elections there had been at the last check. */
    private long elections;

    /** The leader that a command has reached while its disk was full; 0 for none. */
    private int calledWhileFull;

    GroupServiceOracle(World world, GroupGhost group) {
        this.world = world;
        this.group = group;
        bounds = ServiceBounds.of(world.scenario());
        ledNanos = world.now();
    }

    /** Called once per election timeout. */
    void checkElection() {
        int leader = group.oracles.leader();
        boolean hasLasted = elections == group.oracles.elections();
        elections = group.oracles.elections();
        calledWhileFull = isFull(leader) && hasLasted ? calledWhileFull : 0;
        boolean canElect = hasHealthyQuorum(group.oracles.committedConfiguration())
                && group.oracles.committedConfiguration().members().stream()
                        .map(group::running)
                        .allMatch(it -> it == null
                                || it.core() == null
                                || hasHealthyQuorum(it.core().configuration()));
        if (!world.judges(Check.LEADER_ELECTED, canElect ? null : "no majority is healthy")
                || leader != 0 && hasLasted && canLead(leader)) {
            ledNanos = world.now();
        } else if (world.now() - ledNanos > bounds.electionNanos()) {
            group.report(
                    ServiceBounds.AVAILABILITY,
                    "NO_WORKING_LEADER",
                    "a majority is healthy, but has had no working leader for ",
                    (world.now() - ledNanos) / 1_000_000,
                    " ms");
        }
    }

    private boolean canLead(int node) {
        ReplicaMonitor replica = group.running(group.member(node));
        Status status = replica == null ? null : replica.core().status();
        // A quiet group learns of a full disk with its next request.
        return status != null
                && !world.faults().isCutOff(node)
                && !world.faults()
                        .suffers(
                                node,
                                kind -> kind.stopsProcess()
                                        || kind == FaultKind.FULL_DISK && node == calledWhileFull
                                        || kind == FaultKind.STALL_DISK && status.durableIndex() < status.lastIndex());
    }

    private boolean isFull(int node) {
        return world.faults().suffers(node, FaultKind.FULL_DISK::equals);
    }

    /** A host has passed a command to its replica. */
    void onProposed(int node) {
        calledWhileFull = node == group.oracles.leader() && isFull(node) ? node : calledWhileFull;
    }

    boolean hasHealthyQuorum(Configuration configuration) {
        return configuration.isQuorum(member -> group.isHealthy(member, world.timeoutNanos()));
    }

    /** @param reply null if there is none within the bound */
    void onCallEnded(int node, long arrivedNanos, GroupReply<?> reply) {
        boolean redirected = reply instanceof GroupReply.Failed<?> failed
                && failed.failure() == GroupReply.Failure.NOT_LEADER
                && failed.nextNodeId() == group.oracles.leader()
                && failed.nextNodeId() != node;
        if (world.judges(Check.CALL_SUCCEEDS, excuse(node, world.now() - arrivedNanos + bounds.settleNanos()))
                && !redirected
                && !(reply instanceof GroupReply.Done)) {
            group.report(
                    ServiceBounds.AVAILABILITY,
                    "NOT_SERVED",
                    "a majority is healthy, but ",
                    Sentence.node(node),
                    reply instanceof GroupReply.Failed<?> failed
                            ? " fails a call: " + failed.message()
                            : " does not answer a call");
        }
    }

    private String excuse(int node, long forNanos) {
        int leader = group.oracles.leader();
        Configuration members = group.oracles.committedConfiguration();
        if (group.isDeleted() || !group.hasMemberOn(node)) {
            return "the process is no member";
        } else if (!group.isHealthy(group.member(node), 0)) {
            return "the process has a fault";
        } else if (!members.isQuorum(member -> group.isHealthy(member, 0))) {
            return "no majority is healthy";
        } else if (leader != 0 && !group.isHealthy(group.member(leader), 0)) {
            return "the leader has a fault";
        } else if (group.flooders > 0
                || group.running(group.member(node)).process.port.isOutOfBudget()) {
            return "a queue or a budget is exhausted";
        }
        Predicate<Member> isSteady = member -> group.isSteady(member, forNanos);
        return leader != 0
                        && isSteady.test(group.member(leader))
                        && isSteady.test(group.member(node))
                        && members.isQuorum(isSteady)
                        && group.running(group.member(leader))
                                .core()
                                .configuration()
                                .equals(members)
                ? null
                : "the majority is settling";
    }
}
