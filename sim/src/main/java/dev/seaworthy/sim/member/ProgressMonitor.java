package dev.seaworthy.sim.member;

import dev.seaworthy.sim.oracle.ServiceBounds;
import dev.seaworthy.sim.oracle.conformance.CalmOracle;
import dev.seaworthy.sim.oracle.ghost.Check;
import dev.seaworthy.sim.scenario.FailureSignature;
import dev.seaworthy.sim.scenario.FaultKind;
import dev.seaworthy.sim.scenario.TriggerEvent;
import dev.seaworthy.sim.world.Disturbances;
import dev.seaworthy.sim.world.World;
import java.util.ArrayList;
import java.util.List;

/** Checks that a healthy majority elects a working leader, and shows it to the {@link CalmOracle} then. */
final class ProgressMonitor {
    private static final FailureSignature NO_LEADER =
            new FailureSignature(ServiceBounds.AVAILABILITY, "NO_WORKING_LEADER");

    private final World world;
    private final MemberCluster cluster;
    private final CalmOracle oracle;

    /** The healthy machines at the last check. */
    private List<SimNode> healthy = List.of();

    /** When there was last a working leader, or an excuse for having none. */
    private long ledNanos;

    private long lastElectionNanos;

    /** The leader's last index at the last check. */
    private long lastIndex;

    ProgressMonitor(MemberCluster cluster) {
        this.cluster = cluster;
        world = cluster.world();
        oracle = new CalmOracle(world.scenario(), world);
        world.disturbances().onBegin(this::onDisturbed);
    }

    /** What happens to a machine that is broken already changes nothing. */
    private void onDisturbed(int node) {
        if (node == Disturbances.ALL || healthy.contains(cluster.node(node))) {
            oracle.onDisturbed();
            ledNanos = world.now();
        }
    }

    void onEvent(TriggerEvent event) {
        if (event == TriggerEvent.BECAME_LEADER) {
            lastElectionNanos = world.now();
        } else if (event == TriggerEvent.TRANSFER_STARTED || event == TriggerEvent.CONFIGURATION_APPENDED) {
            onChangeRequested();
        }
    }

    /** An operator or a client has asked for what may end a term. */
    void onChangeRequested() {
        ledNanos = world.now();
    }

    /** Leaders that follow each other too quickly never have to serve. */
    private boolean hasLasted() {
        ServiceBounds bounds = cluster.service().bounds();
        return world.now() - lastElectionNanos >= 2 * bounds.settleNanos()
                || world.network().hasStalled(lastElectionNanos - world.timeoutNanos());
    }

    /** A leader that was elected at this time steps down because of its disk. */
    void steppedDownForItsDisk(int node, long electedNanos) {
        if (world.disturbances().calmNanos() > world.now() - electedNanos && cluster.judgesCauses()) {
            oracle.steppedDownForItsDisk(node);
        }
    }

    /** A read has timed out that arrived at this time, when the log was committed up to this index. */
    void readTimedOut(SimNode node, long askedNanos, long committedIndex) {
        int leader = cluster.oracles().leader();
        // The last look was before the heal, and a change of members in between may have cut the node off.
        if (leader != 0
                && healthy.contains(node)
                && world.now() < world.scenario().healNanos()
                && cluster.node(leader).configuration().contains(node.member())
                && cluster.node(leader).configurationIndex() < committedIndex
                && node.appliedIndex() >= committedIndex) {
            oracle.readTimedOut(node.id(), cluster.node(leader).core().term(), askedNanos);
        }
    }

    /** Checks the cluster now, and twice per election timeout. */
    void checkUntilHeal() {
        check();
        if (world.now() + world.timeoutNanos() / 2 < world.scenario().healNanos()) {
            world.checkAfter(world.timeoutNanos() / 2, this::checkUntilHeal);
        }
    }

    private void check() {
        int id = cluster.oracles().leader();
        List<SimNode> before = healthy;
        healthy = cluster.nodes().stream().filter(cluster.service()::isHealthy).toList();
        checkElection(id);
        lastIndex = id == 0 ? lastIndex : cluster.node(id).core().lastEntry().index();
        if (!healthy.equals(before)) {
            oracle.onDisturbed();
        }
        if (!cluster.judgesCauses() || !world.judges(Check.REPLICATION_PROGRESSES, progressExcuse(id))) {
            oracle.onDisturbed();
            return;
        }
        SimNode leader = cluster.node(id);
        List<CalmOracle.NodeProgress> followers = new ArrayList<>();
        for (SimNode node : healthy) {
            if (node.id() != id && leader.configuration().contains(node.member())) {
                followers.add(progressOf(node));
            }
        }
        oracle.check(world.now(), leader.core().term(), progressOf(leader), followers);
    }

    private String progressExcuse(int leader) {
        if (leader == 0 || !healthy.contains(cluster.node(leader))) {
            return "no healthy member leads";
        }
        return healthy.size() == cluster.nodes().size()
                        || cluster.service()
                                .hasHealthyQuorum(cluster.node(leader).configuration())
                ? null
                : "no majority is healthy";
    }

    private void checkElection(int leader) {
        // A member uses the newest configuration in its log, whether or not that is committed.
        boolean canElect = cluster.service().hasHealthyQuorum(cluster.oracles().committedConfiguration())
                && healthy.stream()
                        .filter(node -> cluster.oracles().isMember(node.id())
                                && !node.configuration().voters().isEmpty())
                        .allMatch(node -> cluster.service().hasHealthyQuorum(node.configuration()));
        if (!world.judges(Check.LEADER_ELECTED, canElect ? null : "no majority is healthy")
                || leader != 0 && hasLasted() && canLead(cluster.node(leader))) {
            ledNanos = world.now();
        } else if (world.now() - ledNanos > cluster.service().bounds().electionNanos()
                && cluster.judgesCause(NO_LEADER)) {
            world.report(
                    NO_LEADER.property(),
                    NO_LEADER.culprit(),
                    "a majority is healthy, but has had no working leader for ",
                    (world.now() - ledNanos) / 1_000_000,
                    " ms");
        }
    }

    /**
     * A leader whose disk hangs works as long as the others commit its entries. An older release may be unable to hand
     * over.
     */
    private boolean canLead(SimNode node) {
        boolean diskFails = node.storage().usableBytes() < Long.MAX_VALUE
                || node.storage().unsynced() > 0
                        && node.core().commitIndex() < lastIndex
                        && world.faults().suffers(node.id(), FaultKind.STALL_DISK::equals);
        return !node.process().isPaused() && !world.faults().isCutOff(node.id()) && !(diskFails && node.isNewest());
    }

    private CalmOracle.NodeProgress progressOf(SimNode node) {
        return new CalmOracle.NodeProgress(
                node.id(),
                node.appliedIndex(),
                node.core().lastEntry(),
                node.monitor().chunks(),
                node.isRecovering(),
                world.outcomes().owesSince(node.id()));
    }
}
