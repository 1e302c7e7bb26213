package dev.seaworthy.sim.group;

import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.engine.group.HostProbe;
import dev.seaworthy.sim.ProbeHits;
import dev.seaworthy.sim.RunSink;
import dev.seaworthy.sim.Violation;
import dev.seaworthy.sim.client.StoreSubject;
import dev.seaworthy.sim.client.Subject;
import dev.seaworthy.sim.event.GroupEvent;
import dev.seaworthy.sim.event.MachineEvent;
import dev.seaworthy.sim.event.OperatorEvent;
import dev.seaworthy.sim.event.RunEvent;
import dev.seaworthy.sim.event.Violated;
import dev.seaworthy.sim.group.served.AttemptMonitor;
import dev.seaworthy.sim.group.served.ClientNetwork;
import dev.seaworthy.sim.group.served.ClientPort;
import dev.seaworthy.sim.group.served.ServedWorld;
import dev.seaworthy.sim.group.served.SimGroupClient;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.kernel.EventQueue;
import dev.seaworthy.sim.kernel.KeyedRandom;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.network.SimNetwork;
import dev.seaworthy.sim.oracle.OutcomeOracle;
import dev.seaworthy.sim.oracle.ghost.MemberName;
import dev.seaworthy.sim.scenario.FaultKind;
import dev.seaworthy.sim.scenario.GroupScenarioGenerator;
import dev.seaworthy.sim.scenario.HostStep;
import dev.seaworthy.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** What the parts of one run share: time, randomness, hosts, ghost state and the first violation. Not thread safe. */
final class GroupWorld implements ServedWorld {
    /** The group of a line or a violation that concerns a whole host. */
    static final long NO_GROUP = -1;

    final Scenario scenario;
    final HostSettings spec;
    final Subject subject;
    final KeyedRandom random;
    final ProbeHits probes;

    /** The longest election timeout, in which all bounds are measured. */
    final long timeoutNanos;

    final List<SimHost> hosts = new ArrayList<>();
    final TreeMap<Long, GroupGhost> groups = new TreeMap<>();
    final TreeMap<String, Long> faults = new TreeMap<>();
    final Digest hash = new Digest();
    final Disturbances disturbances = new Disturbances(this);
    final SimNetwork network;
    final CatalogOracle catalog = new CatalogOracle(this);
    final TimingOracle timing;
    final OutcomeOracle outcomes;
    final ClientNetwork clients;

    /** The instance of the client library that callers of all groups share. */
    final SimGroupClient sharedClient;

    private final EventQueue queue = new EventQueue();

    /** Null if nobody reads the timeline. */
    private final RunSink trace;

    private Violation violation;
    private long violatedGroupId = NO_GROUP;
    private long events;

    GroupWorld(Scenario scenario, Subject subject, RunSink trace) {
        this.scenario = scenario;
        this.subject = subject;
        this.trace = trace;
        spec = HostSettings.of(scenario);
        random = new KeyedRandom(scenario.seed());
        timeoutNanos = spec.limits().electionTimeoutMaxNanos();
        probes = new ProbeHits(List.of(HostProbe.class));
        network = new SimNetwork(scenario, random);
        timing = new TimingOracle(this);
        outcomes = new OutcomeOracle(scenario.nodes(), timeoutNanos, this);
        Configuration founders = Configuration.ofVoters(IntStream.rangeClosed(1, scenario.voters())
                .mapToObj(MemberName::first)
                .toList());
        groups.put(GroupCatalog.GROUP_ID, new GroupGhost(this, GroupCatalog.GROUP_ID, founders));
        clients = new ClientNetwork(this, groups.get(GroupCatalog.GROUP_ID).oracles::committedConfiguration);
        sharedClient = new SimGroupClient(clients, 0);
        for (int node = 1; node <= scenario.nodes(); node++) {
            hosts.add(new SimHost(this, node, node <= scenario.voters() ? founders : Configuration.NONE));
        }
    }

    @Override
    public Scenario scenario() {
        return scenario;
    }

    @Override
    public ClientPort port(int node) {
        return host(node).process == null ? null : host(node).process.port;
    }

    @Override
    public boolean losesFrames() {
        return network.has(FaultKind.LOSS);
    }

    @Override
    public boolean delaysFrames() {
        return network.has(FaultKind.DELAY);
    }

    @Override
    public void onActivity(long groupId) {
        GroupGhost group = groups.get(groupId);
        if (group != null) {
            group.onActivity();
        }
    }

    @Override
    public AttemptMonitor monitorSession(int node, long groupId) {
        return new CallMonitor(this, node, groups.get(groupId), null, 0);
    }

    @Override
    public long now() {
        return queue.atNanos();
    }

    long events() {
        return events;
    }

    SimHost host(long node) {
        return hosts.get((int) node - 1);
    }

    /** The host that a fault or a step means: this node, or else the leader of the group, or else any founder. */
    SimHost target(long node, long groupId, DrawSequence draws) {
        GroupGhost group = groups.get(groupId);
        long chosen = node == HostStep.LEADER && group != null ? group.oracles.leader() : node;
        return host(chosen == 0 ? 1 + draws.below(scenario.voters()) : chosen);
    }

    /** So long, or until the heal if that is sooner. */
    long untilHeal(long nanos) {
        return Math.min(nanos, scenario.healNanos() - now());
    }

    /**
     * Counts a fault or a step.
     *
     * @param inMixture its name in a campaign that has members, too; null if it is no fault there
     * @param alone the name that scripts read in the results of {@code sim --groups}
     */
    void count(String inMixture, String alone) {
        String name = scenario.profile().equals(GroupScenarioGenerator.IN_MIXTURE) ? inMixture : alone;
        if (name != null) {
            faults.merge(name, 1L, Long::sum);
        }
    }

    @Override
    public DrawSequence draws(RandomStream stream, long first, long second) {
        return new DrawSequence(random, stream, first, second);
    }

    @Override
    public void after(long nanos, Runnable event) {
        queue.schedule(now() + nanos, 0, 0, 0, event);
    }

    /** Runs the next event. */
    void step() {
        queue.next();
        events++;
        hash.add(now());
        ((Runnable) queue.payload()).run();
    }

    boolean isTraced() {
        return trace != null;
    }

    /** @param node 0 for the operator, the network and the oracles */
    @Override
    public void trace(int node, long groupId, Supplier<String> what) {
        if (isTraced()) {
            emit(
                    groupId,
                    () -> node == 0
                            ? new OperatorEvent.HostsStep(what.get())
                            : new MachineEvent.ApplicationStep(node, what.get()));
        }
    }

    void emit(long groupId, Supplier<RunEvent> event) {
        if (isTraced()) {
            trace.event(now(), groupId == NO_GROUP ? event.get() : new GroupEvent(groupId, event.get()));
        }
    }

    /** Null while every property holds. */
    Violation violation() {
        return violation;
    }

    long violatedGroupId() {
        return violatedGroupId;
    }

    @Override
    public void found(Violated violated) {
        found(NO_GROUP, violated);
    }

    void found(long groupId, Violated violated) {
        if (violation == null) {
            emit(groupId, () -> violated);
            violation = new Violation(violated, now());
            violatedGroupId = groupId;
        }
    }

    /** The hosts' budget for the answers in sessions. In some runs of the store, it is small enough to be reached. */
    long answerBytesMax() {
        DrawSequence budget = draws(RandomStream.DATABASE, NO_GROUP, 1);
        return subject instanceof StoreSubject && budget.percent(10) ? budget.logUniform(10, 500) : Long.MAX_VALUE;
    }
}
