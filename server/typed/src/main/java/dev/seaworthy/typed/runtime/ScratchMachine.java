package dev.seaworthy.typed.runtime;

import dev.seaworthy.engine.durable.Convertible;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.machine.CommandContext;
import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.storage.leveldb.LevelDbSnapshot;
import dev.seaworthy.typed.store.Checkpoints;
import dev.seaworthy.typed.store.Rows;
import dev.seaworthy.typed.store.State;
import dev.seaworthy.typed.store.TableDatabase;
import dev.seaworthy.typed.store.WriteBufferBudget;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;

/**
 * Any service without its rules, with its tables in a scratch database. That is never resumed after a failure, so
 * changes are written whenever they take much memory. Not thread safe.
 */
public final class ScratchMachine extends MachineWithoutRules implements Convertible.Machine, SortedPairs {
    private static final long CHANGED_BYTES_MAX = 4 << 20;
    private static final long WRITE_BUFFER_BYTES = 48 << 20;

    private final TableDatabase database;
    private final OutcomeListener listener;
    private final OutcomeChecker outcomes = new OutcomeChecker();
    private LevelDbSnapshot stored;
    private State state;
    private long changedBytes;

    private ScratchMachine(TableDatabase database, OutcomeListener listener) {
        this.database = database;
        this.listener = listener;
    }

    /** Stands in for every service. */
    public static Convertible anyService(OutcomeListener listener) {
        return directory -> open(directory, listener);
    }

    /** Opens a directory that is empty, has a database, or has a checkpoint. */
    public static ScratchMachine open(Path directory, OutcomeListener listener) throws IOException {
        ScratchMachine machine =
                new ScratchMachine(TableDatabase.open(directory, new WriteBufferBudget(WRITE_BUFFER_BYTES)), listener);
        try {
            machine.reload();
            return machine;
        } catch (RuntimeException e) {
            machine.close();
            throw e;
        }
    }

    private void reload() {
        LevelDbSnapshot previous = stored;
        stored = database.snapshot();
        if (previous != null) {
            previous.close();
        }
        state = State.of(stored);
        changedBytes = 0;
    }

    /** Valid until the next change. */
    public State state() {
        return state;
    }

    @Override
    public byte[] applyOutcome(CommandContext context, String timerId, InputStream bytes) {
        CallOutcome outcome = CallOutcome.read(bytes);
        State next = outcome.applyTo(state, context.index(), outcomes);
        listener.onOutcome(context.index(), outcome, state.rows());
        state = next;
        outcome.effects().forEach(it -> it.applyTo(context));
        for (CallOutcome.Change change : outcome.changes()) {
            changedBytes += (long) change.key().length + change.value().length + Rows.OVERHEAD_BYTES;
        }
        storeIfLarge();
        return Reply.withPosition(next.position(), outcome.reply());
    }

    private void storeIfLarge() {
        if (changedBytes >= CHANGED_BYTES_MAX) {
            database.store(state);
            reload();
        }
    }

    @Override
    public Rows rows() {
        return state.rows();
    }

    @Override
    public void put(byte[] key, byte[] value) {
        state = state.with(state.rows().with(key, value, 0));
        changedBytes += (long) key.length + value.length + Rows.OVERHEAD_BYTES;
        storeIfLarge();
    }

    @Override
    public void suspend() {
        state = state.with(state.rows().with(State.SUSPENDED_KEY, null, new byte[] {'1'}));
    }

    @Override
    public SnapshotView snapshot() {
        return state::writeTo;
    }

    @Override
    public void restore(InputStream in) throws IOException {
        database.importSnapshot(in);
        reload();
    }

    @Override
    public void commit(int slot, byte[] record) {
        database.commit(state, slot, record);
        reload();
    }

    @Override
    public byte[] readRecord(int slot) {
        return stored.get(TableDatabase.recordKey(slot));
    }

    @Override
    public void sync() {
        database.store(state);
        database.sync();
        reload();
    }

    @Override
    public DurableStateMachine.CheckpointWriter checkpoint(Path directory) throws IOException {
        Checkpoints.write(stored, directory);
        return DurableStateMachine.CheckpointWriter.DONE;
    }

    @Override
    public void verifyCheckpoint(Path directory) throws IOException {
        Checkpoints.verify(directory);
    }

    @Override
    public void close() {
        if (stored != null) {
            stored.close();
        }
        database.close();
    }
}
