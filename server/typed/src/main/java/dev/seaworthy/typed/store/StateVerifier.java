package dev.seaworthy.typed.store;

import dev.seaworthy.engine.machine.DataCorruption;
import dev.seaworthy.storage.DamagedStoreException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.function.BiConsumer;

/** Compares all pairs of a state with the digest that its commands have left in the header. Not thread safe. */
public final class StateVerifier implements BiConsumer<byte[], byte[]> {
    static final String MISMATCH = "the tables of the service do not match their digest: rows were lost or changed";

    private byte[] header;
    private long digest;

    StateVerifier() {}

    @Override
    public void accept(byte[] key, byte[] value) {
        header = Arrays.equals(key, State.HEADER_KEY) ? value : header;
        digest += Rows.digestOf(key, value);
    }

    /** Reads all rows. Throws a {@link DataCorruption} if they are in a database and do not match their digest. */
    public static void verify(Rows rows) {
        StateVerifier verifier = new StateVerifier();
        RowCursor pairs = PairStream.allOf(rows);
        for (Map.Entry<byte[], byte[]> pair = pairs.next(); pair != null; pair = pairs.next()) {
            verifier.accept(pair.getKey(), pair.getValue());
        }
        if (verifier.digest != rows.digest()) {
            throw rows.base() == null
                    ? new IllegalStateException(MISMATCH)
                    : rows.base().damaged(MISMATCH);
        }
    }

    boolean hasHeader() {
        return header != null;
    }

    boolean isComplete() {
        return State.of(header, null, null).rows().digest() == digest;
    }

    void requireComplete() throws IOException {
        if (!isComplete()) {
            throw new IOException(MISMATCH);
        }
    }

    /** The same for the pairs of the database in a folder. */
    void requireComplete(Path folder) {
        if (!isComplete()) {
            throw new DamagedStoreException(folder, DamagedStoreException.WHOLE_FILE, "is damaged: " + MISMATCH, null);
        }
    }
}
