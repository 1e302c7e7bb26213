package dev.seaworthy.typed.runtime;

import dev.seaworthy.client.KeyRouter;
import dev.seaworthy.typed.codec.Decoder;
import dev.seaworthy.typed.codec.Json;
import dev.seaworthy.typed.codec.KeyBuffer;
import dev.seaworthy.typed.codec.Schema;
import dev.seaworthy.typed.runtime.OutboxFormat.Part;
import dev.seaworthy.typed.runtime.OutboxFormat.RowKey;
import dev.seaworthy.typed.schema.SchemaKey;
import dev.seaworthy.typed.store.RowCursor;
import dev.seaworthy.typed.store.Rows;
import dev.seaworthy.typed.store.State;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/**
 * Divides the states of a service's groups among another number of groups, without the user's code. The old groups are
 * {@linkplain #add added} one after the other, and all that they have goes to the scratch space of the group that owns
 * its key. Afterwards, each new group is written as a {@linkplain #logOf log}.
 *
 * <p>Only what lies in the group of its own key can be routed. Everything else is an {@linkplain #obstacles obstacle}.
 * Not thread safe.
 */
public final class Regrouping {
    /** Has the rows that every new group gets. */
    private static final long COMMON = 0;

    private final RegroupedRows rows;
    private final KeyRouter router;
    private final long epochMillis;
    private final Exchanges exchanges = new Exchanges();
    private final RegroupedMessages messages;

    /** By the part that cannot be routed, the first reason. */
    private final Map<String, String> obstacles = new TreeMap<>();

    private final Map<String, String> separations = new TreeMap<>();
    private final Set<String> routedTables = new TreeSet<>();

    /** By table, how many groups have rows in it, and by index, how many of those have filled it. */
    private final Map<String, Integer> filled = new TreeMap<>();

    private int oldGroups;
    private int version = 1;
    private Schema newest = new Schema(1);

    /**
     * @param oldGroups how many groups are added. It counts only if group 1 does not know the number
     * @param epochMillis the present time, from which the timers count
     */
    public Regrouping(SortedPairs scratch, int oldGroups, KeyRouter router, long epochMillis) {
        rows = new RegroupedRows(scratch);
        this.oldGroups = oldGroups;
        this.router = router;
        this.epochMillis = epochMillis;
        messages = new RegroupedMessages(rows, router, exchanges, obstacles::putIfAbsent);
    }

    /** The number of groups before. */
    public int oldGroups() {
        return oldGroups;
    }

    /** Routes the state of an old group. Group 1 comes first. */
    public void add(long groupId, State state) {
        Shard stored = Shard.decode(state.rows().get(Shard.KEY));
        oldGroups = groupId == 1 && stored != null ? stored.groups() : oldGroups;
        Shard old = new Shard(groupId, oldGroups);
        exchanges.add(groupId, state);
        if (stored != null && !stored.name().equals(old.name())) {
            obstacles.put("group " + groupId, "it has the data of " + stored + ", but group 1 is one of " + oldGroups);
        } else if (SchemaGuard.storedIn(state).isPresent()) {
            new OldGroup(old, state).route();
        }
    }

    /** Routes the waiting messages, after the last group was added. */
    public void finish() {
        messages.route(oldGroups, epochMillis);
        newest.namesOf("index").stream()
                .filter(this::isFilled)
                .forEach(it -> rows.put(COMMON, TableFormat.TASKS.encodeKey(it), BackgroundTasks.READY));
        if (!newest.namesOf("outbox").isEmpty()) {
            // As in any backup of all groups.
            rows.put(COMMON, DeliveryHold.KEY, DeliveryHold.encode(1, 0));
        }
    }

    private boolean isFilled(String index) {
        return filled.getOrDefault(index, 0).equals(filled.getOrDefault(tableOf(index), 0));
    }

    private static String tableOf(String index) {
        return index.substring(0, index.indexOf('.'));
    }

    /** A sentence for each part that cannot be routed. */
    public List<String> obstacles() {
        return obstacles.entrySet().stream()
                .map(it -> it.getKey() + ": " + it.getValue())
                .toList();
    }

    /** A sentence for each method that has used keys together which the new groups may separate. */
    public List<String> separations() {
        return separations.entrySet().stream()
                .map(it -> it.getKey() + " has used " + it.getValue() + " with another key than that of its call")
                .toList();
    }

    /** See {@link Exchanges#gaps}. */
    public List<String> gaps() {
        return exchanges.gaps();
    }

    /** The commands that lead an empty state machine to the state of a new group. May be called again. */
    public Iterator<byte[]> logOf(long groupId) {
        List<byte[]> unfilled = newest.namesOf("index").stream()
                .filter(it -> !isFilled(it))
                .map(it -> TableFormat.prefixOf("#" + it))
                .toList();
        Shard shard = new Shard(groupId, router.groups(), List.copyOf(routedTables));
        return new RegroupedLog(rows, shard, version, epochMillis, unfilled);
    }

    /** The state of one old group. */
    private final class OldGroup {
        private final Shard old;
        private final State state;
        private final Schema schema;
        private final OpenTransaction tx;

        OldGroup(Shard old, State state) {
            this.old = old;
            this.state = state;
            schema = Schema.parse(SchemaGuard.storedIn(state).orElseThrow());
            tx = new OpenTransaction(null, state, null, CallControl.NONE);
        }

        void route() {
            // An idle group may not have noticed the last upgrade.
            version = Math.max(version, state.version());
            if (schema.version() >= newest.version()) {
                newest = schema;
                rows.put(COMMON, SchemaGuard.KEY, state.rows().get(SchemaGuard.KEY));
            }
            if (tx.read(State.SUSPENDED_KEY) != null) {
                rows.put(COMMON, State.SUSPENDED_KEY, tx.read(State.SUSPENDED_KEY));
            }
            if (new Importer(null, tx).unfinished().isPresent()) {
                obstacles.put("group " + old.groupId(), "complete its import first");
            }
            schema.namesOf("table").forEach(this::routeTable);
            schema.namesOf("index").forEach(this::routeIndex);
            schema.namesOf("outbox").forEach(this::addOutbox);
            forEach(Shard.TABLE.prefix, this::addSeparation);
            forEach(TableFormat.SEQUENCES.prefix, this::raiseSequence);
            forEach(TableFormat.TIMERS.prefix, this::routeTimer);
            forEach(TableFormat.PARKED.prefix, this::routeParkedTimer);
            forEach(IdempotencyKeys.REPLIES.prefix, this::routeIdempotencyKey);
        }

        private void forEach(byte[] prefix, BiConsumer<byte[], byte[]> action) {
            RowCursor cursor = state.rows().scan(prefix, Rows.endOf(prefix), false);
            for (var row = cursor.next(); row != null; row = cursor.next()) {
                action.accept(row.getKey(), row.getValue());
            }
        }

        /** The new group of a key; 0, after noting an obstacle, if it has not led to this group. */
        private long targetOf(String key, String part) {
            if (key != null && old.owns(key)) {
                return router.groupOf(key);
            }
            obstacles.putIfAbsent(
                    part,
                    key == null
                            ? "it has no key that is, or begins with, a String, long, int or UUID"
                            : "its key " + Json.of(Failures.abbreviate(key)) + " is in group " + old.groupId()
                                    + ", but belongs to group " + old.groupOf(key));
            return 0;
        }

        private void routeTable(String table) {
            byte[] prefix = TableFormat.prefixOf(table);
            SchemaKey keys = SchemaKey.of(schema, "table " + table);
            forEach(prefix, (key, value) -> {
                long target = targetOf(keys.readRoutingKey(new KeyBuffer(key, prefix.length)), "the table " + table);
                if (target > 0) {
                    rows.put(target, key, value);
                }
            });
            if (hasRows(table)) {
                routedTables.add(table);
                filled.merge(table, 1, Integer::sum);
            }
        }

        private boolean hasRows(String table) {
            byte[] prefix = TableFormat.prefixOf(table);
            return state.rows().scan(prefix, Rows.endOf(prefix), false).next() != null;
        }

        /** An index that is not filled everywhere is left out, and the new groups fill it. */
        private void routeIndex(String index) {
            byte[] ofTable = TableFormat.prefixOf(tableOf(index));
            if (!hasRows(tableOf(index)) || !BackgroundTasks.isReady(index, ofTable, tx)) {
                return;
            }
            filled.merge(index, 1, Integer::sum);
            byte[] prefix = TableFormat.prefixOf("#" + index);
            SchemaKey indexKeys = SchemaKey.of(schema, "index " + index);
            SchemaKey rowKeys = SchemaKey.of(schema, "table " + tableOf(index));
            boolean isUnique = schema.typeOf("index " + index).startsWith("unique");
            forEach(prefix, (key, value) -> {
                KeyBuffer in = new KeyBuffer(key, prefix.length);
                Json indexKey = indexKeys.read(in);
                byte[] rowKey = IndexFormat.rowKeyOf(ofTable, isUnique, in.toBytes(), key, value);
                String ofRow = rowKeys.readRoutingKey(new KeyBuffer(rowKey, ofTable.length));
                if (ofRow == null || isUnique && tx.read(rowKey) == null) {
                    return;
                } else if (isUnique && rows.get(router.groupOf(ofRow), key) != null) {
                    obstacles.putIfAbsent(
                            "the unique index " + index, "one group would get two rows with the key " + indexKey);
                }
                rows.put(router.groupOf(ofRow), key, value);
            });
        }

        private void addOutbox(String outbox) {
            TableFormat<RowKey, Json> format = OutboxFormat.partOf(outbox, Json.class);
            for (Part part : List.of(Part.MESSAGES, Part.REJECTIONS)) {
                forEach(format.encodePrefix(part), (key, value) -> messages.add(old.groupId(), key, value));
            }
        }

        private void addSeparation(byte[] key, byte[] value) {
            if (!Arrays.equals(key, Shard.KEY)) {
                separations.put(Shard.TABLE.decodeKey(key), Shard.TABLE.values.decode(value, 1));
            }
        }

        private void raiseSequence(byte[] key, byte[] value) {
            byte[] known = rows.get(COMMON, key);
            if (known == null || Gauges.numberOf(known) < Gauges.numberOf(value)) {
                rows.put(COMMON, key, value);
            }
        }

        /** The new groups schedule the library's own timers by themselves. */
        private static boolean isOfLibrary(String timerId) {
            return timerId.matches("(?s)\\$(fillIndex|deleteRows|adjustTimers|upgraded).*");
        }

        private void routeTimer(byte[] key, byte[] value) {
            String id = TableFormat.TIMERS.decodeKey(key);
            PendingTimer timer = PendingTimer.decode(value);
            long target = isOfLibrary(id) ? 0 : placeTimer(id, timer.request(), key, value);
            WallClockTimers wallClock = new WallClockTimers(tx);
            if (target > 0 && wallClock.has(id)) {
                rows.put(target, wallClock.keyOf(id), tx.read(wallClock.keyOf(id)));
                rows.put(
                        target,
                        TableFormat.TIMERS.encodeKey(BackgroundTimers.ADJUST_TIMERS),
                        new PendingTimer(epochMillis, WallClockTimers.adjustment()).encode());
            }
        }

        private void routeParkedTimer(byte[] key, byte[] value) {
            String id = TableFormat.PARKED.decodeKey(key);
            if (!isOfLibrary(id)) {
                var _ = placeTimer(id, ParkedTimers.requestOf(value), key, value);
            }
        }

        private long placeTimer(String id, byte[] request, byte[] key, byte[] value) {
            String part = "the timers that call " + Decoder.firstStringOf(request);
            long target = targetOf(Route.keyOfStored(request), part);
            if (target > 0 && rows.get(target, key) != null) {
                obstacles.putIfAbsent(part, "one group would get two with the id " + Json.of(Failures.abbreviate(id)));
            } else if (target > 0) {
                rows.put(target, key, value);
            }
            return target;
        }

        /** If the key of its call is unknown, it goes to every group that gets any key of this one. */
        private void routeIdempotencyKey(byte[] key, byte[] reply) {
            long expiresMillis = ByteBuffer.wrap(reply).getLong();
            byte[] routeKey = IdempotencyKeys.ROUTES.encodeKey(IdempotencyKeys.REPLIES.decodeKey(key));
            byte[] route = tx.read(routeKey);
            for (long target : expiresMillis <= epochMillis ? List.<Long>of() : targetsOf(route)) {
                byte[] other = rows.get(target, key);
                // A repetition of the other call is then refused, and so is not executed twice either.
                if (other == null || ByteBuffer.wrap(other).getLong() < expiresMillis) {
                    rows.put(target, key, reply);
                    if (route != null) {
                        rows.put(target, routeKey, route);
                    }
                }
            }
        }

        private List<Long> targetsOf(byte[] route) {
            if (route != null) {
                return List.of(router.groupOf(IdempotencyKeys.ROUTES.values.decode(route, 1)));
            }
            int step = BigInteger.valueOf(oldGroups)
                    .gcd(BigInteger.valueOf(router.groups()))
                    .intValue();
            List<Long> targets = new ArrayList<>();
            for (long target = 1 + (old.groupId() - 1) % step; target <= router.groups(); target += step) {
                targets.add(target);
            }
            return List.copyOf(targets);
        }
    }
}
