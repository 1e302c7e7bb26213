package com.example;

import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.host.StateMachine;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

/** Counts its commands. Every answer is the count, as 64 bits. */
final class Counter implements StateMachine {
    private long count;

    @Override
    public byte[] apply(long index, long timeNanos, byte[] command) {
        count++;
        return encoded();
    }

    @Override
    public byte[] query(byte[] query) {
        return encoded();
    }

    @Override
    public SnapshotView snapshot() {
        byte[] captured = encoded();
        return out -> out.write(captured);
    }

    @Override
    public void restore(InputStream in) throws IOException {
        count = new DataInputStream(in).readLong();
    }

    private byte[] encoded() {
        return ByteBuffer.allocate(Long.BYTES).putLong(count).array();
    }

    static long decode(byte[] answer) {
        return ByteBuffer.wrap(answer).getLong();
    }
}
