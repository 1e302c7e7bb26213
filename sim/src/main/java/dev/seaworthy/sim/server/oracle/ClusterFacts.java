package dev.seaworthy.sim.server.oracle;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.host.Replica;
import dev.seaworthy.server.ServerUsage;
import dev.seaworthy.sim.availability.ServiceModel;
import dev.seaworthy.sim.oracle.ghost.ViolationSink;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.scenario.ServerSpec;
import dev.seaworthy.sim.world.FaultInjector;
import dev.seaworthy.sim.world.Machine;

/** What the oracles of calls know about the cluster from the engine's ghost state. Times are virtual nanoseconds. */
public interface ClusterFacts extends ViolationSink {
    Scenario scenario();

    /** The scenario's server. */
    ServerSpec spec();

    long now();

    Machine machine(int node);

    FaultInjector faults();

    /** The replica of a running node. Whether it is rightly stalled is judged by {@code StallOracle}. */
    Replica replica(int node);

    /** The committed entry at an index. */
    LogEntry committedEntry(long index);

    /** The highest index that any replica has committed. */
    long committedIndex();

    /** The highest count of the durable application that any database has had; 0 without such an application. */
    long countInDatabases();

    /** The index of the last entry that a node has applied; 0 while it is down. */
    long appliedIndex(int node);

    /** When a node last replaced its state by a snapshot; negative if it never has. */
    long restoredNanos(int node);

    /** The leader as far as a running node knows; 0 if it knows none. */
    long leaderKnownTo(int node);

    /** Whether a node runs, leads in this term, and is not stopping. */
    boolean leads(int node, long term);

    /** What the server of a running node holds. */
    ServerUsage usage(int node);

    /** How many checkpoints of its database a member has on its disk. */
    int checkpoints(int node);

    /** The member that a machine is with its current disk. */
    Member member(int node);

    /** The newest committed configuration. */
    Configuration configuration();

    /** Whether a server has asked for this configuration. The operator's changes bypass the servers. */
    boolean wasAskedByServer(Configuration target);

    /** Whether a machine, with its current disk, is in the newest committed configuration. */
    boolean isMember(int node);

    /** Which members must serve, and since when. */
    ServiceModel service();

    /** When a log last had so many pending writes that it has refused more; negative if none ever had. */
    long logFullNanos();

    /** Whether a running node shuts down or has halted. */
    boolean isStopping(int node);

    /** When a fault last failed a checkpoint; negative if none ever has. */
    long checkpointFailedNanos();
}
