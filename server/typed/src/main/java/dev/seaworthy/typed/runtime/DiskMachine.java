package dev.seaworthy.typed.runtime;

import dev.seaworthy.engine.durable.Audited;
import dev.seaworthy.engine.evaluation.EvaluatingHandler;
import dev.seaworthy.engine.evaluation.Evaluator;
import dev.seaworthy.engine.machine.CommandContext;
import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.storage.leveldb.LevelDbSnapshot;
import dev.seaworthy.typed.store.Checkpoints;
import dev.seaworthy.typed.store.State;
import dev.seaworthy.typed.store.TableDatabase;
import dev.seaworthy.typed.store.WriteBufferBudget;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;

/** A service with its tables in LevelDB. The changes of a batch stay on the heap until it is committed. */
public final class DiskMachine implements DurableStateMachine, EvaluatingHandler, Audited {
    private static final long BATCH_BYTES_MAX = 4 << 20;

    private final Dispatcher dispatcher;
    private final TableDatabase database;
    private final DatabaseViews views;
    private final Evaluator evaluator;

    /** What the open batch is based on. */
    private LevelDbSnapshot committed;

    private DiskMachine(Definition definition, TableDatabase database) {
        dispatcher = new Dispatcher(definition, CallObserver.NONE);
        this.database = database;
        views = new DatabaseViews(database);
        evaluator = new ServiceEvaluator(dispatcher, views::viewFor, CallObserver.NONE);
        committed = database.snapshot();
    }

    public static DiskMachine open(Definition definition, Path directory, WriteBufferBudget budget) throws IOException {
        DiskMachine machine = new DiskMachine(definition, TableDatabase.open(directory, budget));
        try {
            machine.dispatcher.open(State.of(machine.committed));
            machine.dispatcher.schemas.check(machine.dispatcher.state());
            return machine;
        } catch (RuntimeException e) {
            machine.close();
            throw e;
        }
    }

    @Override
    public byte[] apply(CommandContext context, byte[] command) {
        return dispatcher.replay(context, command);
    }

    @Override
    public void onTimer(CommandContext context, String timerId) {
        dispatcher.onTimer(context, timerId);
    }

    @Override
    public Evaluator evaluator() {
        dispatcher.trustSenders();
        return evaluator;
    }

    @Override
    public byte[] applyOutcome(CommandContext context, String timerId, InputStream outcome) {
        return dispatcher.applyOutcome(context, outcome);
    }

    @Override
    public int version() {
        return dispatcher.definition.contract.version();
    }

    @Override
    public boolean usesStamps(int clusterVersion) {
        return true;
    }

    @Override
    public String stampSchema(int clusterVersion) {
        return dispatcher.schemas.toStamp(clusterVersion);
    }

    @Override
    public byte[] query(byte[] query) {
        try (LevelDbSnapshot view = database.snapshot()) {
            return dispatcher.query(State.of(view), query, "");
        }
    }

    @Override
    public boolean isBatchFull() {
        return dispatcher.changedBytes() >= BATCH_BYTES_MAX;
    }

    @Override
    public OptionalLong stateDigest() {
        return OptionalLong.of(dispatcher.state().digest().low());
    }

    @Override
    public void commit(int slot, byte[] record) {
        // First, or the write would have to preserve what this view sees.
        committed.close();
        database.commit(dispatcher.state(), slot, record);
        committed = database.snapshot();
        dispatcher.continueFrom(State.of(committed));
        views.releaseCancelled();
    }

    @Override
    public byte[] readRecord(int slot) {
        return committed.get(TableDatabase.recordKey(slot));
    }

    @Override
    public void sync() {
        database.sync();
    }

    @Override
    public CheckpointWriter checkpoint(Path directory) {
        LevelDbSnapshot pinned = database.snapshot();
        return () -> {
            try (pinned) {
                Checkpoints.write(pinned, directory);
            }
        };
    }

    @Override
    public void verifyCheckpoint(Path directory) throws IOException {
        Checkpoints.verify(directory);
    }

    @Override
    public Optional<byte[]> scrub(byte[] position) throws IOException {
        return database.scrub(position);
    }

    @Override
    public Optional<? extends Exception> damageAtOpening() {
        return database.damage();
    }

    @Override
    public void close() {
        views.close();
        committed.close();
        database.close();
    }
}
