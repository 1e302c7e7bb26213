package dev.seaworthy.typed.runtime;

import dev.seaworthy.engine.session.StateDigest;
import dev.seaworthy.typed.GroupOutbox;
import dev.seaworthy.typed.Index;
import dev.seaworthy.typed.Outbox;
import dev.seaworthy.typed.RejectedException;
import dev.seaworthy.typed.Scan;
import dev.seaworthy.typed.ServiceAction;
import dev.seaworthy.typed.Table;
import dev.seaworthy.typed.Topic;
import dev.seaworthy.typed.Transaction;
import dev.seaworthy.typed.codec.Encoder;
import dev.seaworthy.typed.codec.InvalidValueException;
import dev.seaworthy.typed.codec.LimitExceededException;
import dev.seaworthy.typed.store.Rows;
import dev.seaworthy.typed.store.State;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;

/** Collects the changes of one call, without touching the state that it began with. Not thread safe. */
final class OpenTransaction implements Transaction {
    private static final long BYTES_MAX = 64 << 20;

    final CallGuard guard;
    final KeyGuard keys = new KeyGuard(this);
    final List<Effect> effects = new ArrayList<>();

    /** The rows that it has written, by key; null for one that it has removed. */
    final SortedMap<byte[], byte[]> changes = new TreeMap<>(Arrays::compareUnsigned);

    Origin origin = Origin.NONE;

    /** See {@link Execution#isReplicated}. */
    boolean isReplicated;

    private final Definition definition;
    private final int version;

    private final long epochMillis;

    /** Null in a query. */
    private final StateDigest seed;

    private Rows rows;
    private long bytes;
    private long draws;
    private long messages;

    /** The first exception whose cause will pass; null if there was none. */
    private RuntimeException temporary;

    // A write needs the previous value, which the rules have usually just read.
    private byte[] lastKey;
    private byte[] lastValue;

    OpenTransaction(Definition definition, State state, StateDigest seed, CallControl control) {
        guard = new CallGuard(control);
        this.definition = definition;
        this.seed = seed;
        epochMillis = state.epochMillis();
        rows = state.rows();
        version = state.version();
    }

    Rows rows() {
        return rows;
    }

    /**
     * Marks an exception as one whose cause will pass, and returns it. The whole call is then refused, even if the
     * rules catch the exception.
     */
    RuntimeException temporary(RuntimeException e) {
        temporary = temporary == null ? e : temporary;
        return e;
    }

    /** The same for a part that the cluster's version lacks. */
    RuntimeException untilUpgrade(String reason) {
        guard.control.awaitsVersion = true;
        return temporary(new RejectedException(reason));
    }

    /** Why the call has to be repeated later; empty if it need not. */
    Optional<String> postponement() {
        return Optional.ofNullable(isReplicated ? null : temporary).map(Exception::getMessage);
    }

    /**
     * Refuses the call if the cluster has not reached a version.
     *
     * @return false if a replicated command must omit the effect instead, as the replicas with older code do
     */
    boolean requireVersion(int since, String kind, String name) {
        if (since > version && !isReplicated) {
            throw untilUpgrade(Failures.needsVersion(kind + name, since, version));
        }
        return since <= version;
    }

    /** The version whose parts are encoded. Using one that is newer than the cluster refuses the call. */
    int encodingVersion() {
        return isReplicated ? version : Math.max(version, definition.contract.version());
    }

    <V> byte[] encode(ValueFormat<V> format, V value) {
        Encoder encoder = new Encoder(encodingVersion());
        byte[] json = format.encode(value, encoder);
        var _ = requireVersion(encoder.versionUsed(), "a part of the ", format.name());
        return json;
    }

    Request.Encoded encode(Invocation call, Route route) {
        Request.Encoded request =
                new Request(call, Request.ANY_TERM, 0, null, route.headers()).encode(encodingVersion());
        var _ = requireVersion(request.version(), "its call of ", call.method().name());
        return request;
    }

    /** About the memory that its changes take. */
    long bytes() {
        return bytes;
    }

    @Override
    public <K, V> Optional<V> get(Table<K, V> table, K key) {
        return guard.run(() -> get(definition.formatOf(table), key));
    }

    <K, V> Optional<V> get(TableFormat<K, V> format, K key) {
        return Optional.ofNullable(read(format.encodeKey(key))).map(value -> format.values.decode(value, version));
    }

    @Override
    public <K> boolean contains(Table<K, ?> table, K key) {
        return guard.run(() -> read(definition.formatOf(table).encodeKey(key)) != null);
    }

    @Override
    public long size(Table<?, ?> table) {
        return guard.run(() -> count(definition.formatOf(table)));
    }

    long count(TableFormat<?, ?> format) {
        return get(TableFormat.SIZES, format.table.name()).orElse(0L);
    }

    @Override
    public <K, V> Scan<K, V> scan(Table<K, V> table) {
        return guard.run(() -> new TableScan<>(sourceOf(definition.formatOf(table))));
    }

    <K, V> TableScan.Source<K, V> sourceOf(TableFormat<K, V> format) {
        return new TableScan.Source<>(format, rows, guard, row -> () -> format.values.decode(row.getValue(), version));
    }

    @Override
    public <I, K, V> Scan<K, V> find(Index<I, K, V> index, I key) {
        OpenIndex<I, K, V> ready = requireReady(index);
        return guard.run(() -> ready.find(key));
    }

    @Override
    public <I, K, V> Scan<I, Map.Entry<K, V>> scan(Index<I, K, V> index) {
        return guard.run(requireReady(index)::scan);
    }

    private <I, K, V> OpenIndex<I, K, V> requireReady(Index<I, K, V> index) {
        boolean isReady = isReady(index);
        IndexFormat<I, K, V> format = definition.formatOf(index);
        if (!isReady) {
            throw notReady(format);
        }
        return guard.run(() -> {
            origin.indexes().verify(format);
            return new OpenIndex<>(format, this);
        });
    }

    RuntimeException notReady(IndexFormat<?, ?, ?> format) {
        int since = format.index.since();
        String reason = "the index " + format.name + " is not ready: try again when ";
        return since > version
                ? untilUpgrade(reason + "all members have version " + since + ", and it is filled")
                : temporary(new RejectedException(reason + "it is filled"));
    }

    @Override
    public boolean isReady(Index<?, ?, ?> index) {
        return guard.run(() -> {
            IndexFormat<?, ?, ?> format = definition.formatOf(index);
            // A query before the first command has the version 1.
            return (index.since() <= version || seed == null) && BackgroundTasks.isReady(format, this);
        });
    }

    @Override
    public <K, V> V put(Table<K, V> table, K key, V value) {
        // Thrown outside the guard, because the rules may catch it.
        RejectedException conflict = inCommand("put", () -> put(definition.formatOf(table), key, value));
        if (conflict != null) {
            throw conflict;
        }
        return value;
    }

    /** Returns the conflict with a unique index, if that has prevented the write; otherwise null. */
    private <K, V> RejectedException put(TableFormat<K, V> format, K key, V value) {
        if (!requireVersion(format.table.since(), "the table ", format.table.name())) {
            return null;
        }
        byte[] rowKey = format.encodeKey(key);
        byte[] row = encode(format.values, value);
        keys.onRow(format, rowKey, /* isAdded= */ true);
        boolean isCurrent = version >= definition.contract.version();
        // An earlier version does not store the newer components.
        List<OpenIndex.Change> ofIndexes =
                indexChanges(format, rowKey, () -> isCurrent ? value : format.values.decode(row, version));
        for (IndexFormat<?, K, V> index : isReplicated ? List.<IndexFormat<?, K, V>>of() : format.indexes) {
            origin.indexes().verify(index);
            RejectedException conflict = new OpenIndex<>(index, this).conflictWithUnfilledRows(rowKey, value);
            if (conflict != null) {
                return conflict;
            }
        }
        for (OpenIndex.Change change : ofIndexes) {
            RejectedException conflict = change.conflict();
            if (conflict != null) {
                return conflict;
            }
        }
        if (!write(rowKey, row)) {
            if (!isCurrent) {
                var _ = encode(format.keysAsValues, key);
            }
            new Counters(this).add(TableFormat.SIZES, format.table.name(), 1);
        }
        ofIndexes.forEach(OpenIndex.Change::apply);
        return null;
    }

    /** @param next gives the row after the write; null if it is removed */
    private <K, V> List<OpenIndex.Change> indexChanges(TableFormat<K, V> format, byte[] rowKey, Supplier<V> next) {
        if (format.indexes.isEmpty()) {
            return List.of();
        }
        byte[] stored = read(rowKey);
        V before = stored == null ? null : decodeIfValid(format, stored);
        V after = next.get();
        List<OpenIndex.Change> all = new ArrayList<>(format.indexes.size());
        for (IndexFormat<?, K, V> index : format.indexes) {
            if (index.index.since() <= version) {
                all.add(new OpenIndex<>(index, this).changeOf(rowKey, before, after));
            }
        }
        return Collections.unmodifiableList(all);
    }

    /** See {@link OpenIndex#isStale}. Without the user's code, that cannot be known. */
    boolean isStaleEntry(String index, byte[] prefix, byte[] row) {
        return definition != null
                && definition.indexes.values().stream()
                        .anyMatch(it -> it.name.equals(index) && new OpenIndex<>(it, this).isStale(prefix, row));
    }

    /** A row that its record no longer accepts must remain replaceable. Its entries in indexes then do not count. */
    <V> V decodeIfValid(TableFormat<?, V> format, byte[] stored) {
        try {
            return format.values.decode(stored, version);
        } catch (InvalidValueException e) {
            return null;
        }
    }

    @Override
    public <K> boolean remove(Table<K, ?> table, K key) {
        return inCommand("remove", () -> {
            TableFormat<K, ?> format = definition.formatOf(table);
            byte[] rowKey = format.encodeKey(key);
            keys.onRow(format, rowKey, /* isAdded= */ false);
            List<OpenIndex.Change> ofIndexes = indexChanges(format, rowKey, () -> null);
            boolean existed = replace(format, key, null);
            ofIndexes.forEach(OpenIndex.Change::apply);
            return existed;
        });
    }

    /** Writes an encoded row, or removes it if that is null. Returns whether it existed. */
    <K> boolean replace(TableFormat<K, ?> format, K key, byte[] row) {
        boolean existed = write(format.encodeKey(key), row);
        if (existed != (row != null)) {
            new Counters(this).add(TableFormat.SIZES, format.table.name(), existed ? -1 : 1);
        }
        return existed;
    }

    @Override
    public long nextId(String sequence) {
        return inCommand("nextId", () -> new Counters(this).nextId(sequence));
    }

    byte[] read(byte[] key) {
        if (!Arrays.equals(key, lastKey)) {
            lastValue = guard.control.fromDatabase(() -> rows.get(key));
            lastKey = key;
            guard.control.onRead(key, lastValue);
        }
        return lastValue;
    }

    /** Returns whether the row existed. */
    boolean write(byte[] key, byte[] value) {
        byte[] previous = read(key);
        if (previous != null || value != null) {
            count(key.length + (value == null ? 0 : value.length));
            rows = rows.with(key, previous, value);
            changes.put(key, value);
            lastValue = value;
        }
        return previous != null;
    }

    private void count(int size) {
        guard.control.onProgress();
        bytes += size + Rows.OVERHEAD_BYTES;
        if (bytes > BYTES_MAX) {
            throw new LimitExceededException("the transaction", BYTES_MAX, "bytes");
        }
    }

    @Override
    public Instant now() {
        return inCommand("now", () -> Instant.ofEpochMilli(epochMillis));
    }

    @Override
    public int randomInt(int bound) {
        if (bound < 1) {
            throw new IllegalArgumentException("a random choice needs at least one possibility, not " + bound);
        }
        return (int) Long.remainderUnsigned(draw().low(), bound);
    }

    @Override
    public UUID randomUuid() {
        return inCommand("random numbers", () -> keys.ownedUuid(uuidOf(randomBits(++draws))));
    }

    private static UUID uuidOf(StateDigest bits) {
        // RFC 9562, section 5.4: six bits are the version and the variant.
        return new UUID(bits.high() & ~0xF000L | 0x4000L, bits.low() >>> 2 | Long.MIN_VALUE);
    }

    @Override
    public <T> T oneOf(Collection<T> choices) {
        return List.copyOf(choices).get(randomInt(choices.size()));
    }

    private StateDigest draw() {
        return inCommand("random numbers", () -> randomBits(++draws));
    }

    private StateDigest randomBits(long number) {
        return isReplicated ? RandomBits.predictable(seed, number) : RandomBits.secure(seed, number);
    }

    @Override
    public <S> void schedule(String timerId, Duration delay, Class<S> service, ServiceAction<S> call) {
        Invocation invocation = InvocationRecorder.recordAction(service, call);
        inCommand("schedule", () -> schedule(timerId, delay, requestOfTimer(service, invocation)));
    }

    @Override
    public <S> void scheduleAt(String timerId, Instant time, Class<S> service, ServiceAction<S> call) {
        schedule(timerId, Duration.between(now(), time), service, call);
        guard.run(() -> new WallClockTimers(this).add(timerId));
    }

    byte[] requestOfTimer(Class<?> service, Invocation invocation) {
        if (!service.isAssignableFrom(definition.contract.type())
                || invocation.method().kind() == ServiceMethod.Kind.QUERY) {
            throw new IllegalArgumentException(invocation.method().name() + " is no command or timer of this service");
        }
        return encode(invocation, keys.routeOfTimer(invocation)).bytes();
    }

    boolean schedule(String timerId, Duration delay, byte[] request) {
        replace(TableFormat.PARKED, timerId, null);
        new WallClockTimers(this).remove(timerId);
        write(
                TableFormat.TIMERS.encodeKey(timerId),
                PendingTimer.after(epochMillis, delay, request).encode());
        return effects.add(new Effect.Schedule(timerId, delay));
    }

    @Override
    public boolean cancel(String timerId) {
        return inCommand("cancel", () -> {
            replace(TableFormat.PARKED, timerId, null);
            new WallClockTimers(this).remove(timerId);
            return write(TableFormat.TIMERS.encodeKey(timerId), null) && effects.add(new Effect.Cancel(timerId));
        });
    }

    @Override
    public boolean isScheduled(String timerId) {
        return guard.run(() -> read(TableFormat.TIMERS.encodeKey(timerId)) != null);
    }

    @Override
    public <E> void publish(Topic<E> topic, E event) {
        inCommand("publish", () -> {
            ValueFormat<E> format = definition.formatOf(topic);
            if (requireVersion(topic.since(), "the topic ", topic.name())) {
                byte[] json = encode(format, event);
                count(json.length);
                effects.add(new Effect.Publish(topic.name(), new String(json, StandardCharsets.UTF_8)));
            }
            return null;
        });
    }

    @Override
    public <M> void send(Outbox<M> outbox, M message) {
        new MessageWriter(definition, this).send(outbox, message);
    }

    @Override
    public <S> void send(GroupOutbox<S> outbox, long groupId, ServiceAction<S> call, ServiceAction<S> ifRejected) {
        new MessageWriter(definition, this).send(outbox, OptionalLong.of(groupId), call, ifRejected);
    }

    @Override
    public <S> void send(GroupOutbox<S> outbox, ServiceAction<S> call, ServiceAction<S> ifRejected) {
        new MessageWriter(definition, this).send(outbox, OptionalLong.empty(), call, ifRejected);
    }

    /** The id of its next message. It is independent of the rules' own random values, which count upwards. */
    UUID nextMessageId() {
        return uuidOf(randomBits(--messages));
    }

    @Override
    public Optional<String> caller() {
        return guard.run(() -> Optional.of(origin.caller().get()).filter(name -> !name.isEmpty()));
    }

    @Override
    public int version() {
        return version;
    }

    <T> T inCommand(String name, Supplier<T> operation) {
        return guard.run(
                seed != null
                        ? operation
                        : () -> {
                            throw new IllegalStateException("a query can only read the state, and cannot use " + name
                                    + ": remove @Query, or pass the value as an argument");
                        });
    }
}
