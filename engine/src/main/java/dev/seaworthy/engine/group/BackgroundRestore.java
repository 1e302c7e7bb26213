package dev.seaworthy.engine.group;

import dev.seaworthy.engine.host.IncrementalWork;
import dev.seaworthy.engine.host.SnapshotLoader;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.host.StateMachine;
import java.io.IOException;
import java.io.InputStream;

/**
 * Restores a leader's snapshot on a thread of the store, so that a large one does not hold up the other groups. The
 * replica does not call the state machine in the meantime.
 */
record BackgroundRestore(StateMachine machine) implements StateMachine, IncrementalWork {
    @Override
    public SnapshotLoader snapshotLoader() {
        return in -> {
            machine.restore(in);
            return () -> {};
        };
    }

    @Override
    public byte[] apply(long index, long timeNanos, byte[] command) {
        return machine.apply(index, timeNanos, command);
    }

    @Override
    public byte[] query(byte[] query) {
        return machine.query(query);
    }

    @Override
    public SnapshotView snapshot() {
        return machine.snapshot();
    }

    @Override
    public void restore(InputStream in) throws IOException {
        machine.restore(in);
    }

    @Override
    public long lastApplied() {
        return machine.lastApplied();
    }

    @Override
    public boolean sharesArrays() {
        return machine.sharesArrays();
    }
}
