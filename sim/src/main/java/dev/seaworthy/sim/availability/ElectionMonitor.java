package dev.seaworthy.sim.availability;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.oracle.ghost.Check;
import dev.seaworthy.sim.oracle.ghost.GhostState;
import dev.seaworthy.sim.oracle.ghost.Obligation;
import dev.seaworthy.sim.oracle.ghost.TimeBound;
import dev.seaworthy.sim.scenario.FailureSignature;
import dev.seaworthy.sim.scenario.FaultKind;
import dev.seaworthy.sim.world.Disturbances;
import dev.seaworthy.sim.world.World;
import java.util.BitSet;

/** Notices when a healthy majority has no working leader, or one that alone is slow. */
final class ElectionMonitor {
    private static final FailureSignature SLOW_LEADER = new FailureSignature(Obligation.AVAILABILITY, "SLOW_LEADER");

    private final World world;
    private final ServiceModel service;
    private final ServiceMonitor seen;
    private final ReplicaSet replicas;

    /** The healthy nodes at the last check. */
    private final BitSet healthy = new BitSet();

    /** How many faults and actions may have ended a term. */
    private long disturbances;

    /** The leader's last index at the last check. */
    private long lastIndex;

    /** The last of those entries that its window for replication then let it send. */
    private long sentIndex;

    /** For how much longer a slow leader has lagged behind a quorum than it has kept up. */
    private long laggingNanos;

    ElectionMonitor(World world, ServiceModel service) {
        this.world = world;
        this.service = service;
        seen = service.monitor();
        replicas = service.replicas;
    }

    /** What happens to a broken node, or to a follower that the majority does not need, changes nothing. */
    void onDisturbed(int node) {
        if (node == Disturbances.ALL
                || healthy.get(node)
                        && (node == service.leader()
                                || !service.hasHealthyQuorum(replicas.oracles().committedConfiguration()))) {
            disturbances++;
        }
    }

    void check() {
        for (int node = 1; node <= world.scenario().nodes(); node++) {
            healthy.set(node, service.isHealthy(node));
        }
        int leader = service.leader();
        String excuse = canElect() ? null : "no majority is healthy";
        if (leader != 0 && hasLasted() && works(leader)) {
            world.judges(Check.LEADER_ELECTED, excuse);
        } else {
            service.pending(Obligation.LEADER, disturbances, excuse, 0, "there is no working leader");
        }
        if (leader != 0) {
            checkSlowLeader(leader);
            lastIndex = seen.lastIndex(leader);
            sentIndex = Math.min(
                    lastIndex,
                    replicas.oracles().committedIndex()
                            + world.scenario().limits().inflightMessagesMax());
        }
    }

    /** A leader that alone is slow has as long to be replaced as one whose disk hangs. */
    private void checkSlowLeader(int leader) {
        boolean lags = !healthy.get(leader)
                && world.scenario().progressUnitNanos() == world.timeoutNanos()
                && (lagsForItsDisk(leader) || delaysCalls(leader));
        laggingNanos = Math.max(
                0,
                Math.min(laggingNanos + (lags ? 1 : -1) * world.timeoutNanos() / 2, world.now() - seen.electedNanos()));
        if (laggingNanos > Obligation.LEADER.bound.nanos(world.scenario())) {
            replicas.report(SLOW_LEADER, Sentence.node(leader), " stays leader, although it alone is slow");
        }
    }

    private boolean lagsForItsDisk(int leader) {
        return world.faults().suffers(leader, FaultKind.SLOW_DISK::equals)
                && lastIndex <= replicas.oracles().committedIndex()
                && isUnsynced(leader)
                && othersWork(leader);
    }

    /** Whether its links or its database have held up an entry since the last check, while a quorum is fast. */
    private boolean delaysCalls(int leader) {
        return seen.appliedIndex(leader) < sentIndex
                && world.faults().suffers(leader, ServiceModel.DELAYING::contains)
                && service.hasHealthyQuorum(seen.configuration(leader));
    }

    private boolean isUnsynced(int leader) {
        GhostState ghost = replicas.oracles().ghost();
        return !ghost.holds(leader, lastIndex, ghost.hardState(leader).term());
    }

    private boolean othersWork(int leader) {
        return seen.configuration(leader).members().stream()
                .allMatch(it -> it.nodeId() == leader || service.runs(it) && healthy.get((int) it.nodeId()));
    }

    /** A member uses the newest configuration in its log, whether or not that is committed. */
    boolean canElect() {
        Configuration committed = replicas.oracles().committedConfiguration();
        return service.hasHealthyQuorum(committed)
                && healthy.stream()
                        .filter(service::isMember)
                        .mapToObj(seen::configuration)
                        .allMatch(own ->
                                own.equals(committed) || own.voters().isEmpty() || service.hasHealthyQuorum(own));
    }

    /** Leaders that follow each other too quickly never have to serve. */
    private boolean hasLasted() {
        return world.now() - seen.electedNanos() >= TimeBound.REACTION.nanos(world.scenario())
                || world.network().hasStalled(seen.electedNanos() - world.timeoutNanos());
    }

    /**
     * A leader whose disk hangs may stay if another member is broken too, as long as it applies what the others commit.
     * An older release may be unable to hand over.
     */
    private boolean works(int leader) {
        boolean lags = seen.appliedIndex(leader) < lastIndex;
        boolean hangs = world.faults().suffers(leader, FaultKind.STALL_DISK::equals)
                        && isUnsynced(leader)
                        && (lags || othersWork(leader))
                || lags
                        && replicas.hasDatabase(leader)
                        && world.faults().suffers(leader, FaultKind.STALL_DATABASE::equals);
        return !seen.isTransferring()
                && !replicas.isPaused(leader)
                && !world.faults().isCutOff(leader)
                && !hangs
                && !replicas.suffersFromFullDisk(leader);
    }
}
