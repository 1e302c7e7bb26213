package dev.seaworthy.kv.members;

import dev.seaworthy.kv.store.KvStateMachine;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;

/**
 * The totals of a {@link CompositeStateMachine}. Immutable.
 *
 * @param revision the store's revision
 * @param compactedRevision the revision of the last compaction; 0 if there was none
 * @param keys the number of keys present
 * @param hasApplicationState whether a command was ever applied to a state machine beside the store
 */
public record StateSummary(long revision, long compactedRevision, int keys, boolean hasApplicationState) {
    /** The summary of a state in memory. */
    public static StateSummary of(CompositeStateMachine state) {
        var store = state.store();
        return new StateSummary(store.revision(), store.compactedRevision(), store.size(), state.hasApplicationState());
    }

    /**
     * Reads the summary from the beginning of a snapshot, in constant memory. The rest is neither read nor verified.
     *
     * @throws IOException if the stream cannot be read, or is no snapshot of a version that this release knows
     */
    public static StateSummary read(InputStream snapshot) throws IOException {
        DataInputStream in = new DataInputStream(snapshot);
        int version = in.readUnsignedByte();
        if (version != 'M' && version != 'S') {
            throw new IOException("its state has version " + version + ", which this release does not know");
        }
        in.skipNBytes(2 * Long.BYTES); // lastApplied and timeNanos
        in.skipNBytes(in.readInt()); // the member records
        DataInputStream store = version == 'M' ? in : new DataInputStream(new ChunkedInputStream(in));
        if (store.readByte() == KvStateMachine.LARGE_TRANSACTIONS_PREFIX) {
            store.skipNBytes(1); // the store's version
        }
        store.skipNBytes(Long.BYTES); // the store's lastApplied
        return new StateSummary(store.readLong(), store.readLong(), store.readInt(), version == 'S');
    }
}
