package dev.seaworthy.sim.service;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.RaftCore;
import dev.seaworthy.engine.host.Replica;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.oracle.ServiceBounds;
import dev.seaworthy.sim.oracle.ghost.Check;
import dev.seaworthy.sim.scenario.FailureSignature;
import dev.seaworthy.sim.scenario.FaultKind;
import dev.seaworthy.sim.scenario.TriggerEvent;
import dev.seaworthy.sim.world.Disturbances;
import dev.seaworthy.sim.world.World;
import java.util.BitSet;

/** Checks that a healthy majority gets a working leader in time. */
public final class ElectionMonitor {
    private static final FailureSignature NO_LEADER =
            new FailureSignature(ServiceBounds.AVAILABILITY, "NO_WORKING_LEADER");

    private static final FailureSignature SLOW_LEADER = new FailureSignature(ServiceBounds.AVAILABILITY, "SLOW_LEADER");
    private static final FailureSignature HEALTHY_LEADER_REPLACED =
            new FailureSignature(ServiceBounds.AVAILABILITY, "HEALTHY_LEADER_REPLACED");

    private final World world;
    private final ServiceModel service;
    private final ReplicaSet replicas;

    /** The healthy nodes at the last check. */
    private final BitSet healthy = new BitSet();

    /** When there was last a working leader, or an excuse for having none. */
    private long ledNanos;

    private long electedNanos;

    /** The leader's last index at the last check. */
    private long lastIndex;

    /** The last of those entries that its window for replication then let it send. */
    private long sentIndex;

    /** At how many more checks a slow leader has lagged behind a quorum than it has kept up. */
    private int laggingChecks;

    public ElectionMonitor(World world, ServiceModel service) {
        this.world = world;
        this.service = service;
        replicas = service.replicas();
        ledNanos = world.now();
        world.disturbances().onBegin(node -> {
            // What happens to a follower that the majority does not need changes nothing.
            if (node == Disturbances.ALL
                    || healthy.get(node)
                            && (node == replicas.oracles().leader()
                                    || !service.hasHealthyQuorum(
                                            replicas.oracles().committedConfiguration()))) {
                ledNanos = world.now();
            }
        });
    }

    /** A transfer or a change of members may end a term, so the time begins again. */
    public void onEvent(TriggerEvent event) {
        if (event == TriggerEvent.BECAME_LEADER) {
            electedNanos = world.now();
            laggingChecks = 0;
        } else if (event == TriggerEvent.TRANSFER_STARTED || event == TriggerEvent.CONFIGURATION_APPENDED) {
            ledNanos = world.now();
        }
    }

    /** A follower is about to end the term, because it finds its leader slow. */
    public void onSlowLeaderReplaced(int follower) {
        int leader = (int) replicas.replica(follower).core().leaderId();
        // A leader may still be applying the entries that it missed before its election.
        long sinceNanos = electedNanos - service.bounds().electionNanos();
        if (world.disturbances().healthyNanos(leader) >= world.now() - Math.max(0, sinceNanos)
                && !world.network().hasStalled(sinceNanos)) {
            replicas.report(
                    HEALTHY_LEADER_REPLACED,
                    Sentence.node(follower),
                    " replaces ",
                    Sentence.node(leader),
                    " for being slow, although that has had no fault");
        }
        service.disturb(Disturbances.ALL);
    }

    /** Called twice per election timeout. */
    public void check() {
        for (int node = 1; node <= world.scenario().nodes(); node++) {
            healthy.set(node, service.isHealthy(node));
        }
        int leader = replicas.oracles().leader();
        Replica leading = leader == 0 ? null : replicas.replica(leader);
        if (!world.judges(Check.LEADER_ELECTED, canElect() ? null : "no majority is healthy")
                || leading != null && hasLasted() && canLead(leader, leading)) {
            ledNanos = world.now();
        } else if (world.now() - ledNanos > service.bounds().electionNanos()) {
            replicas.report(
                    NO_LEADER,
                    "a majority is healthy, but has had no working leader for ",
                    (world.now() - ledNanos) / 1_000_000,
                    " ms");
        }
        if (leading != null) {
            checkSlowLeader(leader, leading);
            lastIndex = leading.core().lastEntry().index();
            sentIndex = Math.min(
                    lastIndex,
                    leading.core().commitIndex() + world.scenario().limits().inflightMessagesMax());
        }
    }

    /** A leader that alone is slow has as long to be replaced as one whose disk hangs. */
    private void checkSlowLeader(int node, Replica leading) {
        boolean lags = (lagsForItsDisk(node, leading.core()) || delaysCalls(node, leading))
                && leading.core().configuration().members().stream()
                        .allMatch(it -> !service.runs(it) || replicas.runsNewestRelease((int) it.nodeId()));
        laggingChecks = Math.max(0, laggingChecks + (lags ? 1 : -1));
        if (laggingChecks * world.timeoutNanos() / 2 > service.bounds().electionNanos()) {
            replicas.report(SLOW_LEADER, Sentence.node(node), " stays leader, although it alone is slow");
        }
    }

    private boolean lagsForItsDisk(int node, RaftCore leading) {
        return leading.durableIndex() < lastIndex
                && lastIndex <= leading.commitIndex()
                && world.faults().suffers(node, FaultKind.SLOW_DISK::equals)
                && othersWork(node, leading);
    }

    /** Whether its links or its database have held up an entry since the last check, while a quorum is fast. */
    private boolean delaysCalls(int node, Replica leading) {
        return leading.appliedIndex() < sentIndex
                && world.faults().suffers(node, ServiceModel.DELAYING::contains)
                && world.scenario().progressUnitNanos() == world.timeoutNanos()
                && service.hasHealthyQuorum(leading.core().configuration());
    }

    private boolean othersWork(int node, RaftCore leading) {
        return leading.configuration().members().stream()
                .allMatch(it -> it.nodeId() == node || service.runs(it) && healthy.get((int) it.nodeId()));
    }

    /** A member uses the newest configuration in its log, whether or not that is committed. */
    private boolean canElect() {
        Configuration committed = replicas.oracles().committedConfiguration();
        return service.hasHealthyQuorum(committed)
                && healthy.stream()
                        .filter(service::isMember)
                        .mapToObj(node -> replicas.replica(node).core().configuration())
                        .allMatch(own ->
                                own.equals(committed) || own.voters().isEmpty() || service.hasHealthyQuorum(own));
    }

    /** Leaders that follow each other too quickly never have to serve. */
    private boolean hasLasted() {
        return world.now() - electedNanos >= 2 * service.bounds().settleNanos()
                || world.network().hasStalled(electedNanos - world.timeoutNanos());
    }

    /**
     * A leader whose disk hangs may stay if another member is broken too, as long as it applies what the others commit.
     * An older release may be unable to hand over.
     */
    private boolean canLead(int node, Replica leading) {
        boolean lags = leading.appliedIndex() < lastIndex;
        boolean hangs = (lags || othersWork(node, leading.core()))
                        && leading.core().durableIndex() < lastIndex
                        && world.faults().suffers(node, FaultKind.STALL_DISK::equals)
                || lags && replicas.hasDatabase(node) && world.faults().suffers(node, FaultKind.STALL_DATABASE::equals);
        return !replicas.isPaused(node)
                && !world.faults().isCutOff(node)
                && !((hangs || replicas.suffersFromFullDisk(node)) && replicas.runsNewestRelease(node));
    }
}
