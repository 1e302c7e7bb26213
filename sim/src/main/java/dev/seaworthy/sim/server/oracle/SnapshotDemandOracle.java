package dev.seaworthy.sim.server.oracle;

import static dev.seaworthy.sim.event.Sentence.index;
import static dev.seaworthy.sim.event.Sentence.node;

import dev.seaworthy.kv.mvcc.StoreView;
import dev.seaworthy.sim.oracle.ghost.ViolationSink;

/**
 * Checks that a process takes a snapshot right after authentication was switched. Until a member has found a leader,
 * its snapshot alone says whether calls need a user. Not thread safe.
 */
public final class SnapshotDemandOracle {
    private static final String SNAPSHOT_DEMAND = "SnapshotDemand";

    private final int node;
    private final ViolationSink sink;
    private boolean hasAuthentication;

    /** The last entry that has switched it, if no snapshot covers it; otherwise 0. */
    private long uncoveredIndex;

    /** Whether that entry was applied in the current run. The replica gets the request in the next one. */
    private boolean fresh;

    private boolean saving;

    /** Creates the oracle of a process that starts. */
    public SnapshotDemandOracle(int node, ViolationSink sink) {
        this.node = node;
        this.sink = sink;
    }

    /** The process has applied an entry, with this state of the store. */
    public void applied(long index, StoreView store) {
        if (store.auth().enabled() != hasAuthentication) {
            hasAuthentication = !hasAuthentication;
            uncoveredIndex = index;
            fresh = true;
        }
    }

    /** The process has restored a snapshot, with this state of the store. */
    public void restored(StoreView store) {
        hasAuthentication = store.auth().enabled();
        uncoveredIndex = 0;
    }

    /** The log starts with a snapshot from the leader, which covers all that the process has applied. */
    public void installed() {
        uncoveredIndex = 0;
    }

    /** The process has captured all that it has applied. */
    public void captured() {
        uncoveredIndex = 0;
        saving = true;
    }

    /** The captured snapshot is durable, so that the process can take another one. */
    public void saved() {
        saving = false;
    }

    /** The replica has run, and has not halted. */
    public void ran() {
        if (uncoveredIndex != 0 && !fresh && !saving) {
            sink.report(
                    SNAPSHOT_DEMAND,
                    "NOT_TAKEN",
                    node(node),
                    " takes no snapshot, although the command at ",
                    index(uncoveredIndex),
                    " has switched authentication");
        }
        fresh = false;
    }
}
