package dev.seaworthy.cli.embedded;

import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.machine.InMemoryStateMachine;
import java.io.IOException;
import java.io.InputStream;

/** The counter in memory. */
public final class MemoryCounter extends CounterLogic implements InMemoryStateMachine {
    @Override
    public byte[] query(byte[] query) {
        return bytes(value);
    }

    @Override
    public SnapshotView snapshot() {
        byte[] captured = bytes(value);
        return out -> out.write(captured);
    }

    @Override
    public void restore(InputStream in) throws IOException {
        value = number(in.readAllBytes());
    }
}
