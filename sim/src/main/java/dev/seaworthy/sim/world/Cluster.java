package dev.seaworthy.sim.world;

import dev.seaworthy.checker.History;
import dev.seaworthy.sim.scenario.Fault;
import dev.seaworthy.sim.scenario.FaultKind;
import java.util.SortedMap;
import java.util.function.BiConsumer;

/** The processes of a {@link World} with their clients and oracles: members, or hosts of many groups. */
public interface Cluster {
    /** What a run has done, as its result reports it. */
    record Counts(
            long elections, long commits, long operations, long unknownOperations, SortedMap<String, Long> faults) {}

    /** Starts the processes, the world's faults and the clients. */
    void start();

    Node node(int id);

    /** The node that a fault strikes, given the one that it names or that has triggered it; 0 for all. */
    default int target(Fault fault, int node) {
        return node;
    }

    /** Whether the cluster must be able to tolerate this loss of data now. */
    boolean toleratesLoss(FaultKind kind, int node);

    void onFaultBegun(Fault fault, int node);

    /** All faults have ended. */
    default void onHealed() {}

    /** A node has handled an event. */
    default void afterEvent(int node) {}

    /** Whether it has come to rest for the last time. */
    boolean isFinished();

    /** Fires the application's timers that the run was too short for. Called once, if it ends without a violation. */
    void fireRemainingTimers();

    /** Emits a {@link dev.seaworthy.sim.event.RunNote} for each replica. Called once, if a traced run has failed. */
    void describeReplicas();

    /** Deletes the files of the run. Called also after an exception. */
    void close();

    /**
     * Makes the final checks, after {@link #close}.
     *
     * @param judged gets a history that was checked, and the numbers of its operations in the timeline; may be null
     */
    Counts finish(BiConsumer<History, int[]> judged);

    /** The clients' history so far. With hosts, that of the group that the violation concerns. */
    History history();
}
