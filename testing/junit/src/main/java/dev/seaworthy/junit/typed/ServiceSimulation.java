package dev.seaworthy.junit.typed;

import dev.seaworthy.sim.shard.ShardedApplication;
import dev.seaworthy.sim.testing.GroupSimulation;
import dev.seaworthy.sim.testing.Simulation;
import dev.seaworthy.sim.testing.Turn;
import dev.seaworthy.sim.testing.Workload;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.Transaction;
import dev.seaworthy.typed.runtime.Contract;
import dev.seaworthy.typed.runtime.Definition;
import dev.seaworthy.typed.runtime.MemoryMachine;
import dev.seaworthy.typed.runtime.ServiceMethod;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Tests a typed service in simulated clusters. It needs only the calls to try:
 *
 * <pre>{@code
 * trial.run(ServiceSimulation.of(BANK).calls((bank, turn) -> bank.deposit(turn.oneOf(NAMES), turn.below(100))));
 * }</pre>
 *
 * <p>That finds rules which throw, are not deterministic, or misuse their transaction. Whether they do what you mean is
 * checked by {@linkplain #invariant invariants} and a {@linkplain #specification(Supplier) specification}.
 *
 * <p>The messages of outboxes are delivered under the same faults. A call for another group is executed by the group
 * that has sent it, so that an invariant can cover both sides. For real groups and your own client code, use
 * {@link #inShards}.
 *
 * <p>After clean seeds, some of the calls are repeated with extreme arguments, in another JVM. An undeclared exception
 * for those, or a call of files, sockets or processes in a command, is a warning unless the simulation is
 * {@linkplain #strict strict}.
 *
 * <p>Every configuration method returns a new simulation. Seeds run on all processors, so the given functions must
 * share no mutable state.
 *
 * @param <S> the interface of the service
 */
public final class ServiceSimulation<S> {
    /**
     * What a client does: one call, or several that use the earlier results. Other clients run between them. An
     * uncaught business error ends the script, and so does a call without an answer.
     *
     * <p>A script is run again from its start for each of its calls, so it must take all randomness from the turn, and
     * change nothing outside itself. Some queries are answered by a stale replica.
     */
    @FunctionalInterface
    public interface Script<S> {
        /** Makes the calls. */
        void run(S service, Turn turn) throws Exception;
    }

    final Service<S> service;
    private final List<Script<S>> scripts;
    final List<String> callers;
    private final Checks checks;

    /** Null without an upgrade. */
    private final Service<?> previous;

    private final Set<String> succeeded = ConcurrentHashMap.newKeySet();

    /** Takes warnings during the runs. They are delivered after clean seeds, and fail a strict simulation. */
    final Findings findings = new Findings();

    private ServiceSimulation(
            Service<S> service, List<Script<S>> scripts, List<String> callers, Checks checks, Service<?> previous) {
        this.callers = callers;
        this.service = service;
        this.scripts = scripts;
        this.checks = checks;
        this.previous = previous;
    }

    /** Simulates a service, with its tables in memory. */
    public static <S> ServiceSimulation<S> of(Service<S> service) {
        return new ServiceSimulation<>(
                service, List.of(), List.of(), new Checks(List.of(), null, true, false, true), null);
    }

    /** Adds a script. Clients choose among all with equal probability. */
    public ServiceSimulation<S> calls(Script<S> script) {
        return new ServiceSimulation<>(
                service, Stream.concat(scripts.stream(), Stream.of(script)).toList(), callers, checks, previous);
    }

    /** Gives each client one of these names as its {@link Transaction#caller}. By default, clients are anonymous. */
    public ServiceSimulation<S> callers(String... names) {
        return new ServiceSimulation<>(service, scripts, List.of(names), checks, previous);
    }

    /**
     * Adds a condition that must hold after every command and timer; otherwise the property {@code Invariant} is
     * violated.
     *
     * @param holds reads the state as a query does; it may also throw an {@link AssertionError}
     */
    public ServiceSimulation<S> invariant(String name, Predicate<Transaction> holds) {
        List<Checks.Invariant> all = Stream.concat(
                        checks.invariants().stream(), Stream.of(new Checks.Invariant(name, holds)))
                .toList();
        return with(
                new Checks(all, checks.specification(), checks.readsCode(), checks.isStrict(), checks.needsSuccess()));
    }

    /**
     * Compares every answer with that of a plain, mutable implementation, which gets the same commands, timers and
     * queries one at a time. A difference violates {@code AsSpecified}. Business errors are compared by type, and must
     * leave that implementation unchanged. It may return null to accept any result.
     */
    public ServiceSimulation<S> specification(Supplier<? extends S> instances) {
        return specification(transaction -> instances.get());
    }

    /**
     * The same for an implementation that keeps a transaction. In each call, that gives the time, ids, random values
     * and version which the rules get. The rules must have each timer, event and message that the implementation
     * schedules, cancels, publishes or sends there.
     */
    public ServiceSimulation<S> specification(Function<Transaction, ? extends S> instances) {
        return with(new Checks(
                checks.invariants(), instances, checks.readsCode(), checks.isStrict(), checks.needsSuccess()));
    }

    /**
     * Makes every run a rolling upgrade from an earlier definition, which may have other classes. Calls run in the code
     * of whichever replica leads, so the invariants must hold for both. If the two behave differently at one version,
     * that is a warning, and the specification is not compared for the rest of the run.
     */
    public ServiceSimulation<S> upgradingFrom(Service<?> earlier) {
        return new ServiceSimulation<>(service, scripts, callers, checks, Objects.requireNonNull(earlier, "earlier"));
    }

    /**
     * Allows the rules to call clocks, random numbers, settings, files and the network, for example for logging.
     * Extreme arguments are then not tried, because they could do harm outside the test.
     */
    public ServiceSimulation<S> withoutCodeCheck() {
        return with(new Checks(
                checks.invariants(), checks.specification(), false, checks.isStrict(), checks.needsSuccess()));
    }

    /**
     * Turns the warnings about the rules into failures. For those of the code check, {@link #inOneGroup} and
     * {@link #inManyGroups} throw. For the others, such as an undeclared exception for an extreme argument, running the
     * seeds throws an {@link AssertionError} that lists them. Later releases may add warnings.
     */
    public ServiceSimulation<S> strict() {
        return with(new Checks(
                checks.invariants(), checks.specification(), checks.readsCode(), true, checks.needsSuccess()));
    }

    /** Lets the simulation pass although no command has succeeded in any seed. By default, it fails then. */
    public ServiceSimulation<S> acceptingNoSuccess() {
        return with(
                new Checks(checks.invariants(), checks.specification(), checks.readsCode(), checks.isStrict(), false));
    }

    private ServiceSimulation<S> with(Checks other) {
        return new ServiceSimulation<>(service, scripts, callers, other, previous);
    }

    /**
     * The simulation in one group, for further settings or for use without {@code Trial}.
     *
     * @throws IllegalStateException if there is no script, or the rules call a clock, random numbers or settings of the
     *     JDK outside their queries; in a {@linkplain #strict strict} simulation, for any finding of the code check
     */
    public Simulation inOneGroup() {
        Simulation simulation = Simulation.of(this::newMachine)
                .workload(checkedWorkload())
                .jobs(Runtime.getRuntime().availableProcessors());
        return previous == null ? simulation : simulation.upgradingFrom(this::previousMachine);
    }

    /** The same in many groups, each with its own state and clients. They do not call each other. */
    public GroupSimulation inManyGroups() {
        return onHosts(checkedWorkload());
    }

    /**
     * The service divided by {@link dev.seaworthy.typed.Key} among so many groups, with further ways to test it. The
     * scripts, the invariants and the specification of this simulation apply to each group. It has no extreme
     * arguments, and no warnings.
     *
     * @throws IllegalArgumentException if the number is not positive
     * @throws IllegalStateException as {@link #inOneGroup} does for the rules
     */
    public ShardedSimulation<S> inShards(int groups) {
        if (groups < 1) {
            throw new IllegalArgumentException("keys need at least 1 group, not " + groups);
        }
        var _ = checkCode(definitionOf(service));
        List<ShardedApplication.Script<S>> clients = scripts.stream()
                .<ShardedApplication.Script<S>>map(it -> (client, turn) -> it.run(client.blocking(), turn))
                .toList();
        return new ShardedSimulation<>(this, groups, clients, Map.of(), List.of());
    }

    GroupSimulation onHosts(Workload workload) {
        GroupSimulation simulation = GroupSimulation.of(this::newMachine)
                .workload(workload)
                .jobs(Runtime.getRuntime().availableProcessors());
        return previous == null ? simulation : simulation.upgradingFrom(this::previousMachine);
    }

    /** The methods that have not returned normally in any run of this object so far, and so are not tested. */
    public List<String> untestedMethods() {
        return Contract.of(service.type()).methods().keySet().stream()
                .filter(it -> !succeeded.contains(it))
                .toList();
    }

    /**
     * Whether the runs of this object so far have checked nothing: the service has commands, none has succeeded, and
     * that is not {@linkplain #acceptingNoSuccess accepted}.
     */
    public boolean lacksSuccess() {
        List<String> commands = Contract.of(service.type()).methods().values().stream()
                .filter(it -> it.kind() == ServiceMethod.Kind.COMMAND)
                .map(ServiceMethod::name)
                .toList();
        return checks.needsSuccess() && !commands.isEmpty() && commands.stream().noneMatch(succeeded::contains);
    }

    Workload checkedWorkload() {
        if (scripts.isEmpty()) {
            throw new IllegalStateException("the simulation has nothing to try: add a script with calls(...)");
        }
        Definition definition = definitionOf(service);
        return new ServiceWorkload(
                new ScriptedWorkload<>(service.type(), scripts, callers, definition.outboxes()),
                definition,
                checkCode(definition),
                findings,
                checks,
                this::lacksSuccess);
    }

    private List<CodeCheck.Warning> checkCode(Definition definition) {
        List<CodeCheck.Warning> code = checks.readsCode() ? CodeCheck.run(definition) : List.of();
        if (checks.isStrict() && !code.isEmpty()) {
            throw new IllegalStateException(String.join(
                    "\n", code.stream().map(CodeCheck.Warning::message).toList()));
        }
        return code;
    }

    private CheckedMachine newMachine() {
        return new CheckedMachine(
                definitionOf(service),
                () -> new CallChecker(checks, succeeded::add, findings),
                checks.specification() != null);
    }

    private CheckedMachine previousMachine() {
        return new CheckedMachine(definitionOf(previous), null, checks.specification() != null);
    }

    static Definition definitionOf(Service<?> service) {
        return ((MemoryMachine) service.inMemory()).definition();
    }
}
