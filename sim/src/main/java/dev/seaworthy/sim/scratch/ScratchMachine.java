package dev.seaworthy.sim.scratch;

import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.engine.machine.CommandContext;
import dev.seaworthy.engine.machine.CommandHandler;
import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.engine.machine.LeaderStamp;
import dev.seaworthy.engine.session.Digested;
import dev.seaworthy.sim.durable.Workspace;
import dev.seaworthy.sim.kernel.LocalClock;
import dev.seaworthy.sim.kernel.OutsideTheWorld;
import dev.seaworthy.sim.oracle.ghost.EntryFormatter;
import dev.seaworthy.storage.files.Directories;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.Serializable;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/**
 * An instance of any kind of state machine that gets its calls directly, each command as one batch. Not thread safe.
 */
@OutsideTheWorld
public final class ScratchMachine {
    private static final long COMMAND_NANOS = 50_000_000;
    private static final int TIMERS_PER_CALL_MAX = 20;

    /** Creates a {@link StateMachine}, or opens a {@link DurableStateMachine} in an empty directory. */
    public interface Factory {
        Object create(Path directory) throws Exception;
    }

    /** Work with an instance. */
    public interface Use<T> {
        T with(ScratchMachine machine) throws Exception;
    }

    public enum Kind {
        COMMAND,
        QUERY,
        /** The time advances to the next timers, however far. */
        TIMERS
    }

    /** @param words the call, for messages */
    public record Input(Kind kind, byte[] bytes, int version, String words) implements Serializable {}

    private final Object machine;
    private final TreeMap<String, Long> deadlines = new TreeMap<>();
    private final List<String> effects = new ArrayList<>();
    private BiConsumer<String, byte[]> subscriber = (topic, payload) -> {};
    private long index;
    private long timeNanos;

    private ScratchMachine(Object machine) {
        this.machine = machine;
    }

    /** Uses a new instance, closes it, and deletes its files. */
    public static <T> T with(Factory factory, Use<T> use) throws Exception {
        Path root = Workspace.createRoot();
        AutoCloseable files = () -> Directories.delete(root);
        try (files) {
            Object created = factory.create(Files.createDirectory(root.resolve("state")));
            AutoCloseable database = created instanceof DurableStateMachine it ? it::close : () -> {};
            try (database) {
                return use.with(new ScratchMachine(created));
            }
        }
    }

    /** The state, time and timers of an instance in memory at one moment. Immutable. */
    @OutsideTheWorld
    public static final class Checkpoint {
        private final byte[] snapshot;
        private final TreeMap<String, Long> deadlines;
        private final long index;
        private final long timeNanos;

        private Checkpoint(ScratchMachine source) throws IOException {
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            ((StateMachine) source.machine).snapshot().writeTo(out);
            snapshot = out.toByteArray();
            deadlines = new TreeMap<>(source.deadlines);
            index = source.index;
            timeNanos = source.timeNanos;
        }

        /** The size of the state. */
        public int bytes() {
            return snapshot.length;
        }

        /** Returns an independent instance that continues from here. */
        public ScratchMachine restoreInto(StateMachine empty) throws IOException {
            empty.restore(new ByteArrayInputStream(snapshot));
            ScratchMachine copy = new ScratchMachine(empty);
            copy.deadlines.putAll(deadlines);
            copy.index = index;
            copy.timeNanos = timeNanos;
            return copy;
        }
    }

    /** Only for a state machine in memory. */
    public Checkpoint checkpoint() throws IOException {
        return new Checkpoint(this);
    }

    /** The deadlines of the pending timers by their ids, as a copy. */
    public Map<String, Long> timers() {
        return new TreeMap<>(deadlines);
    }

    public Class<?> type() {
        return machine.getClass();
    }

    public int version() {
        return machine instanceof CommandHandler handler ? handler.version() : 1;
    }

    public void subscribe(BiConsumer<String, byte[]> events) {
        subscriber = events;
    }

    /** Makes a call, and returns its answer. */
    public byte[] call(Input input) throws Exception {
        effects.clear();
        byte[] bytes = input.bytes().clone();
        byte[] answer = {};
        if (input.kind() == Kind.QUERY) {
            answer = machine instanceof CommandHandler handler
                    ? handler.query(bytes)
                    : ((StateMachine) machine).query(bytes);
        } else if (input.kind() == Kind.COMMAND) {
            timeNanos += COMMAND_NANOS;
            fireTimers(timeNanos);
            index++;
            answer = machine instanceof CommandHandler handler
                    ? handler.apply(new Context(input.version()), bytes)
                    : ((StateMachine) machine).apply(index, timeNanos, bytes);
            commit();
        } else {
            fireTimers(Long.MAX_VALUE / 2);
        }
        effects.add("answered " + show(answer));
        effects.add("left the timers " + deadlines);
        if (machine instanceof Digested state) {
            effects.add("left the digest " + state.digest());
        }
        return answer;
    }

    /** All that replicas must agree on about the last call, in words. Snapshots may differ in production. */
    public List<String> effects() {
        return List.copyOf(effects);
    }

    private static String show(byte[] bytes) {
        return EntryFormatter.answer(bytes)
                + (bytes.length > Long.BYTES ? " (hash " + Integer.toHexString(Arrays.hashCode(bytes)) + ")" : "");
    }

    private void fireTimers(long untilNanos) throws Exception {
        for (int left = TIMERS_PER_CALL_MAX; left > 0 && !deadlines.isEmpty(); left--) {
            String id = Collections.min(deadlines.keySet(), Comparator.comparing(deadlines::get));
            if (deadlines.get(id) > untilNanos) {
                return;
            }
            timeNanos = Math.max(timeNanos, deadlines.remove(id));
            index++;
            ((CommandHandler) machine).onTimer(new Context(version()), id);
            commit();
        }
    }

    private void commit() throws Exception {
        if (machine instanceof DurableStateMachine database) {
            database.commit(0, ByteBuffer.allocate(Long.BYTES).putLong(index).array());
        }
    }

    @OutsideTheWorld
    private final class Context implements CommandContext {
        private final int commandVersion;

        Context(int commandVersion) {
            this.commandVersion = commandVersion;
        }

        @Override
        public void publish(String topic, byte[] payload) {
            effects.add("published " + show(payload) + " on " + topic);
            subscriber.accept(topic, payload.clone());
        }

        /** The order of these calls does not matter, so only their sum is an effect. */
        @Override
        public void schedule(String timerId, Duration delay) {
            deadlines.put(
                    timerId, timeNanos + Math.min(TimeUnit.NANOSECONDS.convert(delay), Long.MAX_VALUE - timeNanos));
        }

        @Override
        public void cancel(String timerId) {
            deadlines.remove(timerId);
        }

        @Override
        public long index() {
            return index;
        }

        @Override
        public long timeNanos() {
            return timeNanos;
        }

        @Override
        public int clusterVersion() {
            return version();
        }

        @Override
        public int commandVersion() {
            return commandVersion;
        }

        @Override
        public Optional<LeaderStamp> stamp() {
            long epochMillis = LocalClock.START_EPOCH_MILLIS + timeNanos / 1_000_000;
            return Optional.of((CommandHandler) machine)
                    .filter(it -> it.usesStamps(version()))
                    .map(it -> new LeaderStamp(1, epochMillis, it.stampSchema(version())));
        }
    }
}
