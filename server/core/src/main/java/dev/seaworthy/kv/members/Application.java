package dev.seaworthy.kv.members;

import static dev.seaworthy.kv.members.ChunkedOutputStream.PIECE_BYTES;

import dev.seaworthy.engine.application.ApplicationLimits;
import dev.seaworthy.engine.application.ApplicationStateMachine;
import dev.seaworthy.engine.application.HostedApplication;
import dev.seaworthy.engine.durable.DurableApplication;
import dev.seaworthy.engine.host.IncrementalWork;
import dev.seaworthy.engine.host.SnapshotLoader;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.host.StateMachine;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;

/**
 * The state machine that a cluster runs beside its store, with the sessions of its clients. Programs that only verify
 * or restore backups do not have its code, and keep its state as bytes.
 */
final class Application {

    /** Null if this program does not have it. */
    private final HostedApplication machine;
    /** Its state if this program does not have it. */
    private List<byte[]> pieces = List.of();
    /** Null unless that state is in a file instead. */
    private SnapshotView external;

    Application(StateMachine machine) {
        if (machine != null && machine.lastApplied() != 0) {
            throw new IllegalArgumentException("the state machine has applied entry " + machine.lastApplied()
                    + " already, but a server rebuilds it from snapshot and log: give it an empty one, or implement"
                    + " DurableStateMachine");
        }
        this.machine = machine == null || machine instanceof HostedApplication
                ? (HostedApplication) machine
                : new ApplicationStateMachine(machine, ApplicationLimits.DEFAULT);
    }

    /** @throws IllegalArgumentException if this program does not have it */
    HostedApplication machine() {
        if (machine == null) {
            throw new IllegalArgumentException("the cluster runs a state machine beside its store, which this process"
                    + " does not have: name its class with --state-machine");
        }
        return machine;
    }

    boolean hasMachine() {
        return machine != null;
    }

    boolean hasState() {
        return machine == null ? external != null || !pieces.isEmpty() : machine.lastApplied() > 0;
    }

    long databaseIndex() {
        return pieces.isEmpty() ? 0 : DurableApplication.decodeSnapshot(pieces.get(0));
    }

    void setDatabaseIndex(long index) {
        pieces = index == 0 ? List.of() : List.of(DurableApplication.encodeSnapshot(index));
        external = null;
    }

    void setExternalState(SnapshotView state) {
        pieces = List.of();
        external = state;
    }

    SnapshotView snapshot() {
        if (machine != null) {
            return machine.snapshot();
        } else if (external != null) {
            return external;
        }
        List<byte[]> kept = pieces;
        return out -> {
            for (byte[] piece : kept) {
                out.write(piece);
            }
        };
    }

    /** Does as much of {@link #restore} as may run on another thread. */
    SnapshotLoader.Installer load(InputStream in) throws IOException {
        SnapshotLoader loader = IncrementalWork.of(machine).snapshotLoader();
        return loader != null && machine.restoresInBackground() ? loader.load(in) : () -> restore(in);
    }

    /** Reads the state to the end of the stream. */
    void restore(InputStream in) throws IOException {
        if (machine != null) {
            machine.restore(in);
            return;
        }
        List<byte[]> read = new ArrayList<>();
        for (byte[] piece = in.readNBytes(PIECE_BYTES); piece.length > 0; piece = in.readNBytes(PIECE_BYTES)) {
            read.add(piece);
        }
        if (read.isEmpty()) {
            throw new IllegalArgumentException("the snapshot ends before the application's state");
        }
        pieces = read;
        external = null;
    }
}
