package dev.seaworthy.typed.store;

import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.engine.machine.IncompatibleStateException;
import dev.seaworthy.engine.session.SortedTree;
import dev.seaworthy.engine.session.StateDigest;
import dev.seaworthy.storage.leveldb.LevelDbSnapshot;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The whole state of a service. Immutable. All but the rows is stored as the <i>header</i>: the format as a byte, and
 * then the digest of the rows and the other components, big-endian.
 *
 * @param position the index of the last command or timer; 0 if there was none
 * @param version the cluster's version at that entry
 * @param epochMillis the time that its rules got
 */
public record State(Rows rows, long position, int version, long epochMillis) {
    public static final State EMPTY = new State(Rows.EMPTY, 0, 1, 0);

    static final byte[] HEADER_KEY = {0, 0};

    /** Has a value while timers and outboxes are suspended. Like the header, it is no row. */
    @SuppressWarnings("MutablePublicArray") // keys are arrays, and no one changes them
    public static final byte[] SUSPENDED_KEY = {0, 2};

    private static final byte FORMAT = 1;

    public State with(Rows changed) {
        return new State(changed, position, version, epochMillis);
    }

    public StateDigest digest() {
        return StateDigest.of(
                new Digest().add(rows.digest()).add(position).add(version).add(epochMillis));
    }

    byte[] header() {
        return ByteBuffer.allocate(1 + 3 * Long.BYTES + Integer.BYTES)
                .put(FORMAT)
                .putLong(rows.digest())
                .putLong(position)
                .putInt(version)
                .putLong(epochMillis)
                .array();
    }

    static State of(byte[] header, SortedTree<byte[], byte[]> changes, LevelDbSnapshot base) {
        if (header == null) {
            throw new IllegalArgumentException("the state of the service has lost its header");
        } else if (header[0] != FORMAT) {
            throw new IncompatibleStateException("a newer release has written the state of the service: use that one");
        }
        ByteBuffer in = ByteBuffer.wrap(header).position(1);
        return new State(new Rows(changes, base, in.getLong()), in.getLong(), in.getInt(), in.getLong());
    }

    /** What a database holds. Valid until the snapshot is closed. */
    public static State of(LevelDbSnapshot stored) {
        return of(stored.get(HEADER_KEY), Rows.EMPTY.changes(), stored);
    }

    /** Writes the snapshot of a state in memory. That has none of the engine's records. */
    public void writeTo(OutputStream out) throws IOException {
        RowCursor pairs = PairStream.allOf(rows.with(HEADER_KEY, null, header()));
        PairStream.write(() -> TableDatabase.nextExceptRecords(pairs), out, Long.MAX_VALUE);
    }

    /** Reads and verifies such a state. */
    public static State read(InputStream in) throws IOException {
        StateVerifier verifier = new StateVerifier();
        AtomicReference<Rows> pairs = new AtomicReference<>(Rows.EMPTY);
        PairStream.read(
                in, verifier.andThen((key, value) -> pairs.set(pairs.get().with(key, value, 0))));
        verifier.requireComplete();
        byte[] header = pairs.get().get(HEADER_KEY);
        State state = of(header, null, null);
        Rows rows = pairs.get().with(HEADER_KEY, header, null);
        return state.with(new Rows(rows.changes(), null, state.rows().digest(), rows.bytes()));
    }
}
