package dev.seaworthy.sim.server;

import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.host.StateMachine;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

/** The application beside the store: counts its commands, and answers everything with the count. */
public final class CounterMachine implements StateMachine {
    private long count;

    /** Called by each restore. */
    Runnable onRestore = () -> {};

    @Override
    public byte[] apply(long index, long timeNanos, byte[] command) {
        count++;
        return encoded();
    }

    @Override
    public byte[] query(byte[] query) {
        return encoded();
    }

    long count() {
        return count;
    }

    private byte[] encoded() {
        return ByteBuffer.allocate(Long.BYTES).putLong(count).array();
    }

    @Override
    public SnapshotView snapshot() {
        byte[] state = encoded();
        return out -> out.write(state);
    }

    @Override
    public void restore(InputStream in) throws IOException {
        onRestore.run();
        count = new DataInputStream(in).readLong();
    }
}
