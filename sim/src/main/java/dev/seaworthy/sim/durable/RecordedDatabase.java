package dev.seaworthy.sim.durable;

import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.sim.application.ApplicationCode;
import dev.seaworthy.sim.application.CallRecorder;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;

/** A durable state machine whose calls are recorded. Not thread safe. */
class RecordedDatabase extends CallRecorder implements DurableStateMachine {
    private final DurableStateMachine machine;
    private final ApplicationCode.Dump dump;
    private boolean closed;

    RecordedDatabase(DurableStateMachine machine, ApplicationCode.Dump dump) {
        super(Objects.requireNonNull(machine, "the factory returned null instead of a DurableStateMachine"));
        this.machine = machine;
        this.dump = dump;
    }

    /** The committed state as text. */
    final String state() throws Exception {
        return Objects.requireNonNull(dump.of(machine), "the dump of the state is null");
    }

    @Override
    public void commit(int slot, byte[] record) throws Exception {
        machine.commit(slot, record);
    }

    @Override
    public byte[] readRecord(int slot) throws Exception {
        return machine.readRecord(slot);
    }

    @Override
    public void sync() throws Exception {
        machine.sync();
    }

    @Override
    public CheckpointWriter checkpoint(Path directory) throws Exception {
        return machine.checkpoint(directory);
    }

    @Override
    public void verifyCheckpoint(Path directory) throws Exception {
        machine.verifyCheckpoint(directory);
    }

    @Override
    public Optional<byte[]> scrub(byte[] position) throws Exception {
        return machine.scrub(position);
    }

    @Override
    public boolean checkpointsLinkFiles() {
        return machine.checkpointsLinkFiles();
    }

    @Override
    public boolean isBatchFull() {
        return machine.isBatchFull();
    }

    @Override
    public OptionalLong stateDigest() {
        return machine.stateDigest();
    }

    /** May be repeated. */
    @Override
    public void close() throws Exception {
        if (!closed) {
            closed = true;
            machine.close();
        }
    }
}
