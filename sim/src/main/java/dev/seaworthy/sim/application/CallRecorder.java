package dev.seaworthy.sim.application;

import dev.seaworthy.engine.evaluation.EvaluatingHandler;
import dev.seaworthy.engine.evaluation.Evaluator;
import dev.seaworthy.engine.machine.CommandContext;
import dev.seaworthy.engine.machine.CommandHandler;
import dev.seaworthy.engine.machine.LeaderStamp;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Passes calls to a handler, and records what they do. Not thread safe. */
public class CallRecorder implements EvaluatingHandler {
    private final CommandHandler handler;
    private final TreeMap<Long, List<HandlerCall>> calls = new TreeMap<>();

    private long schemaIndex;

    public CallRecorder(CommandHandler handler) {
        this.handler = handler;
    }

    /** The last entry with which the handler has got a schema; 0 for none. */
    public final long schemaIndex() {
        Evaluator evaluator = Evaluator.of(handler);
        return evaluator == null ? schemaIndex : Math.max(schemaIndex, evaluator.schemaIndex());
    }

    /** Returns and forgets the calls for the entry at this index. */
    public final List<HandlerCall> takeCalls(long index) {
        return Objects.requireNonNullElse(calls.remove(index), List.of());
    }

    @Override
    public byte[] apply(CommandContext context, byte[] command) throws Exception {
        Recording recording = new Recording(context, new TreeMap<>(), new ArrayList<>());
        byte[] result = Objects.requireNonNull(
                handler.apply(recording, command), "apply returned null: return an empty array instead");
        add(recording, null, result.clone());
        return result;
    }

    @Override
    public void onTimer(CommandContext context, String timerId) throws Exception {
        Recording recording = new Recording(context, new TreeMap<>(), new ArrayList<>());
        handler.onTimer(recording, timerId);
        add(recording, timerId, new byte[0]);
    }

    @Override
    public Evaluator evaluator() {
        return Evaluator.of(handler);
    }

    @Override
    public byte[] applyOutcome(CommandContext context, String timerId, InputStream outcome) throws Exception {
        Recording recording = new Recording(context, new TreeMap<>(), new ArrayList<>());
        byte[] result = ((EvaluatingHandler) handler).applyOutcome(recording, timerId, outcome);
        add(recording, timerId, result.clone());
        return result;
    }

    private void add(Recording recording, String timerId, byte[] result) {
        if (recording.stamp().filter(it -> !it.schema().isEmpty()).isPresent()) {
            schemaIndex = recording.index();
        }
        calls.computeIfAbsent(recording.index(), index -> new ArrayList<>())
                .add(new HandlerCall(timerId, ByteBuffer.wrap(result), recording.timers(), recording.events()));
    }

    @Override
    public byte[] query(byte[] query) throws Exception {
        return handler.query(query);
    }

    @Override
    public int version() {
        return handler.version();
    }

    @Override
    public boolean usesStamps(int clusterVersion) {
        return handler.usesStamps(clusterVersion);
    }

    @Override
    public String stampSchema(int clusterVersion) {
        return handler.stampSchema(clusterVersion);
    }

    private record Recording(CommandContext inner, SortedMap<String, String> timers, List<HandlerCall.Event> events)
            implements CommandContext {
        @Override
        public void publish(String topic, byte[] payload) {
            inner.publish(topic, payload);
            events.add(new HandlerCall.Event(topic, ByteBuffer.wrap(payload.clone())));
        }

        @Override
        public void schedule(String timerId, Duration delay) {
            inner.schedule(timerId, delay);
            timers.put(timerId, delay.toString());
        }

        @Override
        public void cancel(String timerId) {
            inner.cancel(timerId);
            timers.put(timerId, HandlerCall.CANCELLED);
        }

        @Override
        public long index() {
            return inner.index();
        }

        @Override
        public long timeNanos() {
            return inner.timeNanos();
        }

        @Override
        public int clusterVersion() {
            return inner.clusterVersion();
        }

        @Override
        public int commandVersion() {
            return inner.commandVersion();
        }

        @Override
        public Optional<LeaderStamp> stamp() {
            return inner.stamp();
        }
    }
}
