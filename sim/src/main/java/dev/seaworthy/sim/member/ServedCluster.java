package dev.seaworthy.sim.member;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.MembershipChange;
import dev.seaworthy.engine.core.Probes;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.health.ProcessHealth;
import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.engine.host.Replica;
import dev.seaworthy.server.ServerUsage;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.MaintenanceRequest;
import dev.seaworthy.server.api.Request;
import dev.seaworthy.server.call.RetryPolicy;
import dev.seaworthy.sim.availability.ServiceModel;
import dev.seaworthy.sim.durable.NodeHost;
import dev.seaworthy.sim.durable.Workspace;
import dev.seaworthy.sim.event.RunEvent;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.event.Violated;
import dev.seaworthy.sim.kernel.KeyedRandom;
import dev.seaworthy.sim.network.SimNetwork;
import dev.seaworthy.sim.oracle.HealthOracle;
import dev.seaworthy.sim.oracle.ghost.Check;
import dev.seaworthy.sim.oracle.ghost.TimeBound;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.scenario.ServerSpec;
import dev.seaworthy.sim.server.Environment;
import dev.seaworthy.sim.server.ServedDatabases;
import dev.seaworthy.sim.server.SimServer;
import dev.seaworthy.sim.server.client.ServedClients;
import dev.seaworthy.sim.server.oracle.ServerOracles;
import dev.seaworthy.sim.world.EventKind;
import dev.seaworthy.sim.world.FaultInjector;
import dev.seaworthy.sim.world.Machine;
import dev.seaworthy.sim.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Connects the servers, clients and oracles of a served run to the simulated world. Not thread safe. */
final class ServedCluster implements Environment {

    private final World world;
    private final MemberCluster cluster;
    private final ServerSpec spec;

    private final ServerOracles oracles;
    final ServedClients clients;
    private final ServedDatabases databases;
    private final List<MembershipChange> asked = new ArrayList<>();
    private long restSinceNanos = -1;
    private long checkpointFailedNanos = -1;
    private long refusedNanos = -1;
    private long connectionReports;

    ServedCluster(MemberCluster cluster, ServerSpec spec) {
        this.cluster = cluster;
        world = cluster.world;
        this.spec = spec;

        oracles = new ServerOracles(this);
        oracles.configured(0, cluster.founders);
        clients = new ServedClients(this);
        databases = spec.hasDurableApplication() ? new ServedDatabases(this) : null;
    }

    @Override
    public ServedDatabases databases() {
        return databases;
    }

    @Override
    public void onBackup(MaintenanceRequest.Captured backup) {
        cluster.disaster().ifPresent(it -> it.onBackup(backup));
    }

    @Override
    public void checkpointFailed(int node) {
        checkpointFailedNanos = now();
        long timeoutNanos = cluster.node(node).core().quorumTimeoutNanos();
        world.disturbances().occurUntil(node, now() + NodeHost.CHECKPOINT_RETRY_TIMEOUTS * timeoutNanos);
    }

    @Override
    public long restoredNanos(int node) {
        return cluster.node(node).monitor.restoredNanos();
    }

    /** Reports the connections of non-members to the other nodes in turn, as transports do. Called periodically. */
    void reportConnections() {
        SimNode member =
                cluster.node(1 + (int) (++connectionReports % scenario().nodes()));
        for (SimNode peer : cluster.nodes) {
            if (peer.isUp() && oracles.removals().isOutsider(peer.id) && member.isUp() && member.id != peer.id) {
                server(member.id).onPeerConnected(peer.member());
            }
        }
    }

    private boolean awaitsNotice(SimNode node) {
        return node.isUp() && oracles.removals().awaitsNotice(node.id);
    }

    /** Every membership change that a server has asked for. */
    List<MembershipChange> asked() {
        return asked;
    }

    /** Whether the clients have finished and their leases have ended. Called repeatedly after the heal. */
    boolean finishClients() {
        return clients.finish() && oracles.leases().haveEnded();
    }

    /** The servers were idle and are given new work: the time for {@link #isIdle} begins again. */
    void restartIdleWait() {
        restSinceNanos = -1;
    }

    /**
     * Whether the watchers have seen everything, all members are idle and removed nodes know of it. Called repeatedly
     * while everything else is at rest; reports a violation if that takes too long.
     */
    boolean isIdle() {
        if (!clients.stopWatchers()) {
            return false;
        }
        restSinceNanos = restSinceNanos < 0 ? now() : restSinceNanos;
        long withinNanos = 2 * spec.limits().calls().timeoutNanos() + TimeBound.ELECTION.nanos(scenario());
        // The members keep trying to promote a learner whose digest never agrees.
        boolean keepsPromoting =
                !configuration().learners().isEmpty() && service().divergences().hasLastingDifference();
        for (int node = 1; node <= scenario().nodes(); node++) {
            if (isMember(node) && !server(node).isIdle() && !keepsPromoting) {
                if (now() - restSinceNanos > withinNanos) {
                    report(
                            "Idle",
                            "NOT_IDLE",
                            Sentence.node(node),
                            " has no clients any more, but still holds ",
                            server(node).load());
                }
                return false;
            } else if (awaitsNotice(cluster.node(node))) {
                if (now() - restSinceNanos > withinNanos) {
                    oracles.removals().noticeOverdue(node);
                }
                return false;
            }
        }
        return true;
    }

    @Override
    public void found(Violated violated) {
        world.found(violated);
    }

    @Override
    public void onThrown(Throwable failure) {
        world.onThrown(failure);
    }

    @Override
    public Scenario scenario() {
        return world.scenario();
    }

    @Override
    public Probes probes() {
        return world.probes();
    }

    @Override
    public ServerSpec spec() {
        return spec;
    }

    @Override
    public long now() {
        return world.now();
    }

    @Override
    public Machine machine(int node) {
        return world.machine(node);
    }

    @Override
    public FaultInjector faults() {
        return world.faults();
    }

    @Override
    public Replica replica(int node) {
        return cluster.node(node).replica();
    }

    @Override
    public LogEntry committedEntry(long index) {
        return cluster.oracles.committedEntry(index);
    }

    @Override
    public long countInDatabases() {
        return databases == null ? 0 : databases.count();
    }

    @Override
    public long committedIndex() {
        return cluster.oracles.committedIndex();
    }

    @Override
    public long appliedIndex(int node) {
        return cluster.node(node).appliedIndex();
    }

    @Override
    public long leaderKnownTo(int node) {
        return cluster.node(node).core().leaderId();
    }

    @Override
    public boolean leads(int node, long term) {
        return cluster.node(node).isLeader() && replica(node).core().term() == term && !isStopping(node);
    }

    @Override
    public ServerUsage usage(int node) {
        return server(node).core().usage();
    }

    @Override
    public int checkpoints(int node) {
        return databases() == null ? 0 : Workspace.checkpointsIn(databases().filesOf(node));
    }

    @Override
    public boolean wasAskedByServer(Configuration target) {
        return asked.stream().anyMatch(change -> change.target().equals(target));
    }

    @Override
    public boolean isMember(int node) {
        return cluster.oracles.isMember(node);
    }

    @Override
    public ServiceModel service() {
        return cluster.service;
    }

    @Override
    public long logFullNanos() {
        return refusedNanos < 0 ? refusedNanos : Math.min(refusedNanos, cluster.logLoad.fullNanos());
    }

    @Override
    public void onProposalEnded(ProposalOutcome outcome) {
        if (outcome instanceof ProposalOutcome.Refused refused
                && RetryPolicy.causeOf(refused.reason()) == Cause.TOO_MANY_REQUESTS) {
            refusedNanos = now();
        }
    }

    @Override
    public boolean isStopping(int node) {
        return cluster.node(node).process().isStopping();
    }

    @Override
    public long checkpointFailedNanos() {
        return checkpointFailedNanos;
    }

    @Override
    public boolean judges(Check check, String excuse, String form) {
        return world.judges(check, excuse, form);
    }

    @Override
    public KeyedRandom draws() {
        return world.draws();
    }

    @Override
    public SimNetwork network() {
        return world.network();
    }

    @Override
    public ServerOracles oracles() {
        return oracles;
    }

    @Override
    public void schedule(long atNanos, int node, Runnable action) {
        world.schedule(atNanos, node == 0 ? EventKind.CLIENT_TASK : EventKind.SERVER_TASK, node, 0, action);
    }

    @Override
    public void emit(Supplier<RunEvent> event) {
        world.emit(event);
    }

    @Override
    public SimServer server(int node) {
        return cluster.node(node).isUp() ? cluster.node(node).process().server : null;
    }

    @Override
    public void run(int node) {
        cluster.node(node).run();
    }

    @Override
    public boolean isPaused(int node) {
        return cluster.node(node).isPaused();
    }

    @Override
    public Member member(int node) {
        return cluster.node(node).member();
    }

    @Override
    public Configuration configuration() {
        return cluster.oracles.committedConfiguration();
    }

    @Override
    public void membershipAsked(int node, MembershipChange change) {
        asked.add(change);
        oracles.removals().asked(change);
        cluster.node(node).monitor.changeRequested(change);
    }

    @Override
    public void membershipAnswered(int node, MembershipChange change, ProposalOutcome outcome) {
        onProposalEnded(outcome);
        cluster.oracles.membershipAnswered(node, change, outcome);
    }

    @Override
    public void onRequest(int node, Request<?> request) {
        clients.onRequest(request).ifPresent(event -> cluster.onEvent(event, node));
    }

    @Override
    public boolean isReady(int node) {
        ProcessHealth health = cluster.processes().health(node);
        return health != null && HealthOracle.trouble(health).isEmpty();
    }

    @Override
    public boolean needsSnapshot(int node) {
        return cluster.node(node).isUp()
                && cluster.nodes.stream()
                        .anyMatch(it -> it.isLeader()
                                && service().monitor().lastIndex(node)
                                        < it.core().baseEntry().index());
    }
}
