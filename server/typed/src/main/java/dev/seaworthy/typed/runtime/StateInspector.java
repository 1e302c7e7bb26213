package dev.seaworthy.typed.runtime;

import dev.seaworthy.typed.codec.Decoder;
import dev.seaworthy.typed.codec.Fields;
import dev.seaworthy.typed.codec.Json;
import dev.seaworthy.typed.codec.KeyBuffer;
import dev.seaworthy.typed.codec.Schema;
import dev.seaworthy.typed.runtime.ServiceAdministration.Conflict;
import dev.seaworthy.typed.runtime.ServiceAdministration.InvalidInput;
import dev.seaworthy.typed.runtime.ServiceAdministration.NotFound;
import dev.seaworthy.typed.schema.SchemaKey;
import dev.seaworthy.typed.schema.Types;
import dev.seaworthy.typed.store.RowCursor;
import dev.seaworthy.typed.store.Rows;
import dev.seaworthy.typed.store.State;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Reads a state as JSON, with only its schema. It serves running replicas and backups alike. Not thread safe. */
public final class StateInspector {
    private static final int PAGE_ITEMS_MAX = 1_000;
    private static final int PAGE_BYTES_MAX = 1 << 20;

    private final State state;
    private final Schema schema;
    private final OpenTransaction tx;
    private final Map<String, SchemaKey> keys = new HashMap<>();

    /** @param next continues the scan; null at its end */
    public record Page(List<Json> items, String next) {
        public Json toJson() {
            return Json.object("items", items, "next", next);
        }
    }

    /**
     * The pairs that a scan reads.
     *
     * @param keys null if they cannot be narrowed
     * @param toItem gives null for a pair that is skipped
     */
    private record Source(byte[] prefix, SchemaKey keys, BiFunction<byte[], byte[], Json> toItem) {}

    StateInspector(State state, Schema schema, OpenTransaction tx) {
        this.state = state;
        this.schema = schema;
        this.tx = tx;
    }

    /** Reads a state that no replica serves. */
    public static StateInspector of(State state) {
        return new StateInspector(
                state,
                Schema.parse(SchemaGuard.storedIn(state).orElse("1")),
                new OpenTransaction(null, state, null, CallControl.NONE));
    }

    /** What {@link ServiceAdministration#$describe} says, without the queries, which are not stored. */
    public Json describe() {
        return Json.of(describe(schema, true));
    }

    Map<String, Object> describe(Schema withQueries, boolean showsTables) {
        Map<String, Object> all = new LinkedHashMap<>();
        all.put("version", state.version());
        all.put("position", state.position());
        all.put("suspended", tx.read(State.SUSPENDED_KEY) != null);
        Optional.ofNullable(tx.keys.shard())
                .ifPresent(it -> all.put("shard", Json.object("group", it.groupId(), "groups", it.groups())));
        all.put("importing", new Importer(null, tx).unfinished().isPresent());
        all.put("parkedTimers", tx.count(TableFormat.PARKED));
        all.put(
                "methods",
                Stream.of("command", "query", "timer")
                        .flatMap(kind ->
                                withQueries.namesOf(kind).stream().map(it -> describeMethod(withQueries, kind, it)))
                        .toList());
        all.put("topics", each("topic", (name, path) -> Json.object("name", name, "type", typeAt(path))));
        if (showsTables) {
            all.put("digest", HexFormat.of().toHexDigits(state.rows().digest()));
            all.put(
                    "tables",
                    each(
                            "table",
                            (name, path) -> Json.object(
                                    "name", name,
                                    "rows", tx.get(TableFormat.SIZES, name).orElse(0L),
                                    "key", typeAt(path + ".key"),
                                    "value", typeAt(path + ".value"),
                                    "routedBy", keysOf(path).routingPath())));
            all.put(
                    "indexes",
                    each(
                            "index",
                            (name, path) -> Json.object(
                                    "name",
                                    name,
                                    "key",
                                    typeAt(path + ".key"),
                                    "unique",
                                    isUnique(path),
                                    "ready",
                                    isReady(name))));
            all.put(
                    "outboxes",
                    each(
                            "outbox",
                            (name, path) -> Json.object(
                                    "name",
                                    name,
                                    "bytes",
                                    Gauges.numberOf(tx.read(OutboxFormat.sizeKeyOf(name))),
                                    "type",
                                    typeAt(path))));
        }
        return all;
    }

    private List<Json> each(String kind, BiFunction<String, String, Json> describe) {
        return schema.namesOf(kind).stream()
                .map(it -> describe.apply(it, kind + " " + it))
                .toList();
    }

    private static Json describeMethod(Schema schema, String kind, String name) {
        String path = kind + " " + name;
        return Json.object(
                "name",
                name,
                "kind",
                kind,
                "arguments",
                Types.argumentsOf(schema, path).stream()
                        .map(it -> Types.notationOf(schema, it))
                        .toList(),
                "result",
                schema.has(path + ".result") ? Types.notationOf(schema, path + ".result") : null);
    }

    private String typeAt(String path) {
        return Types.notationOf(schema, path);
    }

    private boolean isUnique(String index) {
        return schema.typeOf(index).startsWith("unique");
    }

    private boolean isReady(String index) {
        return BackgroundTasks.isReady(index, TableFormat.prefixOf(tableOf(index)), tx);
    }

    private static String tableOf(String index) {
        return index.substring(0, index.indexOf('.'));
    }

    /**
     * The requests whose items are the whole state. Ids come first, so that no call during an import gets that of a
     * row.
     */
    public List<Json> requestsOfExport() {
        return Stream.of(
                        List.of(Json.object("all", "sequences"), Json.object("all", "keys")),
                        each("table", (name, path) -> Json.object("table", name)),
                        each("outbox", (name, path) -> Json.object("outbox", name)),
                        List.of(Json.object("all", "parked"), Json.object("all", "timers")))
                .flatMap(List::stream)
                .toList();
    }

    static boolean isForParkedTimers(Json request) {
        Fields fields = new Fields("the scan", request);
        return !fields.has("table")
                && !fields.has("outbox")
                && fields.get("all", String.class).equals("parked");
    }

    /**
     * Reads a page of items.
     *
     * @param request has one of {@code table}, which may name an index as {@code table.index}; {@code outbox}; and
     *     {@code all}, with {@code timers}, {@code parked}, {@code sequences} or {@code keys}. A table can be narrowed
     *     with {@code key}, {@code prefix}, {@code from} and {@code before}. The options are {@code descending},
     *     {@code limit}, and the {@code next} of the page before
     * @param showsArguments those of parked timers
     * @throws ServiceAdministration.Refusal if the request does not fit the schema
     */
    public Page scan(Json request, boolean showsArguments) {
        return Administrator.checked(() -> {
            Fields fields = new Fields("the scan", request)
                    .allowOnly(
                            "table", "outbox", "all", "key", "prefix", "from", "before", "descending", "limit", "next");
            return scan(sourceOf(fields, showsArguments), fields);
        });
    }

    private Page scan(Source source, Fields request) {
        boolean isDescending = request.is("descending");
        List<byte[]> lower = new ArrayList<>(List.of(source.prefix()));
        List<byte[]> upper = new ArrayList<>(List.of(Rows.endOf(source.prefix())));
        for (String bound : List.of("key", "prefix", "from", "before")) {
            request.find(bound).map(it -> encode(source, bound, it)).ifPresent(key -> {
                (bound.equals("before") ? upper : lower).add(key);
                if (bound.equals("key") || bound.equals("prefix")) {
                    upper.add(Rows.endOf(key));
                }
            });
        }
        request.find("next", byte[].class)
                .ifPresent(last -> (isDescending ? upper : lower).add(isDescending ? last : Rows.successor(last)));
        byte[] from = Collections.max(lower, Arrays::compareUnsigned);
        byte[] to = Collections.min(upper, Arrays::compareUnsigned);
        int limit = Math.max(1, Math.min(request.find("limit", Integer.class).orElse(PAGE_ITEMS_MAX), PAGE_ITEMS_MAX));
        return Arrays.compareUnsigned(from, to) >= 0
                ? new Page(List.of(), null)
                : read(source, state.rows().scan(from, to, isDescending), limit);
    }

    private Page read(Source source, RowCursor cursor, int limit) {
        List<Json> items = new ArrayList<>();
        long bytes = 0;
        for (var pair = tx.guard.control.next(cursor); pair != null; pair = tx.guard.control.next(cursor)) {
            Json item = source.toItem().apply(pair.getKey(), pair.getValue());
            if (item != null) {
                items.add(item);
            }
            bytes += item == null ? Rows.OVERHEAD_BYTES : item.text().length();
            if (items.size() == limit || bytes >= PAGE_BYTES_MAX) {
                return new Page(items, Base64.getEncoder().encodeToString(pair.getKey()));
            }
        }
        return new Page(items, null);
    }

    private static byte[] encode(Source source, String bound, Json key) {
        if (source.keys() == null) {
            throw new InvalidInput("only a table or an index can be narrowed with " + bound);
        }
        KeyBuffer out = new KeyBuffer(source.prefix());
        // A bound may also have only the first components of a record.
        boolean isWhole =
                bound.equals("key") || !bound.equals("prefix") && !key.text().startsWith("{");
        return (isWhole ? source.keys().write(out, key) : source.keys().writePrefix(out, key)).toBytes();
    }

    private Source sourceOf(Fields request, boolean showsArguments) {
        if (request.has("table")) {
            String name = request.get("table", String.class);
            return name.contains(".")
                    ? indexNamed(require("index", name))
                    : new Source(
                            TableFormat.prefixOf(require("table", name)),
                            keysOf("table " + name),
                            (key, value) -> rowOf(name, key, value));
        } else if (request.has("outbox")) {
            String name = require("outbox", request.get("outbox", String.class));
            TableFormat<OutboxFormat.RowKey, Json> rows = OutboxFormat.partOf(name, Json.class);
            return new Source(rows.prefix, null, (key, value) -> Outboxes.itemOf(name, rows.decodeKey(key), value));
        }
        return switch (request.get("all", String.class)) {
            case "sequences" ->
                byName(
                        TableFormat.SEQUENCES,
                        (name, row) -> Json.object("sequence", name, "value", Json.ofEncoded(row)));
            case "keys" -> byName(IdempotencyKeys.REPLIES, IdempotencyKeys::itemOf);
            case "parked" -> byName(TableFormat.PARKED, (id, row) -> ParkedTimers.itemOf(id, row, showsArguments));
            case "timers" -> byName(TableFormat.TIMERS, this::timerOf);
            default -> throw new InvalidInput("the field all must be timers, parked, sequences or keys");
        };
    }

    private static Source byName(TableFormat<String, ?> table, BiFunction<String, byte[], Json> toItem) {
        return new Source(table.prefix, null, (key, value) -> toItem.apply(table.decodeKey(key), value));
    }

    /** Null for the library's own timers, which another cluster schedules by itself. */
    private Json timerOf(String id, byte[] row) {
        PendingTimer timer = PendingTimer.decode(row);
        if (Decoder.firstStringOf(timer.request()).startsWith("$")) {
            return null;
        }
        List<Json> call = Json.ofEncoded(timer.request()).elements("a timer");
        return Json.object(
                "timer", id,
                "due", Instant.ofEpochMilli(timer.dueMillis()),
                "method", call.get(0),
                "arguments", call.get(1),
                "routedBy", Route.headerKeyOf(call),
                "wallClock", new WallClockTimers(tx).has(id) ? true : null);
    }

    private Source indexNamed(String name) {
        if (!isReady(name)) {
            throw new Conflict("the index " + name + " is not filled yet: try again later, or scan its table");
        }
        byte[] prefix = TableFormat.prefixOf("#" + name);
        SchemaKey indexKeys = keysOf("index " + name);
        String table = tableOf(name);
        boolean isUnique = isUnique("index " + name);
        return new Source(prefix, indexKeys, (key, value) -> {
            KeyBuffer in = new KeyBuffer(key, prefix.length);
            Json indexKey = indexKeys.read(in);
            byte[] rowKey = IndexFormat.rowKeyOf(TableFormat.prefixOf(table), isUnique, in.toBytes(), key, value);
            byte[] row = tx.read(rowKey);
            return row == null || tx.isStaleEntry(name, in.toBytes(), row)
                    ? null
                    : Json.object(
                            "indexKey",
                            indexKey,
                            "table",
                            table,
                            "key",
                            keyOf(table, rowKey),
                            "value",
                            Json.ofEncoded(row));
        });
    }

    private String require(String kind, String name) {
        if (!schema.namesOf(kind).contains(name)) {
            throw notFound(schema, kind, name);
        }
        return name;
    }

    static NotFound notFound(Schema schema, String kind, String name) {
        List<String> names = schema.namesOf(kind);
        return new NotFound("the service has no " + kind + " " + Json.of(Failures.abbreviate(name))
                + (names.isEmpty() ? "" : "; it has " + String.join(", ", names)));
    }

    private Json rowOf(String table, byte[] key, byte[] value) {
        return Json.object("table", table, "key", keyOf(table, key), "value", Json.ofEncoded(value));
    }

    /** The table of the user that has a key; null if none has. */
    String tableOf(byte[] key) {
        String name = new String(key, StandardCharsets.ISO_8859_1).split("\0", 2)[0];
        return schema.has("table " + name + ".key") ? name : null;
    }

    Json keyOf(String table, byte[] key) {
        return keysOf("table " + table).read(new KeyBuffer(key, table.length() + 1));
    }

    private SchemaKey keysOf(String root) {
        return keys.computeIfAbsent(root, any -> SchemaKey.of(schema, root));
    }
}
