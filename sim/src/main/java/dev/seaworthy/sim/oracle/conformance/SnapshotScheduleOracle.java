package dev.seaworthy.sim.oracle.conformance;

import static dev.seaworthy.sim.event.Sentence.node;

import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.host.ReplicaOptions;
import dev.seaworthy.sim.application.CallRecorder;
import dev.seaworthy.sim.oracle.ghost.ViolationSink;
import java.util.function.IntSupplier;

/**
 * Checks that a process takes its snapshots when {@link ReplicaOptions} says: none is left out, and none comes earlier.
 * Not thread safe.
 */
public final class SnapshotScheduleOracle {
    static final String SNAPSHOT_SCHEDULE = "SnapshotSchedule";

    /** What an entry counts beyond its payload. */
    public static final int ENTRY_BYTES = 64;

    private final ReplicaOptions options;
    private final int node;
    private final IntSupplier requests;
    private final ViolationSink sink;

    // Applied since the last snapshot.
    private long entries;
    private long entryBytes;

    // The size of the last snapshot. If one is restored while another is saved, either may count as the last.
    private long snapshotBytesMin;
    private long snapshotBytesMax;

    /** Each schema of a state in memory requests a snapshot, from which the next start checks it. */
    private int schemas;

    /** For how many runs that snapshot could have been taken; -1 if none is due. */
    private int runsWithUnsavedSchema = -1;

    /** The snapshots that may be taken to replace a damaged one, or to correct a learner. */
    private int repairs;

    private int requestsUsed;
    private boolean saving;

    /** From a capture until the end of the turn in which the replica learns that it is saved. */
    private boolean capturing;

    /**
     * Creates the oracle of a process that starts, and whose release takes snapshots.
     *
     * @param requests how many snapshots may have been requested so far
     */
    public SnapshotScheduleOracle(ReplicaOptions options, int node, IntSupplier requests, ViolationSink sink) {
        this.options = options;
        this.node = node;
        this.requests = requests;
        this.sink = sink;
    }

    /**
     * The process has applied an entry.
     *
     * @param inMemory null unless it runs a user's state machine in memory
     */
    public void applied(LogEntry entry, CallRecorder inMemory) {
        entries++;
        entryBytes += ENTRY_BYTES + entry.payload().length;
        if (inMemory != null && inMemory.schemaIndex() == entry.index()) {
            schemas++;
            runsWithUnsavedSchema = 0;
        }
    }

    /** The process has restored a snapshot of this size. */
    public void restored(long bytes) {
        if (!capturing) {
            forgetSize();
        }
        addSize(bytes);
        runsWithUnsavedSchema = -1;
        entries = 0;
        entryBytes = 0;
    }

    /** The process has captured all that it has applied. */
    public void captured() {
        if (!isDue(snapshotBytesMin) && ++requestsUsed - schemas - repairs > requests.getAsInt()) {
            report("TOO_EARLY", " takes a snapshot after only ", snapshotBytesMin);
        }
        entries = 0;
        entryBytes = 0;
        forgetSize();
        runsWithUnsavedSchema = -1;
        saving = true;
        capturing = true;
    }

    /** The captured snapshot, of this size, is durable. */
    public void saved(long bytes) {
        addSize(bytes);
        saving = false;
    }

    /** The captured snapshot will not be saved. */
    public void cancelled() {
        saving = false;
    }

    /** The replica has run, and has not halted. */
    public void ran() {
        capturing = saving;
        // The request is made at the end of one run, and carried out in the next.
        if (!saving && (isDue(snapshotBytesMax) || runsWithUnsavedSchema >= 0 && ++runsWithUnsavedSchema > 1)) {
            report("OVERDUE", " takes no snapshot after ", snapshotBytesMax);
        }
    }

    private void forgetSize() {
        snapshotBytesMin = Long.MAX_VALUE;
        snapshotBytesMax = 0;
    }

    private void addSize(long bytes) {
        snapshotBytesMin = Math.min(snapshotBytesMin, bytes);
        snapshotBytesMax = Math.max(snapshotBytesMax, bytes);
    }

    private boolean isDue(long snapshotBytes) {
        if (options.snapshotLogBytesMax() == 0) {
            return entries >= options.snapshotEntries();
        }
        return entryBytes >= options.snapshotLogBytesMax()
                || entries >= options.snapshotEntries() && entryBytes >= 2 * snapshotBytes;
    }

    private void report(String culprit, String what, long snapshotBytes) {
        sink.report(
                SNAPSHOT_SCHEDULE,
                culprit,
                node(node),
                what,
                entries + " entries of " + entryBytes + " bytes; the last one had " + snapshotBytes + " bytes");
    }

    /** A snapshot may be taken early, to replace a damaged one or to correct a learner. */
    public void repairs() {
        repairs++;
    }
}
