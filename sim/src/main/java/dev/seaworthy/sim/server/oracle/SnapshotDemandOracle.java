package dev.seaworthy.sim.server.oracle;

import static dev.seaworthy.sim.event.Sentence.index;
import static dev.seaworthy.sim.event.Sentence.node;

import dev.seaworthy.kv.mvcc.StoreView;
import dev.seaworthy.sim.oracle.ghost.ViolationSink;
import dev.seaworthy.sim.scenario.Scenario;

/**
 * Checks that a process takes a snapshot right after a command whose effect a restart must see at once. Release 0.1.0
 * would skip the first lease or user in the log, but refuses a snapshot that has one. And until a member has found a
 * leader, its snapshot alone says whether calls need a user. Not thread safe.
 */
public final class SnapshotDemandOracle {
    private static final String SNAPSHOT_DEMAND = "SnapshotDemand";

    /** What a restart must know of the store before it has read the log. */
    private record Features(boolean leasesOrUsers, boolean authentication) {}

    private final boolean hasApplication;
    private final int node;
    private final ViolationSink sink;
    private Features features = new Features(false, false);

    /** The last entry that has changed the features, if no snapshot covers it; otherwise 0. */
    private long uncoveredIndex;

    /** Whether that entry was applied in the current run. The replica gets the request in the next one. */
    private boolean fresh;

    private boolean saving;

    /** Creates the oracle of a process that starts. */
    public SnapshotDemandOracle(Scenario scenario, int node, ViolationSink sink) {
        hasApplication = scenario.server() != null && scenario.server().applicationPpm() > 0;
        this.node = node;
        this.sink = sink;
    }

    private Features featuresOf(StoreView store) {
        // Release 0.1.0 also refuses a snapshot with the state of an application, which may have come first.
        boolean leasesOrUsers =
                !hasApplication && (store.hasLeases() || store.auth().hasEverChanged());
        return new Features(leasesOrUsers, store.auth().enabled());
    }

    /** The process has applied an entry, with this state of the store. */
    public void applied(long index, StoreView store) {
        Features now = featuresOf(store);
        if (!now.equals(features)) {
            features = now;
            uncoveredIndex = index;
            fresh = true;
        }
    }

    /** The process has restored a snapshot, with this state of the store. */
    public void restored(StoreView store) {
        features = featuresOf(store);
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
                    " has added the first lease or user, or has switched authentication");
        }
        fresh = false;
    }
}
