package dev.seaworthy.sim.server.oracle;

import dev.seaworthy.engine.application.ApplicationCommand;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.kv.Identity;
import dev.seaworthy.kv.Lease;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.kv.mvcc.StoreView;
import dev.seaworthy.server.api.Credentials;
import dev.seaworthy.server.api.KvRequest;
import dev.seaworthy.sim.oracle.FencingOracle;
import dev.seaworthy.sim.oracle.HeldLeaseOracle;
import dev.seaworthy.sim.oracle.ghost.Check;
import dev.seaworthy.sim.server.oracle.CommittedLog.State;
import java.util.TreeMap;

/** The entry point to the oracles of a served run. Not thread safe. */
public final class ServerOracles {
    /** The names of all locks begin with this, and no other key does. */
    public static final String LOCK_PREFIX = LockOracle.PREFIX;
    /** The highest lease id that a client may choose. */
    public static final int CHOSEN_LEASE_MAX = 4;

    private final ClusterFacts cluster;
    private final CommittedLog log;
    private final AuthorizationOracle authorization;
    private final WriteOracle writes;

    private final ReadOracle reads;
    private final HeldLeaseOracle leases;
    private final KeepAliveOracle keepAlives;
    private final LockOracle locks;
    private final LockHandoverOracle handovers;
    private final StandbyOracle standby;
    private final RetentionOracle retention;
    private final FencingOracle fencing;
    private final ApplicationOracle application;
    private final MemberOracle members;
    private final MemberRecordOracle records;
    private final RemovalOracle removals;
    private final CauseOracle causes;
    private final FieldOracle fields;
    private final AvailabilityOracle availability;
    private final UnknownOutcomeOracle unknown;
    private final WatchOracle watches;
    final SharedStalls stalls;
    private final TimerOracle timers;
    private final EventOracle events;
    private final VersionOracle versions;
    private final LeadershipOracle leadership;
    private final ShutdownOracle shutdowns;
    private final ProposalOracle proposals;
    private final TreeMap<Long, Configuration> configurations = new TreeMap<>();

    /** Creates the oracles of a run whose machines have not started yet. */
    public ServerOracles(ClusterFacts cluster) {
        this.cluster = cluster;
        log = new CommittedLog(cluster.spec().effectiveStoreLimits(), cluster);
        LoginRegistry logins = new LoginRegistry(cluster, log);
        authorization = new AuthorizationOracle(cluster, log, logins);

        writes = new WriteOracle(cluster, log, logins);
        reads = new ReadOracle(log, logins);
        leases = new HeldLeaseOracle(cluster.scenario(), cluster.spec().limits(), cluster);
        keepAlives = new KeepAliveOracle(cluster, log, leases);
        locks = new LockOracle(cluster, log);
        handovers = new LockHandoverOracle(cluster, log);
        standby = new StandbyOracle(cluster);
        retention = new RetentionOracle(cluster, log);
        fencing = new FencingOracle(cluster);
        application = new ApplicationOracle(cluster);
        stalls = new SharedStalls(cluster);
        timers = new TimerOracle(cluster);
        events = new EventOracle(cluster);
        versions = new VersionOracle(cluster);
        leadership = new LeadershipOracle(cluster, cluster::appliedIndex);
        shutdowns = new ShutdownOracle(cluster);
        proposals = new ProposalOracle(cluster, log);
        members = new MemberOracle(cluster);
        records = new MemberRecordOracle(cluster, log);
        removals = new RemovalOracle(cluster, log);
        causes = new CauseOracle(cluster, log, members, events);
        fields = new FieldOracle(cluster, log);
        availability = new AvailabilityOracle(cluster, log);
        unknown = new UnknownOutcomeOracle(cluster, log);
        watches = new WatchOracle(log.reference(), cluster);
    }

    static boolean isChosenByClient(long lease) {
        return lease >= 1 && lease <= CHOSEN_LEASE_MAX || lease == Lease.STANDBY;
    }

    public CommittedLog log() {
        return log;
    }

    public HeldLeaseOracle leases() {
        return leases;
    }

    public RetentionOracle retention() {
        return retention;
    }

    public WatchOracle watches() {
        return watches;
    }

    public TimerOracle timers() {
        return timers;
    }

    public EventOracle events() {
        return events;
    }

    public VersionOracle versions() {
        return versions;
    }

    public LeadershipOracle leadership() {
        return leadership;
    }

    public ProposalOracle proposals() {
        return proposals;
    }

    public RemovalOracle removals() {
        return removals;
    }

    /** A server is asked to shut down. */
    public void shutdownBegun(int node) {
        shutdowns.begun(node);
    }

    /** Returns the oracle of a process that starts. */
    public ProcessOracle processStarted(int node) {
        return new ProcessOracle(cluster, this, node);
    }

    /** Returns the oracle for the listener of a process that starts. */
    public ClusterListenerOracle listenerOf(int node) {
        return new ClusterListenerOracle(cluster, node, configurations);
    }

    /** Returns the oracle of a watch stream that a member has admitted. */
    public StreamOracle streamOpened(int watcher, int node, Identity user) {
        return new StreamOracle(cluster, log, watches, watcher, node, user);
    }

    /** The first replica has rejected a malformed command. */
    public void skipped(LogEntry entry) {
        log.appendState(entry.index(), entry.timeNanos(), log.latest().store(), cluster.now());
    }

    /** The first replica has applied a command, with this result and this state of the store. */
    public void executed(LogEntry entry, byte[] result, StoreView store) {
        State state = inherited(entry, result, store);
        if (state.tookEffect()) {
            if (!retention.isAutomatic(state)) {
                writes.executed(state);
            }
            standby.executed(state, entry.term());
        }
    }

    /** A restore or a recovery has ended the log of the old cluster at this index, and may have raised the revision. */
    public void founded(long index, long clusterNanos, long revisionBump, StoreView store) {
        log.reference().bumpRevision(revisionBump);
        log.appendState(index, clusterNanos, store, cluster.now());
        retention.executed(log.latest());
    }

    /** As {@link #executed}, without asking which client or leader has caused the command. */
    public State inherited(LogEntry entry, byte[] result, StoreView store) {
        State state = log.append(entry, result, store, cluster.now());
        leases.applied(cluster.now());
        leadership.executed(entry);
        if (CommittedLog.isForApplication(entry.payload())) {
            ApplicationCommand command =
                    ApplicationCommand.decode(CompositeStateMachine.APPLICATION.remove(entry.payload()));
            versions.executed(entry.index(), command);
            if (command instanceof ApplicationCommand.Submit submit) {
                application.executed(entry.index(), submit.sessionCommand(), result);
            } else if (command instanceof ApplicationCommand.RestartEvents
                    && cluster.spec().application() != null) {
                events.restarted(entry.index());
            }
        } else if (state.tookEffect()) {
            retention.executed(state);
            leases.executed(cluster.now(), entry.index(), state.command(), store);
            fencing.executed(entry.index(), state.command(), store);
            handovers.executed(state);
            if (LockOracle.isQueueing(state.command())) {
                locks.checkQueues();
            }
        }
        return state;
    }

    /** The run is over, and this member has applied the whole log. */
    public void settled(CompositeStateMachine state) {
        new BackupOracle(cluster, log).check(state);
    }

    /** A configuration is committed; the initial one has index 0. */
    public void configured(long index, Configuration configuration) {
        configurations.put(index, configuration);
        members.committed(index, configuration);
        removals.committed(index, configuration);
    }

    /** Checks what must happen in time. Called periodically. */
    public void checkProgress() {
        locks.checkQueues();
        handovers.checkWakeUps();
        records.checkProgress();
        timers.checkProgress(log.latest().clusterNanos());
        versions.checkProgress();
        leases.checkExpiry(
                cluster.now(),
                cluster.service().servingSinceNanos(),
                cluster.service().leaderDelayNanos());
    }

    /** A client begins a write that it must not execute twice. */
    public void operationBegun(KvRequest.Write write) {
        writes.operationBegun(write);
    }

    /** A client concludes that a write was not executed and never will be. */
    public void operationRejected(KvRequest.Write write) {
        writes.operationRejected(write);
    }

    /** A client concludes that a command for the application was not executed and never will be. */
    public void commandRejected(byte[] command) {
        application.operationRejected(command);
    }

    void arrived(CallRecord<?> call) {
        writes.arrived(call);
        locks.arrived(call);
        handovers.arrived(call);
    }

    void opened(CallRecord<?> call, Credentials.Verified caller) {
        authorization.opened(call, caller);
        shutdowns.opened(call);
    }

    /** Judges an outcome. Returns the index of the write that it acknowledges; 0 if there is none. */
    long ended(CallRecord<?> call) {
        authorization.ended(call);

        State executed = writes.ended(call);
        reads.ended(call);
        keepAlives.ended(call);
        locks.ended(call);
        handovers.ended(call);
        application.ended(call);
        events.ended(call);
        versions.ended(call);
        members.ended(call);
        records.ended(call);
        causes.ended(call);
        if (call.rejection() != null) {
            cluster.judges(Check.REJECTION_IS_TRUE, null, call.rejection().name());
        }
        fields.ended(call);
        availability.ended(call);
        unknown.ended(call);
        shutdowns.ended(call);
        return executed != null && call.request() instanceof KvRequest.Write ? executed.index() : 0;
    }

    /** The core has ended a call in the run in which it first saw it. */
    void endedAtOnce(CallRecord<?> call) {
        causes.endedAtOnce(call);
    }

    /** The core of a node has run. */
    void ran(int node) {
        keepAlives.checkWaiting(node);
        leadership.ran(node, cluster.leaderKnownTo(node));
        removals.ran(node);
    }

    public void processEnded(int node) {
        locks.processEnded(node);
        handovers.processEnded(node);
        leadership.processEnded(node);
        shutdowns.processEnded(node);
        removals.processEnded(node);
    }
}
