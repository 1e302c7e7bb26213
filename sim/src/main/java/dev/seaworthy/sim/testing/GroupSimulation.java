package dev.seaworthy.sim.testing;

import dev.seaworthy.checker.Model;
import dev.seaworthy.checker.OutsideTheWorld;
import dev.seaworthy.engine.core.Probes;
import dev.seaworthy.engine.core.probe.ReplicaProbe;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.sim.application.ApplicationCode;
import dev.seaworthy.sim.group.GroupWorkload;
import dev.seaworthy.sim.scenario.GroupScenarioGenerator;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.scenario.ShardScenarios;
import dev.seaworthy.sim.shrink.Shrinker;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Runs a state machine in many groups on three to five simulated hosts, with the same host and shared storage as a
 * {@code RaftHost}. Groups are created, moved and deleted while hosts, disks and links fail.
 *
 * <pre>{@code
 * SimulationResult result = GroupSimulation.of(CounterMachine::new)
 *         .workload(turn -> turn.chance(50) ? CounterCalls.add(turn.below(9)) : CounterCalls.read())
 *         .model(Models.counter())
 *         .run();
 * }</pre>
 *
 * <p>Every group has its own instances, clients and history, which the model judges separately. The other checks are
 * those of a {@link Simulation}. The scenario of a {@link Failure} is shrunk already.
 *
 * <p>Immutable, and thread safe under the conditions of a {@link Simulation}.
 */
@OutsideTheWorld
public final class GroupSimulation implements SeededSimulation {
    /** Each replica of a durable state machine takes a real directory. */
    private static final int DURABLE_GROUPS_MAX = 3;

    private final UserSubject subject;
    private final Settings settings;
    private final int groupsMax;

    private GroupSimulation(UserSubject subject, Settings settings, int groupsMax) {
        this.subject = subject;
        this.settings = settings;
        this.groupsMax = groupsMax;
    }

    /** Like {@link Simulation#of}; {@code machines} is called for every replica that is opened. */
    public static GroupSimulation of(Supplier<? extends StateMachine> machines) {
        Objects.requireNonNull(machines, "machines");
        return withProbes(ReplicaProbe.class, probes -> machines.get());
    }

    /** Like {@link Simulation#withProbes}. */
    public static GroupSimulation withProbes(
            Class<? extends Enum<?>> probes, Function<Probes, ? extends StateMachine> machines) {
        UserMachine machine = UserMachine.inMemory(
                Objects.requireNonNull(machines, "machines"), Objects.requireNonNull(probes, "probes"));
        return new GroupSimulation(new UserSubject(machine), Settings.DEFAULT, GroupScenarioGenerator.GROUPS_MAX);
    }

    /** Like {@link Simulation#ofDurable}. */
    public static GroupSimulation ofDurable(DurableStateMachine.Factory factory, StateDump dump) {
        return new GroupSimulation(
                new UserSubject(UserMachine.durable(factory, dump)), Settings.DEFAULT, DURABLE_GROUPS_MAX);
    }

    /** Sets the calls that the clients of every group make. Required. */
    public GroupSimulation workload(Workload workload) {
        return with(Objects.requireNonNull(workload, "workload"), subject.closing(), subject.model());
    }

    /** Sets the calls that one client makes to every group after everything is healed. */
    public GroupSimulation closing(Call... calls) {
        return with(subject.workload(), List.of(calls), subject.model());
    }

    /** Sets the model that judges the answers of each group. */
    public GroupSimulation model(Model<?> model) {
        return with(subject.workload(), subject.closing(), Objects.requireNonNull(model, "model"));
    }

    /** Like {@link Simulation#timers}, in every group. */
    public GroupSimulation timers(Function<String, Call> timers) {
        Objects.requireNonNull(timers, "timers");
        UserSubject other =
                new UserSubject(subject.machine(), timers, subject.workload(), subject.closing(), subject.model());
        return new GroupSimulation(other, settings, groupsMax);
    }

    /** Like {@link Simulation#upgradingFrom(Supplier)}: the hosts are restarted with the new code, one by one. */
    public GroupSimulation upgradingFrom(Supplier<? extends StateMachine> previous) {
        return new GroupSimulation(subject.with(subject.machine().upgradingFrom(previous)), settings, groupsMax);
    }

    /** Like {@link Simulation#upgradingFrom(DurableStateMachine.Factory)}. */
    public GroupSimulation upgradingFrom(DurableStateMachine.Factory previous) {
        return new GroupSimulation(subject.with(subject.machine().upgradingFrom(previous)), settings, groupsMax);
    }

    private GroupSimulation with(Workload workload, List<Call> closing, Model<?> model) {
        UserSubject other = new UserSubject(subject.machine(), subject.timers(), workload, closing, model);
        return new GroupSimulation(other, settings, groupsMax);
    }

    /**
     * Sets the most groups that a run begins with: by default 36, or 3 for a durable state machine.
     *
     * @throws IllegalArgumentException if it is less than 1
     */
    public GroupSimulation groupsAtMost(int groups) {
        if (groups < 1) {
            throw new IllegalArgumentException("a simulation needs at least one group, not " + groups);
        }
        return new GroupSimulation(subject, settings, groups);
    }

    /** Sets the range of seeds, both inclusive; 1 to 100 by default. */
    @Override
    public GroupSimulation seeds(long from, long to) {
        return new GroupSimulation(subject, settings.withSeeds(from, to), groupsMax);
    }

    /** Sets the number of threads. The result does not depend on it. */
    public GroupSimulation jobs(int jobs) {
        return new GroupSimulation(subject, settings.withJobs(jobs), groupsMax);
    }

    /** Runs all seeds and blocks until they are done. Throws as {@link Simulation#run} does. */
    @Override
    public SimulationResult run() {
        return runner().run();
    }

    /** The scenario of a seed in this simulation. */
    @Override
    public Scenario scenario(long seed) {
        ApplicationCode code = subject.application();
        if (subject.workload() instanceof GroupWorkload.Source) {
            return ShardScenarios.forUser(seed, groupsMax, code.upgrades());
        }
        return GroupScenarioGenerator.forUser(
                seed, groupsMax, code instanceof ApplicationCode.Durable, code != null && code.upgrades());
    }

    /** Like {@link Simulation#replay}, for the scenario of a {@link Failure}. */
    @Override
    public Optional<Failure> replay(Scenario scenario) {
        return runner().replay(scenario);
    }

    /** Like {@link Simulation#shrink(Failure)}. It tries many more candidates than {@link #run} does. */
    public Failure shrink(Failure failure) {
        return shrink(failure, Shrinker.TRIES_MAX);
    }

    /** Like {@link Simulation#shrink(Failure, long)}. */
    @Override
    public Failure shrink(Failure failure, long triesMax) {
        return runner().shrink(failure, triesMax);
    }

    /** Like {@link Simulation#report}. The page shows the group in which the property was violated. */
    @Override
    public String report(Failure failure, String command) {
        return runner().report(failure, command);
    }

    /**
     * Sets what receives the findings that do not fail a test, such as a truncated command that makes {@code apply}
     * throw. By default they go to the {@link System.Logger}. A listener that throws makes {@link #run} throw.
     */
    public GroupSimulation onWarning(Consumer<String> listener) {
        return new GroupSimulation(subject, settings.withWarnings(listener), groupsMax);
    }

    /**
     * Omits what follows clean seeds: the sample of calls in other JVMs, the empty and truncated commands, and the
     * extreme arguments of a typed service.
     */
    public GroupSimulation withoutScratchChecks() {
        return new GroupSimulation(subject, settings.withoutScratchChecks(), groupsMax);
    }

    SimulationRunner runner() {
        return new SimulationRunner(this, subject, settings);
    }
}
