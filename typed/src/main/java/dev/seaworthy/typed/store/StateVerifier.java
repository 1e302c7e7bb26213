package dev.seaworthy.typed.store;

import java.io.IOException;
import java.util.Arrays;
import java.util.function.BiConsumer;

/** Compares all pairs of a state with the digest that its commands have left in the header. Not thread safe. */
final class StateVerifier implements BiConsumer<byte[], byte[]> {
    private byte[] header;
    private long digest;

    @Override
    public void accept(byte[] key, byte[] value) {
        header = Arrays.equals(key, State.HEADER_KEY) ? value : header;
        digest += Rows.digestOf(key, value);
    }

    void requireComplete() throws IOException {
        if (State.of(header, null, null).rows().digest() != digest) {
            throw new IOException("the tables of the service do not match their digest: rows were lost or changed");
        }
    }
}
