package dev.seaworthy.sim.testing;

import dev.seaworthy.checker.Model;
import dev.seaworthy.engine.core.Probes;
import dev.seaworthy.engine.core.probe.ReplicaProbe;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.engine.machine.InMemoryStateMachine;
import dev.seaworthy.sim.campaign.Runs;
import dev.seaworthy.sim.client.StoreSubject;
import dev.seaworthy.sim.client.Subject;
import dev.seaworthy.sim.kernel.OutsideTheWorld;
import dev.seaworthy.sim.scenario.ApplicationScenarios;
import dev.seaworthy.sim.scenario.Portfolio;
import dev.seaworthy.sim.scenario.Profile;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.scenario.ScenarioGenerator;
import dev.seaworthy.sim.shrink.Shrinker;
import dev.seaworthy.sim.shrink.UnrepeatableException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Runs a state machine on simulated clusters, with the same replicas, frames and log store as in production, but with a
 * network, disks and clocks that misbehave.
 *
 * <pre>{@code
 * SimulationResult result = Simulation.of(CounterMachine::new)
 *         .workload(turn -> turn.chance(50) ? CounterCalls.add(turn.below(9)) : CounterCalls.read())
 *         .model(Models.counter())
 *         .seeds(1, 1000)
 *         .run();
 * }</pre>
 *
 * <p>Each seed stands for one run with its own cluster, workload and faults. Clients use
 * {@linkplain dev.seaworthy.engine.session.SessionedStateMachine sessions} in odd seeds, through the
 * {@linkplain dev.seaworthy.retry.ClientCore code of the client library}; in even ones, the state machine stands alone,
 * and clients repeat no command that may have been executed. Every second seed with sessions runs it behind the core of
 * a {@code RaftServer}. The model judges the answers. In addition, every run is checked for properties that hold for
 * any state machine: all replicas have the same state at the same index, a snapshot is equivalent to the entries that
 * it replaces, every command is executed once, and after everything is healed every call is answered. A state machine
 * that throws breaks {@code StateMachineAnswers}, and any other exception breaks {@code Crash}; neither ends the
 * simulation.
 *
 * <p>Immutable: every configuration method returns a new simulation. Thread safe, provided that state machines share no
 * state and that the workload and the model are stateless.
 */
@OutsideTheWorld
public final class Simulation implements SeededSimulation {
    /** The maximum number of failures in a result; further violations are only counted. */
    public static final int FAILURES_MAX = 10;

    /** The beginning of the profile name of scenarios that only a program with the same state machine can run. */
    public static final String OWN = ApplicationScenarios.OF_USER;

    private final Subject subject;
    private final Settings settings;

    private Simulation(Subject subject, Settings settings) {
        this.subject = subject;
        this.settings = settings;
    }

    /**
     * Simulates a state machine, for seeds 1 to 100. A {@link #workload} is required. Without a {@link #model},
     * everything but the content of answers is checked. An {@link InMemoryStateMachine} runs with timers, events and
     * versions, and with sessions and that core in all seeds without older releases; this method creates one instance
     * to find that out.
     *
     * @param machines supplies a new state machine, which has applied nothing, for every process that starts; called by
     *     every thread that runs seeds
     */
    public static Simulation of(Supplier<? extends StateMachine> machines) {
        Objects.requireNonNull(machines, "machines");
        return withProbes(ReplicaProbe.class, probes -> machines.get());
    }

    /**
     * Like {@link #of}, for a state machine that marks rare situations. The result's
     * {@link dev.seaworthy.sim.campaign.Totals#probes} say how many seeds have hit each.
     *
     * @param probes the enum whose constants the state machine passes to its {@link Probes}
     * @param machines creates a new state machine that reports to the given {@link Probes}
     */
    public static Simulation withProbes(
            Class<? extends Enum<?>> probes, Function<Probes, ? extends StateMachine> machines) {
        Objects.requireNonNull(probes, "probes");
        Objects.requireNonNull(machines, "machines");
        return new Simulation(new UserSubject(UserMachine.inMemory(machines, probes)), Settings.DEFAULT);
    }

    /**
     * Like {@link #of}, for a state machine on disk. Each node gets a real temporary directory, which is deleted after
     * the run. A kill keeps its files, and a power failure may set them back to the last {@code sync}.
     *
     * @param factory called by every thread that runs seeds; many instances are open at once
     * @param dump the text by which instances are compared
     */
    public static Simulation ofDurable(DurableStateMachine.Factory factory, StateDump dump) {
        return new Simulation(new UserSubject(UserMachine.durable(factory, dump)), Settings.DEFAULT);
    }

    /** Simulates this project's key-value store with its own workload and model, for seeds 1 to 100. */
    public static Simulation ofStore() {
        return new Simulation(new StoreSubject(), Settings.DEFAULT);
    }

    /**
     * Sets the calls that clients make.
     *
     * @throws IllegalStateException if this is a simulation of the key-value store, which has its own workload
     */
    public Simulation workload(Workload workload) {
        Objects.requireNonNull(workload, "workload");
        UserSubject user = user();
        return with(new UserSubject(user.machine(), user.timers(), workload, user.closing(), user.model()));
    }

    /**
     * Sets the calls that each client makes, in this order, after everything is healed and its other calls are done. If
     * every client reads all data at the end, no loss goes unnoticed.
     *
     * @throws IllegalStateException if this is a simulation of the key-value store, which has its own workload
     */
    public Simulation closing(Call... calls) {
        UserSubject user = user();
        return with(new UserSubject(user.machine(), user.timers(), user.workload(), List.of(calls), user.model()));
    }

    /**
     * Sets the model that judges the answers.
     *
     * @throws IllegalStateException if this is a simulation of the key-value store, which has its own model
     */
    public Simulation model(Model<?> model) {
        Objects.requireNonNull(model, "model");
        UserSubject user = user();
        return with(new UserSubject(user.machine(), user.timers(), user.workload(), user.closing(), model));
    }

    /**
     * Lets the model learn of timers: each one that fires becomes an operation, at its place in the log.
     *
     * @param timers returns a {@link Call#timer} for a timer's id, or null if the model ignores that timer
     * @throws IllegalStateException if this is a simulation of the key-value store
     */
    public Simulation timers(Function<String, Call> timers) {
        Objects.requireNonNull(timers, "timers");
        UserSubject user = user();
        return with(new UserSubject(user.machine(), timers, user.workload(), user.closing(), user.model()));
    }

    /**
     * Makes every run a rolling upgrade: all nodes begin with this code, and are restarted with the simulation's own.
     *
     * @throws IllegalStateException unless this is a simulation of an {@link InMemoryStateMachine}
     */
    public Simulation upgradingFrom(Supplier<? extends StateMachine> previous) {
        return with(user().with(user().machine().upgradingFrom(previous)));
    }

    /**
     * The same for a durable state machine. The dump must accept instances of both versions.
     *
     * @throws IllegalStateException unless this simulation was created by {@link #ofDurable}
     */
    public Simulation upgradingFrom(DurableStateMachine.Factory previous) {
        return with(user().with(user().machine().upgradingFrom(previous)));
    }

    /** Sets the range of seeds, both inclusive. */
    @Override
    public Simulation seeds(long from, long to) {
        return with(settings.withSeeds(from, to));
    }

    /** Sets the number of machines, from 1 to 9. By default, most clusters have 3 or 5 voters and some spares. */
    public Simulation nodes(int nodes) {
        Portfolio portfolio = settings.portfolio();
        return with(settings.withPortfolio(
                new Portfolio(nodes, portfolio.profile(), portfolio.hazards(), portfolio.recipe())));
    }

    /**
     * Sets the portfolio: the number of machines, the profile and the hazards of the scenarios.
     *
     * @throws IllegalArgumentException for {@link Profile#GROUPS}, which needs a {@link GroupSimulation}
     */
    public Simulation portfolio(Portfolio portfolio) {
        if (portfolio != null && portfolio.profile() == Profile.GROUPS) {
            throw new IllegalArgumentException("for many groups, use GroupSimulation");
        }
        return with(settings.withPortfolio(Objects.requireNonNull(portfolio, "portfolio")));
    }

    /**
     * Sets the number of clients and of calls that each makes before the heal. By default, 2 to 4 clients make 110 to
     * 240 calls each.
     */
    public Simulation clients(int clients, int callsPerClient) {
        return with(settings.withClients(clients, callsPerClient));
    }

    /**
     * Limits the virtual time after which everything is healed. Faults and actions drawn for later times are dropped.
     * By default, the heal comes after 20 to 44 election timeouts.
     *
     * @throws ArithmeticException if the duration in nanoseconds overflows a long
     */
    public Simulation atMost(Duration storm) {
        return with(settings.withStorm(storm.toNanos()));
    }

    /** Sets the number of threads. The result does not depend on it. */
    public Simulation jobs(int jobs) {
        return with(settings.withJobs(jobs));
    }

    /**
     * Sets what receives the findings that do not fail a test, such as a truncated command that makes {@code apply}
     * throw. By default they go to the {@link System.Logger}. A listener that throws makes {@link #run} throw.
     */
    public Simulation onWarning(Consumer<String> listener) {
        return with(settings.withWarnings(listener));
    }

    /** The first seed to run. */
    public long fromSeed() {
        return settings.fromSeed();
    }

    /** The last seed to run. */
    public long toSeed() {
        return settings.toSeed();
    }

    /**
     * Runs all seeds and blocks until they are done, or until a call of the state machine has not returned for 45
     * seconds. If they are clean, repeats a sample of calls in a second JVM, and tries truncated commands.
     *
     * @throws UnrepeatableException if a seed fails and then does not
     * @throws IllegalStateException if there is no workload, or if the calling thread is interrupted, in which case its
     *     interrupt status remains set
     */
    @Override
    public SimulationResult run() {
        return runner().run();
    }

    /** The scenario of a seed in this simulation. */
    @Override
    public Scenario scenario(long seed) {
        if (subject instanceof UserSubject user) {
            return user.machine().scenario(seed, settings);
        }
        Scenario drawn = ScenarioGenerator.generate(seed, settings.portfolio());
        return settings.tailor(drawn, drawn.profile(), true, true);
    }

    /**
     * Runs a scenario, such as a saved one. Empty if every property holds.
     *
     * @throws IllegalStateException if there is no workload
     */
    @Override
    public Optional<Failure> replay(Scenario scenario) {
        return runner().replay(scenario);
    }

    /**
     * Gives direct access to the runs of this simulation's scenarios.
     *
     * @throws IllegalStateException if there is no workload
     */
    public Runs runs() {
        return runner().runs();
    }

    /**
     * Renders a failure as one self-contained HTML page with the verdict, the story, a space-time diagram, the logs,
     * the clients' history and, for each fault, how the run changes without it. Runs the scenario once, and once more
     * without each of its faults, so it is cheaper for a shrunk failure.
     *
     * @param command the command line that runs the scenario again, as shown on the page
     */
    @Override
    public String report(Failure failure, String command) {
        return runner().report(failure, command);
    }

    /**
     * Shrinks a failure to the smallest one of the same kind that the shrinker finds, with fewer faults, calls and
     * machines. Takes some thousand runs.
     */
    public Failure shrink(Failure failure) {
        return shrink(failure, Shrinker.TRIES_MAX);
    }

    /**
     * Shrinks a failure with a limited number of runs. If the run is not repeatable, returns the original failure or
     * the shrunk one with a note in its story.
     *
     * @param triesMax the number of runs after which the search ends with the smallest failure found so far
     */
    @Override
    public Failure shrink(Failure failure, long triesMax) {
        return runner().shrink(failure, triesMax);
    }

    /**
     * Omits what follows clean seeds: the sample of calls in other JVMs, the empty and truncated commands, and the
     * extreme arguments of a typed service.
     */
    public Simulation withoutScratchChecks() {
        return with(settings.withoutScratchChecks());
    }

    SimulationRunner runner() {
        return new SimulationRunner(this, subject, settings);
    }

    private UserSubject user() {
        if (subject instanceof UserSubject user) {
            return user;
        }
        throw new IllegalStateException("the store has a workload and a model of its own");
    }

    private Simulation with(Subject other) {
        return new Simulation(other, settings);
    }

    private Simulation with(Settings other) {
        return new Simulation(subject, other);
    }
}
