package dev.seaworthy.engine.durable;

import dev.seaworthy.engine.entry.Encodable;
import dev.seaworthy.engine.evaluation.EvaluatingHandler;
import dev.seaworthy.engine.evaluation.Evaluator;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.engine.machine.CommandContext;
import dev.seaworthy.engine.machine.CommandHandler;
import dev.seaworthy.engine.machine.InMemoryStateMachine;
import dev.seaworthy.engine.machine.LeaderStamp;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Records the result and the effects of each call of a database, and replays them in its place. Sessions, timers and
 * events are a function of the commands and of these, so they can be rebuilt without executing a command twice.
 *
 * <p>A call is its effects, each after its tag, and then {@link #RESULT} with the result. Not thread safe.
 */
final class CallJournal implements InMemoryStateMachine, EvaluatingHandler {
    private static final byte RESULT = 0;
    private static final byte SCHEDULE = 1;
    private static final byte CANCEL = 2;
    private static final byte PUBLISH = 3;
    private static final byte[] NOTHING = {};

    private final CommandHandler database;
    private final List<Encodable> recorded = new ArrayList<>();

    /** The calls to replay; null while the database is called. */
    private DataInputStream replayed;

    private StateMachine importer;

    CallJournal(CommandHandler database) {
        this.database = database;
    }

    /** Takes the next calls from a stream, or with null, passes them to the database again. */
    void replayFrom(DataInputStream calls) {
        replayed = calls;
    }

    /** Writes and forgets the calls that were recorded. */
    void drainTo(DataOutputStream out) throws IOException {
        for (Encodable part : recorded) {
            part.writeTo(out);
        }
        recorded.clear();
    }

    @Override
    public byte[] apply(CommandContext context, byte[] command) throws Exception {
        if (replayed != null) {
            return replay(context);
        }
        byte[] result = database.apply(new RecordingContext(context), command);
        return recordResult(Objects.requireNonNull(result, "apply returned null: return an empty array instead"));
    }

    @Override
    public void onTimer(CommandContext context, String timerId) throws Exception {
        if (replayed != null) {
            replay(context);
        } else {
            database.onTimer(new RecordingContext(context), timerId);
            recordResult(NOTHING);
        }
    }

    @Override
    public Evaluator evaluator() {
        return Evaluator.of(database);
    }

    @Override
    public byte[] applyOutcome(CommandContext context, String timerId, InputStream outcome) throws Exception {
        return replayed != null
                ? replay(context)
                : recordResult(
                        ((EvaluatingHandler) database).applyOutcome(new RecordingContext(context), timerId, outcome));
    }

    private byte[] recordResult(byte[] result) {
        recorded.add(out -> {
            out.writeByte(RESULT);
            Encodable.writeBytes(out, result);
        });
        return result;
    }

    private byte[] replay(CommandContext context) throws IOException {
        for (byte tag = replayed.readByte(); tag != RESULT; tag = replayed.readByte()) {
            String name = Encodable.readString(replayed);
            switch (tag) {
                case SCHEDULE -> context.schedule(name, Duration.ofSeconds(replayed.readLong(), replayed.readInt()));
                case CANCEL -> context.cancel(name);
                case PUBLISH -> context.publish(name, Encodable.readBytes(replayed));
                default -> throw new IOException("a record has the unknown effect " + tag);
            }
        }
        return Encodable.readBytes(replayed);
    }

    @Override
    public int version() {
        return database.version();
    }

    @Override
    public byte[] query(byte[] query) {
        throw new UnsupportedOperationException("queries go to the database directly");
    }

    /** Empty: the state is in the database. */
    @Override
    public SnapshotView snapshot() {
        return out -> {};
    }

    @Override
    public void restore(InputStream in) throws IOException {
        if (importer != null) {
            importer.restore(in);
        }
    }

    /** Passes the last part of the next snapshots on; null for records, which have no such part. */
    void restoreInto(StateMachine content) {
        importer = content;
    }

    private final class RecordingContext implements CommandContext {
        private final CommandContext context;

        RecordingContext(CommandContext context) {
            this.context = context;
        }

        @Override
        public long index() {
            return context.index();
        }

        @Override
        public long timeNanos() {
            return context.timeNanos();
        }

        @Override
        public int clusterVersion() {
            return context.clusterVersion();
        }

        @Override
        public int commandVersion() {
            return context.commandVersion();
        }

        @Override
        public Optional<LeaderStamp> stamp() {
            return context.stamp();
        }

        @Override
        public void schedule(String timerId, Duration delay) {
            context.schedule(timerId, delay);
            record(SCHEDULE, timerId, out -> {
                out.writeLong(delay.getSeconds());
                out.writeInt(delay.getNano());
            });
        }

        @Override
        public void cancel(String timerId) {
            context.cancel(timerId);
            record(CANCEL, timerId, out -> {});
        }

        @Override
        public void publish(String topic, byte[] payload) {
            context.publish(topic, payload);
            byte[] copy = payload.clone();
            record(PUBLISH, topic, out -> Encodable.writeBytes(out, copy));
        }

        private void record(byte tag, String name, Encodable rest) {
            recorded.add(out -> {
                out.writeByte(tag);
                Encodable.writeString(out, name);
                rest.writeTo(out);
            });
        }
    }
}
