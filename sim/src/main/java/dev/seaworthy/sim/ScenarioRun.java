package dev.seaworthy.sim;

import dev.seaworthy.checker.History;
import dev.seaworthy.sim.application.Callback;
import dev.seaworthy.sim.bank.BankSubject;
import dev.seaworthy.sim.client.StoreSubject;
import dev.seaworthy.sim.client.Subject;
import dev.seaworthy.sim.disk.BackingStoreException;
import dev.seaworthy.sim.disk.BackingStoreFactory;
import dev.seaworthy.sim.group.driver.HostRun;
import dev.seaworthy.sim.member.MemberCluster;
import dev.seaworthy.sim.oracle.LivenessOracle;
import dev.seaworthy.sim.scenario.ApplicationScenarios;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.scenario.ShardScenarios;
import dev.seaworthy.sim.typed.ServiceSubject;
import dev.seaworthy.sim.world.Cluster;
import dev.seaworthy.sim.world.World;
import java.util.Optional;
import java.util.function.LongConsumer;
import org.jetbrains.annotations.ApiStatus;

/**
 * One run of a scenario, with members or with hosts: processes, clients, network, disks and faults in virtual time,
 * watched by every oracle at every event. Faults strike until the heal time; then the cluster must come to rest.
 *
 * <p>Deterministic: the same scenario gives the same events, the same hash and the same result, on every JVM. Not
 * thread safe.
 */
@ApiStatus.Internal
public final class ScenarioRun {
    /** A run with more events than this is considered unable to come to rest. */
    private static final long EVENTS_MAX = 2_000_000;

    private static final long EVENTS_OF_HOSTS_MAX = 3_000_000;

    private final World world;
    private final RunSink listener;
    private final StepSink steps;
    private long events;
    private Runnable onStep = () -> {};

    /**
     * Creates a run, which {@link #run()} starts.
     *
     * @param subject the subject of the test
     * @param listener receives the events of the run; null for none, which is faster
     */
    public ScenarioRun(Scenario scenario, Subject subject, RunSink listener) {
        this(scenario, subject, listener, null, BackingStoreFactory.ofSeed(scenario.seed()));
    }

    private ScenarioRun(
            Scenario scenario, Subject subject, RunSink listener, StepSink steps, BackingStoreFactory backingStores) {
        this.listener = listener;
        this.steps = steps;
        boolean isApplication = MemberCluster.applicationOf(scenario, subject) != null;
        world = new World(
                isApplication && scenario.hosts() == null ? ApplicationScenarios.withSessions(scenario) : scenario,
                listener == null ? null : listener::event);
        world.stepWith(this::step);
        if (!(subject instanceof StoreSubject)) {
            world.probes().declareCallbacks(Callback.of(subject.application()));
        }
        world.setCluster(
                scenario.hosts() == null
                        ? new MemberCluster(world, subject, backingStores)
                        : new HostRun(world, subject));
    }

    private static Subject subjectOf(Scenario scenario) {
        if (ShardScenarios.isOfBank(scenario)) {
            return new BankSubject(scenario);
        }
        return ApplicationScenarios.isOfTypedService(scenario) ? new ServiceSubject(scenario) : new StoreSubject();
    }

    /**
     * Runs a scenario of the key-value store, or of the simulator's typed service, to its end, or to the first
     * violation.
     *
     * @param listener receives the events of the run; null for none, which is faster
     */
    public static RunResult run(Scenario scenario, RunSink listener) {
        return run(scenario, listener, null);
    }

    /**
     * Runs a scenario to its end, or to the first violation.
     *
     * @param listener receives the events of the run; null for none, which is faster
     * @param steps receives every step, after the events that it caused; null for none
     */
    public static RunResult run(Scenario scenario, RunSink listener, StepSink steps) {
        return new ScenarioRun(
                        scenario, subjectOf(scenario), listener, steps, BackingStoreFactory.ofSeed(scenario.seed()))
                .run();
    }

    /**
     * Runs a scenario with disks that are backed by real stores. Events and hash are the same as without them, as long
     * as the stores hold what the simulated disks hold.
     *
     * @param listener receives the events of the run; null for none
     * @throws BackingStoreException if a store fails or differs from its disk; during the start of a node, this is
     *     reported as a violation instead
     */
    public static RunResult runOn(BackingStoreFactory backingStores, Scenario scenario, RunSink listener) {
        return new ScenarioRun(scenario, subjectOf(scenario), listener, null, backingStores).run();
    }

    /**
     * Runs to the end, or to the first violation. Can be called only once.
     *
     * @throws RuntimeException if code under test, a workload or a model throws, and the simulation does not report it
     *     as a violation
     */
    public RunResult run() {
        try {
            cluster().start();
            while ((!cluster().isFinished() || world.awaitsChecks()) && world.violation() == null) {
                step();
            }
            if (world.violation() == null) {
                cluster().fireRemainingTimers();
            } else if (world.isTraced()) {
                cluster().describeReplicas();
            }
        } finally {
            cluster().close();
        }
        onStep.run();
        Cluster.Counts counts = cluster().finish(listener == null ? null : listener::onHistoryChecked);
        RunResult result = new RunResult(
                world.scenario().seed(),
                world.hash().hex(),
                events,
                world.now(),
                counts.elections(),
                counts.commits(),
                counts.operations(),
                counts.unknownOperations(),
                counts.faults(),
                Optional.ofNullable(world.violation()).map(violated -> new Violation(violated, world.now())),
                world.probes().hits(),
                world.cases().byName());
        world.emit(result::ended);
        return result;
    }

    private void step() {
        onStep.run();
        World.Event event = world.step();
        if (event == null) {
            return;
        }
        events++;
        if (event.kind().isAtNode()) {
            cluster().afterEvent(event.target());
        }
        if (steps != null) {
            steps.onStep(
                    events,
                    world.now(),
                    event.kind().word(),
                    event.target(),
                    event.identity(),
                    world.hash().hex());
        }
        long eventsMax = world.scenario().hosts() == null ? EVENTS_MAX : EVENTS_OF_HOSTS_MAX;
        if (events > eventsMax) {
            world.report(LivenessOracle.LIVENESS, "NO_REST", "the run did not finish within ", eventsMax, " events");
        }
    }

    /**
     * Runs like {@link #run()}, with the same result.
     *
     * @param reached receives a digest of each abstract state of the protocol that members enter
     */
    public RunResult runReaching(LongConsumer reached) {
        if (cluster() instanceof MemberCluster members) {
            members.reportStates(reached);
        }
        return run();
    }

    /** Runs like {@link #run()}, and calls back before each step, for a watchdog. */
    public RunResult runReporting(Runnable progress) {
        onStep = progress;
        return run();
    }

    /** See {@link Cluster#history}; available even after a run that ended with an exception. */
    public History history() {
        return cluster().history();
    }

    /** The cluster, for inspection after the run. */
    public Cluster cluster() {
        return world.cluster();
    }
}
