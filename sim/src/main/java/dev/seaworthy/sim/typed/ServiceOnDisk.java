package dev.seaworthy.sim.typed;

import dev.seaworthy.engine.entry.Encodable;
import dev.seaworthy.engine.evaluation.EvaluatingHandler;
import dev.seaworthy.engine.evaluation.EvaluationListener;
import dev.seaworthy.engine.evaluation.Evaluator;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.machine.CommandContext;
import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.sim.application.ForwardingEvaluator;
import dev.seaworthy.sim.durable.Journal;
import dev.seaworthy.typed.Query;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * A service as a durable state machine, with files that the simulator can copy at any moment, unlike those of LevelDB.
 * Each transaction is the whole state. Not thread safe.
 */
final class ServiceOnDisk implements DurableStateMachine, EvaluatingHandler {
    private final ServiceInMemory working;
    private final ServiceInMemory committed;
    private final Journal journal;

    private record Committed(ServiceInMemory machine) implements Journal.Content {
        @Override
        public SnapshotView snapshot() {
            return machine.snapshot();
        }

        @Override
        public void restore(DataInputStream snapshot) throws IOException {
            machine.restore(snapshot);
        }

        @Override
        public void replay(DataInputStream changes) throws IOException {
            if (changes.available() > 0) {
                machine.restore(changes);
            }
        }
    }

    ServiceOnDisk(Path directory, Supplier<ServiceInMemory> machines) throws IOException {
        working = machines.get();
        committed = machines.get();
        journal = new Journal(directory, new Committed(committed));
        working.restore(journal.copyOfContent());
    }

    /** The committed state as text. */
    String dump() {
        return committed.digest().toString();
    }

    /** As with LevelDB, a job sees what has been committed when it runs, not when it is submitted. */
    @Override
    public Evaluator evaluator() {
        Evaluator inner = committed.evaluator();
        return inner == null
                ? null
                : new ForwardingEvaluator(inner) {
                    @Override
                    public Batch begin(Basis basis, EvaluationListener failures) {
                        return new ForwardingBatch(() -> inner.begin(basis, failures));
                    }

                    @Override
                    public Query prepare(byte[] query, EvaluationListener failures) {
                        return queryOf(() -> inner.prepare(query, failures).answer());
                    }
                };
    }

    @Override
    public byte[] applyOutcome(CommandContext context, String timerId, InputStream outcome) {
        return working.applyOutcome(context, timerId, outcome);
    }

    @Override
    public byte[] apply(CommandContext context, byte[] command) {
        return working.apply(context, command);
    }

    @Override
    public void onTimer(CommandContext context, String timerId) {
        working.onTimer(context, timerId);
    }

    @Override
    public byte[] query(byte[] query) {
        return committed.query(query);
    }

    @Override
    public int version() {
        return working.version();
    }

    @Override
    public boolean usesStamps(int clusterVersion) {
        return working.usesStamps(clusterVersion);
    }

    @Override
    public String stampSchema(int clusterVersion) {
        return working.stampSchema(clusterVersion);
    }

    @Override
    public OptionalLong stateDigest() {
        return OptionalLong.of(working.digest().low());
    }

    @Override
    public void commit(int slot, byte[] record) throws IOException {
        journal.commit(Encodable.toBytes(working.snapshot()::writeTo), slot, record);
    }

    @Override
    public byte[] readRecord(int slot) {
        return journal.readRecord(slot);
    }

    @Override
    public void sync() throws IOException {
        journal.sync(committed.machine().state().position());
    }

    @Override
    public CheckpointWriter checkpoint(Path directory) {
        return journal.checkpoint(directory);
    }

    @Override
    public void close() {
        // No file stays open.
    }
}
