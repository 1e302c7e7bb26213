package dev.seaworthy.sim.availability;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.health.ProcessHealth;
import dev.seaworthy.sim.event.OperatorEvent;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.oracle.HealthOracle;
import dev.seaworthy.sim.oracle.ghost.Check;
import dev.seaworthy.sim.scenario.FailureSignature;
import dev.seaworthy.sim.scenario.FaultKind;
import dev.seaworthy.sim.world.World;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * An operator who restarts or upgrades one process after the other, each as soon as all are ready, until the heal. The
 * operator sees only probes. The oracle checks that each group can commit at once without the process that stops.
 */
public final class RollingRestart {
    private static final FailureSignature QUORUM_LOST = new FailureSignature("Operator", "RESTART_COSTS_QUORUM");

    private static final int DOWN_UNITS_MAX = 3;

    /** What a group had committed when the last process was stopped. */
    private record Committed(ServiceModel group, long configurationIndex, long index) {}

    private final World world;
    private final Processes processes;
    private final DrawSequence draws;

    private List<Committed> committed = List.of();

    /** The process that was restarted last; 0 before the first. */
    private int restarted;

    /** Whether nothing else has failed since then. */
    private boolean undisturbed;

    private RollingRestart(World world, Processes processes, DrawSequence draws) {
        this.world = world;
        this.processes = processes;
        this.draws = draws;
        world.disturbances()
                .onBegin(node -> undisturbed &= node == restarted
                        && !world.faults().suffers(node, kind -> kind.disturbs() && kind != FaultKind.UPGRADE));
    }

    /** Begins one, whose pauses these draws decide. */
    public static void begin(World world, Processes processes, DrawSequence draws) {
        new RollingRestart(world, processes, draws).poll();
    }

    private void poll() {
        TreeSet<Integer> unconfirmed = new TreeSet<>();
        processes
                .groups()
                .get(0)
                .replicas
                .oracles()
                .committedConfiguration()
                .members()
                .forEach(member -> unconfirmed.add((int) member.nodeId()));
        Integer next = unconfirmed.higher(restarted);
        if (next == null || world.now() >= world.scenario().healNanos()) {
            return;
        }
        long disturbances = world.disturbances().count();
        long probedNanos = world.now();
        List<Integer> probed = List.copyOf(unconfirmed);
        if (unconfirmed.stream().allMatch(this::isReady)) {
            for (int node : probed) {
                processes.confirmReadiness(node, () -> unconfirmed.remove(node));
            }
        }
        long unitNanos = world.scenario().progressUnitNanos();
        world.after(draws.logUniform(1 + unitNanos / 100, unitNanos), () -> {
            if (unconfirmed.isEmpty()
                    && !world.faults().isActive(FaultKind.LULL)
                    && world.now() < world.scenario().healNanos()) {
                // A fault that began before the probes may stop its process only now.
                restart(
                        next,
                        probedNanos,
                        disturbances == world.disturbances().count()
                                && probed.stream().allMatch(it -> processes.health(it) != null));
            }
            poll();
        });
    }

    private boolean isReady(int node) {
        ProcessHealth health = node > world.scenario().nodes() ? null : processes.health(node);
        return health != null && HealthOracle.trouble(health).isEmpty();
    }

    private void restart(int node, long probedNanos, boolean areProbesCurrent) {
        world.emit(() -> new OperatorEvent.Asked(node, "to restart, because all are ready"));
        committed.forEach(before ->
                check(before, node, areProbesCurrent && !before.group().hasHadReplicaFaultSince(probedNanos)));
        committed = processes.groups().stream()
                .filter(group -> group.replicas.oracles().committedConfiguration().voters().stream()
                        .allMatch(group::runs))
                .map(group -> new Committed(
                        group,
                        group.replicas.oracles().committedConfigurationIndex(),
                        group.replicas.oracles().committedIndex()))
                .toList();
        restarted = node;
        undisturbed = world.disturbances().calmNanos() > 0;
        processes.restart(
                node, draws.between(1, DOWN_UNITS_MAX * world.scenario().progressUnitNanos()));
    }

    private void check(Committed before, int stopping, boolean areProbesCurrent) {
        ReplicaSet replicas = before.group().replicas;
        Configuration members = replicas.oracles().committedConfiguration();
        Predicate<Member> stays = member -> member.nodeId() != stopping;
        String excuse = null;
        if (!areProbesCurrent) {
            excuse = "a fault has followed the probes";
        } else if (before.configurationIndex() != replicas.oracles().committedConfigurationIndex()
                || !processes.groups().contains(before.group())) {
            excuse = "the members have changed";
        } else if (!members.isQuorum(stays)) {
            excuse = "the group has too few voters";
        }
        if (world.judges(Check.RESTART_KEEPS_QUORUM, excuse)
                && !members.isQuorum(stays.and(member -> canCommit(before, member)))) {
            replicas.report(
                    QUORUM_LOST, "all are ready, but no quorum has caught up without ", Sentence.node(stopping));
        }
    }

    private boolean canCommit(Committed before, Member member) {
        int node = (int) member.nodeId();
        ReplicaSet replicas = before.group().replicas;
        return before.group().runs(member)
                && !replicas.isRecovering(node)
                && (node != restarted
                        || !undisturbed
                        || replicas.replica(node).core().commitIndex() >= before.index());
    }
}
