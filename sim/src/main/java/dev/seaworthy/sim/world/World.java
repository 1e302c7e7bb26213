package dev.seaworthy.sim.world;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.sim.disk.DiskLatencyModel;
import dev.seaworthy.sim.event.RunEvent;
import dev.seaworthy.sim.event.RunNote;
import dev.seaworthy.sim.event.Stacks;
import dev.seaworthy.sim.event.ThrownException;
import dev.seaworthy.sim.event.Violated;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.kernel.EventQueue;
import dev.seaworthy.sim.kernel.KeyedRandom;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.network.SimNetwork;
import dev.seaworthy.sim.oracle.OutcomeOracle;
import dev.seaworthy.sim.oracle.ghost.Check;
import dev.seaworthy.sim.oracle.ghost.MemberName;
import dev.seaworthy.sim.oracle.ghost.ViolationSink;
import dev.seaworthy.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** What the parts of one run share. Times are virtual nanoseconds. */
public final class World implements ViolationSink {
    /**
     * One step of a run.
     *
     * @param target the node or client concerned, or 0
     * @param identity distinguishes it from others of its kind
     * @param action returns false if the event was obsolete, and so does not count
     */
    public record Event(EventKind kind, int target, long identity, BooleanSupplier action) {}

    private static final int CLASSES_AT_VIOLATION = 6;

    private final Scenario scenario;
    private final BiConsumer<Long, RunEvent> listener;
    private final KeyedRandom draws;
    private final EventQueue<Event> queue = new EventQueue<>();
    private final SimNetwork network;
    final DiskLatencyModel diskTimes;
    private final List<Machine> machines = new ArrayList<>();
    private final FaultInjector faults;
    private final Disturbances disturbances;
    private final OutcomeOracle outcomes;
    private final ProbeHits probes = new ProbeHits();
    private final CaseCounts cases = new CaseCounts();
    private final Digest hash = new Digest();
    private final SeenStates states;
    private Cluster cluster;
    private Violated violation;

    /** The first exception of the current step; null if there was none. */
    private Throwable thrown;

    private int awaitedChecks;
    private Runnable stepper = this::step;

    /** @param listener receives what happens, with its time; null for none */
    public World(Scenario scenario, BiConsumer<Long, RunEvent> listener) {
        this.scenario = scenario;
        this.listener = listener;
        draws = new KeyedRandom(scenario.seed());
        network = new SimNetwork(scenario, draws);
        diskTimes = new DiskLatencyModel(scenario, draws);
        faults = new FaultInjector(this);
        disturbances = new Disturbances(this);
        outcomes = new OutcomeOracle(scenario.nodes(), scenario.progressUnitNanos(), this);
        states = new SeenStates(listener != null);
        for (int id = 1; id <= scenario.nodes(); id++) {
            machines.add(new Machine(id, this));
        }
    }

    public Scenario scenario() {
        return scenario;
    }

    public long now() {
        return queue.atNanos();
    }

    /** The longest election timeout. */
    public long timeoutNanos() {
        return scenario.limits().electionTimeoutMaxNanos();
    }

    /** So long, or until the heal if that is sooner. */
    public long untilHeal(long nanos) {
        return Math.min(nanos, scenario.healNanos() - now());
    }

    public KeyedRandom draws() {
        return draws;
    }

    /** The draws of one subject. */
    public DrawSequence draws(RandomStream stream, long first, long second) {
        return new DrawSequence(draws, stream, first, second);
    }

    public SimNetwork network() {
        return network;
    }

    public Machine machine(int id) {
        return machines.get(id - 1);
    }

    public FaultInjector faults() {
        return faults;
    }

    public Disturbances disturbances() {
        return disturbances;
    }

    public OutcomeOracle outcomes() {
        return outcomes;
    }

    public ProbeHits probes() {
        return probes;
    }

    public CaseCounts cases() {
        return cases;
    }

    @Override
    public boolean judges(Check check, String excuse, String form) {
        cases.add(check, excuse, form, faults.lasting());
        return excuse == null;
    }

    /** The digest of all events so far; only equal runs have equal digests. */
    public Digest hash() {
        return hash;
    }

    /** The states of the replicas, for people. */
    public SeenStates states() {
        return states;
    }

    /** The configuration with which the first disks are initialized; all its members are voters. */
    public Configuration initialConfiguration() {
        return Configuration.ofVoters(IntStream.rangeClosed(1, scenario.voters())
                .mapToObj(MemberName::first)
                .toList());
    }

    /** Schedules an {@link Event} that may be obsolete when its time comes. */
    public void attempt(long atNanos, EventKind kind, int target, long identity, BooleanSupplier action) {
        queue.schedule(atNanos, new Event(kind, target, identity, action));
    }

    /** Schedules an {@link Event} that always counts. */
    public void schedule(long atNanos, EventKind kind, int target, long identity, Runnable action) {
        attempt(atNanos, kind, target, identity, () -> {
            action.run();
            return true;
        });
    }

    /** Schedules a task that belongs to no machine. */
    public void after(long nanos, Runnable task) {
        schedule(now() + nanos, EventKind.CLIENT_TASK, 0, 0, task);
    }

    /** Schedules the check of an oracle, which is not counted as an event. */
    public void checkAfter(long nanos, Runnable check) {
        attempt(now() + nanos, EventKind.CLIENT_TASK, 0, 0, () -> {
            check.run();
            return false;
        });
    }

    /** The same for a check that the run has to wait for. */
    public void checkBeforeEnd(long delayNanos, Runnable check) {
        awaitedChecks++;
        checkAfter(delayNanos, () -> {
            awaitedChecks--;
            check.run();
        });
    }

    public boolean awaitsChecks() {
        return awaitedChecks > 0;
    }

    /** The newest one, if a disaster has replaced the first. */
    public Cluster cluster() {
        return cluster;
    }

    public void setCluster(Cluster next) {
        cluster = next;
    }

    /** Cancels the active faults and all that a lost cluster, its clients and its oracles have scheduled. */
    public void abandonCluster() {
        faults.cancelActive();
        queue.cancel(event -> event.kind() != EventKind.FAULT_BEGIN && event.kind() != EventKind.HEAL);
        awaitedChecks = 0;
        disturbances.reset();
    }

    /** Advances the time to the next event, and runs it. Returns null if it does not count. */
    public Event step() {
        thrown = null;
        Event event = queue.next();
        if (!event.action().getAsBoolean()) {
            return null;
        }
        hash.add(now()).add((long) event.kind().code << 32 | event.target()).add(event.identity());
        return event;
    }

    /** Sets what takes the steps of {@link #runUntil}, so that they are counted like all others. */
    public void stepWith(Runnable run) {
        stepper = run;
    }

    /** Schedules a task that may call {@link #runUntil}. At most one may be under way. */
    public void runBlocking(Runnable task) {
        after(0, () -> {
            try {
                task.run();
            } catch (RunEndedException expected) {
                // The run reports its violation.
            }
        });
    }

    /** Lets other events happen until a condition holds, which it returns, or the time has passed. */
    public boolean runUntil(long nanos, BooleanSupplier condition) {
        long endNanos = now() + nanos;
        checkAfter(nanos, () -> {});
        while (violation == null && now() < endNanos && !condition.getAsBoolean()) {
            stepper.run();
        }
        if (violation != null) {
            throw new RunEndedException();
        }
        return condition.getAsBoolean();
    }

    public void runFor(long nanos) {
        runUntil(nanos, () -> false);
    }

    private static final class RunEndedException extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    @Override
    public void found(Violated violated) {
        found(violated, it -> it);
    }

    @Override
    public void onThrown(Throwable failure) {
        if (thrown == null) {
            thrown = failure;
        }
    }

    /** The first violation ends the run; later ones prove nothing. Returns whether this is the first. */
    public boolean found(Violated violated, Function<Violated, RunEvent> inTimeline) {
        if (violation != null) {
            return false;
        }
        violation = thrown == null || violated.thrown() != null
                ? violated
                : new Violated(
                        violated.property(), violated.code(), violated.story(), ThrownException.of(thrown, List.of()));
        emit(() -> inTimeline.apply(violation));
        emit(() -> new RunNote(
                RunNote.Kind.CODE, Stacks.inProduction(CLASSES_AT_VIOLATION).strip()));
        return true;
    }

    /** The first violation; null if there is none. */
    public Violated violation() {
        return violation;
    }

    @Override
    public String difference() {
        return states.difference();
    }

    /** Whether anyone listens. If not, no event needs to be created. */
    public boolean isTraced() {
        return listener != null;
    }

    /** Notifies the listener, which must exist, of what has just happened. */
    public void emit(RunEvent event) {
        listener.accept(now(), event);
    }

    /** Notifies the listener, if there is one, of what has just happened, unless that yields null. */
    public void emit(Supplier<RunEvent> event) {
        if (listener != null) {
            Optional.ofNullable(event.get()).ifPresent(this::emit);
        }
    }
}
