package dev.seaworthy.sim.group;

import dev.seaworthy.checker.History;
import dev.seaworthy.checker.Operation;
import dev.seaworthy.sim.Run;
import dev.seaworthy.sim.RunResult;
import dev.seaworthy.sim.RunSink;
import dev.seaworthy.sim.StepSink;
import dev.seaworthy.sim.client.Subject;
import dev.seaworthy.sim.event.FaultEvent;
import dev.seaworthy.sim.group.ConvergenceOracle.Defect;
import dev.seaworthy.sim.oracle.LivenessOracle;
import dev.seaworthy.sim.scenario.Scenario;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * One run of a scenario. After its steps, the cluster must come to rest without any request. Then a client calls every
 * group, the cluster must come to rest again, and the histories are checked. Not thread safe.
 */
public final class GroupRun implements Run {
    /** A transfer that has failed keeps the leader of its group for 30 of these. */
    private static final int CONVERGENCE_TIMEOUTS_MAX = 120;

    private static final int INSPECTIONS_PER_TIMEOUT = 4;
    private static final int FINAL_CALLS = 2;
    private static final int SHARED_CLIENT_PERCENT = 30;
    private static final long EVENTS_MAX = 3_000_000;

    private final GroupWorld world;
    private final GroupOperator operator;
    private final StepRunner steps;
    private final ConvergenceOracle convergence;
    private final TreeSet<Long> unanswered = new TreeSet<>();
    private final StepSink sink;
    private boolean repaired;

    /**
     * Prepares a run in which every group runs the subject's state machine.
     *
     * @param trace receives the events; null for none
     * @param sink receives every step; null for none
     */
    public GroupRun(Scenario scenario, Subject subject, RunSink trace, StepSink sink) {
        this.sink = sink;
        world = new GroupWorld(scenario, subject, trace);
        operator = new GroupOperator(world);
        steps = new StepRunner(world, operator);
        convergence = new ConvergenceOracle(world);
    }

    /** Runs the scenario to its end, or to its first violation. Exceptions of the code under test pass through. */
    @Override
    public RunResult run() {
        try {
            world.hosts.subList(0, world.scenario.voters()).forEach(SimHost::commission);
            schedule();
            inspect();
            runUntil(world.scenario.healNanos());
            if (world.violation() == null) {
                world.emit(GroupWorld.NO_GROUP, FaultEvent.Healed::new);
            }
            awaitRest();
            callEveryGroup();
            awaitRest();
            runUntil(world.now() + world.scenario.hosts().restNanos());
            RemovedHostOracle.check(world, this::runUntil);
            histories().filter(history -> world.violation() == null).forEach(GroupHistory::checkLinearizability);
            RunResult result = result();
            world.emit(GroupWorld.NO_GROUP, result::ended);
            return result;
        } finally {
            close();
        }
    }

    /** The calls to the group that the violation concerns; empty if it concerns none. */
    @Override
    public History history() {
        GroupGhost group = world.groups.get(world.violatedGroupId());
        return group == null || group.isCatalog() ? History.builder().build() : group.history.history();
    }

    GroupWorld world() {
        return world;
    }

    private void schedule() {
        long healNanos = world.scenario.healNanos();
        HostFaults faults = new HostFaults(world);
        world.scenario.faults().stream()
                .filter(fault -> fault.atNanos() < healNanos)
                .forEach(fault -> world.after(fault.atNanos(), () -> faults.inject(fault)));
        world.scenario.hosts().steps().stream()
                .filter(step -> step.atNanos() < healNanos)
                .forEach(step -> world.after(step.atNanos(), () -> steps.run(step)));
    }

    private void inspect() {
        repaired = operator.inspect();
        world.after(world.timeoutNanos / INSPECTIONS_PER_TIMEOUT, this::inspect);
    }

    private void runUntil(long nanos) {
        while (world.now() < nanos && world.violation() == null) {
            world.step();
            if (sink != null) {
                sink.onStep(world.events(), world.now(), "task", 0, 0, world.hash.hex());
            }
            if (world.events() > EVENTS_MAX) {
                world.report(LivenessOracle.LIVENESS, "ENDLESS", "the run has not ended after ", EVENTS_MAX, " events");
            }
        }
    }

    private void awaitRest() {
        long deadlineNanos = world.now() + CONVERGENCE_TIMEOUTS_MAX * world.timeoutNanos;
        while (world.violation() == null) {
            runUntil(world.now() + world.timeoutNanos / INSPECTIONS_PER_TIMEOUT);
            Optional<Defect> defect = firstDefect();
            if (defect.isEmpty()) {
                return;
            }
            if (world.now() >= deadlineNanos + snapshotNanos()) {
                defect.get()
                        .sink()
                        .report(
                                LivenessOracle.LIVENESS,
                                defect.get().code(),
                                defect.get().story(),
                                ", ",
                                CONVERGENCE_TIMEOUTS_MAX,
                                " election timeouts after the last fault");
            }
        }
    }

    /** How long the rate limit needs for one snapshot to each member that is sent any. Repetitions get no time. */
    private long snapshotNanos() {
        long bytes = world.groups.values().stream()
                .flatMap(group -> group.snapshotBytes.values().stream())
                .mapToLong(Long::longValue)
                .sum();
        return bytes * 1_000_000_000L / world.spec.options().snapshotBytesPerSecond();
    }

    private Optional<Defect> firstDefect() {
        if (world.disturbances.calmNanos() == 0
                || steps.hasClients()
                || unanswered.isEmpty() && !world.clients.isIdle()) {
            return Optional.of(new Defect(world, "STILL_DISTURBED", "a host or a client has not come to rest"));
        }
        unanswered.removeIf(groupId -> world.groups.get(groupId).isDeleted());
        if (!unanswered.isEmpty()) {
            return Optional.of(
                    new Defect(world.groups.get(unanswered.first()), "NOT_SERVING", "a client gets no answer"));
        }
        return convergence
                .firstDefect()
                .or(() -> repaired
                        ? Optional.empty()
                        : Optional.of(
                                new Defect(world, "NOT_REPAIRED", "the operator cannot replace a host or a replica")));
    }

    private void callEveryGroup() {
        for (GroupGhost group : world.groups.values()) {
            if (group.placement() != null && world.violation() == null) {
                unanswered.add(group.id);
                new GroupCaller(world, group, SHARED_CLIENT_PERCENT)
                        .finish(FINAL_CALLS, () -> unanswered.remove(group.id));
            }
        }
    }

    private Stream<GroupHistory> histories() {
        return world.groups.values().stream()
                .filter(group -> !group.isCatalog())
                .map(group -> group.history);
    }

    private RunResult result() {
        List<Operation> operations =
                histories().flatMap(it -> it.history().operations().stream()).toList();
        return new RunResult(
                world.scenario.seed(),
                world.hash.hex(),
                world.events(),
                world.now(),
                world.groups.values().stream()
                        .mapToLong(group -> group.oracles.elections())
                        .sum(),
                world.groups.values().stream()
                        .mapToLong(group -> group.oracles.committedIndex())
                        .sum(),
                operations.size(),
                operations.stream().filter(Operation::isInfo).count(),
                world.faults,
                Optional.ofNullable(world.violation()),
                world.probes.hits());
    }

    private void close() {
        world.hosts.forEach(host -> host.applications.close());
        world.groups.values().stream()
                .map(group -> group.durable)
                .filter(Objects::nonNull)
                .forEach(DurableGroup::close);
    }
}
