package dev.seaworthy.example;

import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.host.StateMachine;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;

/** The state machine of the README: every command adds one. */
class ReplicatedCounter implements StateMachine {
    private BigInteger count = BigInteger.ZERO;

    @Override
    public byte[] apply(long index, long timeNanos, byte[] command) {
        count = count.add(BigInteger.ONE);
        return count.toByteArray();
    }

    @Override
    public byte[] query(byte[] query) {
        return count.toByteArray();
    }

    @Override
    public SnapshotView snapshot() {
        byte[] state = count.toByteArray();
        return out -> out.write(state);
    }

    @Override
    public void restore(InputStream in) throws IOException {
        count = new BigInteger(in.readAllBytes());
    }
}
