package dev.seaworthy.sim.server;

import dev.seaworthy.engine.core.MembershipChange;
import dev.seaworthy.engine.core.Probes;
import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.server.api.MaintenanceRequest;
import dev.seaworthy.server.api.Request;
import dev.seaworthy.sim.event.RunEvent;
import dev.seaworthy.sim.kernel.KeyedRandom;
import dev.seaworthy.sim.network.SimNetwork;
import dev.seaworthy.sim.server.oracle.ClusterFacts;
import dev.seaworthy.sim.server.oracle.ServerOracles;
import java.util.function.Supplier;

/** What the simulated world provides for servers and their clients. Times are virtual nanoseconds. */
public interface Environment extends ClusterFacts {
    KeyedRandom draws();

    SimNetwork network();

    Probes probes();

    ServerOracles oracles();

    /** Null unless the application is durable. */
    ServedDatabases databases();

    /** A fault has failed a machine's checkpoint, so members that need one wait until it tries again. */
    void checkpointFailed(int node);

    /**
     * Schedules an action.
     *
     * @param node the machine on which it runs; 0 for a client
     */
    void schedule(long atNanos, int node, Runnable action);

    /** Passes an event to the run's listener, if there is one. */
    void emit(Supplier<RunEvent> event);

    /** The server of a machine; null while it is down. */
    SimServer server(int node);

    /** Lets the process of a machine handle its inputs, unless it is paused. */
    void run(int node);

    boolean isPaused(int node);

    /** A server asks its replica for a membership change. */
    void membershipAsked(int node, MembershipChange change);

    /** A replica reports the outcome of a membership change to its server. */
    void membershipAnswered(int node, MembershipChange change, ProposalOutcome outcome);

    /** A client's request has reached a server. It may trigger faults and actions. */
    void onRequest(int node, Request<?> request);

    /** Whether a machine passes its readiness probe, without the read. */
    boolean isReady(int node);

    /** Whether a running node lacks entries that the leader has compacted. */
    boolean needsSnapshot(int node);

    /** A replica reports the outcome of a proposal to its server. */
    void onProposalEnded(ProposalOutcome outcome);

    /** A server has answered a call with a backup, whose files last until this returns. */
    void onBackup(MaintenanceRequest.Captured backup);
}
