package dev.seaworthy.engine.group;

import dev.seaworthy.engine.digest.DigestSource;
import dev.seaworthy.engine.host.IncrementalWork;
import dev.seaworthy.engine.host.SnapshotLoader;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.host.StateMachine;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Restores a leader's snapshot on a thread of the store, so that a large one holds up neither the replica's messages
 * nor other groups. The replica does not call the state machine in the meantime. Not part of the supported API.
 */
@ApiStatus.Internal
public record BackgroundRestore(StateMachine machine, SnapshotLoader snapshotLoader)
        implements StateMachine, IncrementalWork, DigestSource.Provider {
    /** For a state machine that only its replica uses. One that has a loader is returned as it is. */
    public static StateMachine of(StateMachine machine) {
        if (IncrementalWork.of(machine).snapshotLoader() != null) {
            return machine;
        }
        return new BackgroundRestore(machine, in -> {
            machine.restore(in);
            return () -> {};
        });
    }

    /** The same, if the state machine {@linkplain StateMachine#restoresInBackground allows it}. */
    public static StateMachine ifAllowed(StateMachine machine) {
        return machine.restoresInBackground() ? of(machine) : machine;
    }

    /** For one that the host's thread reads at any time: the other thread only reads the file. */
    static StateMachine ofShared(StateMachine machine) {
        return new BackgroundRestore(machine, in -> {
            byte[] content = in.readAllBytes();
            return () -> machine.restore(new ByteArrayInputStream(content));
        });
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
    public DigestSource digestSource() {
        return DigestSource.of(machine);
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
