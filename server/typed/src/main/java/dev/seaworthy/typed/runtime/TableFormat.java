package dev.seaworthy.typed.runtime;

import dev.seaworthy.typed.Table;
import dev.seaworthy.typed.codec.Json;
import dev.seaworthy.typed.codec.KeyBuffer;
import dev.seaworthy.typed.codec.KeyCodec;
import dev.seaworthy.typed.codec.Schema;
import dev.seaworthy.typed.schema.SchemaKey;
import dev.seaworthy.typed.store.Rows;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The rows of one table. Their keys begin with its name and a zero byte. Immutable. */
final class TableFormat<K, V> {
    // The library's own tables. No other name can begin with that character.
    static final TableFormat<String, String> SCHEMA = own("#schema", String.class);
    static final TableFormat<String, Long> SIZES = own("#sizes", Long.class);
    static final TableFormat<String, Long> SEQUENCES = own("#sequences", Long.class);

    /** Each value is a {@link PendingTimer}. */
    static final TableFormat<String, String> TIMERS = own("#timers", String.class);

    /** See {@link ParkedTimers}. */
    static final TableFormat<String, String> PARKED = own("#parked", String.class);

    /** See {@link BackgroundTasks}. */
    static final TableFormat<String, String> TASKS = own("#tasks", String.class);

    /** Set by the definition, before the first call. */
    final List<IndexFormat<?, K, V>> indexes = new ArrayList<>();

    /** Set by the definition, too. */
    SchemaKey schemaKey;

    final Table<K, V> table;
    final byte[] prefix;
    final ValueFormat<V> values;
    final ValueFormat<K> keysAsValues;
    private final KeyCodec keys;

    TableFormat(Table<K, V> table) {
        this.table = table;
        prefix = prefixOf(table.name());
        keysAsValues = ValueFormat.of(table.keyType(), "table " + table.name() + ".key");
        keys = KeyCodec.of(table.keyType(), keysAsValues.name());
        values = ValueFormat.of(table.valueType(), "table " + table.name() + ".value");
    }

    private TableFormat(TableFormat<K, V> base, byte[] prefix) {
        table = base.table;
        this.prefix = prefix;
        keysAsValues = base.keysAsValues;
        keys = base.keys;
        values = base.values;
    }

    static byte[] prefixOf(String name) {
        return (name + "\0").getBytes(StandardCharsets.US_ASCII);
    }

    /** The same keys after another prefix. */
    TableFormat<K, V> under(byte[] otherPrefix) {
        return new TableFormat<>(this, otherPrefix);
    }

    static <V> TableFormat<String, V> own(String name, Class<V> valueType) {
        return new TableFormat<>(Table.of(name, String.class, valueType));
    }

    byte[] encodeKey(K key) {
        return keys.write(keysAsValues.name(), new KeyBuffer(prefix), key).toBytes();
    }

    /** Whether a key is that of one of its rows. */
    boolean has(byte[] key) {
        return key.length >= prefix.length && Arrays.equals(key, 0, prefix.length, prefix, 0, prefix.length);
    }

    byte[] encodePrefix(Object... leading) {
        return keys.writePrefix(new KeyBuffer(prefix), leading).toBytes();
    }

    @SuppressWarnings("unchecked") // the codec is that of K
    K decodeKey(byte[] key) {
        return (K) keys.read(new KeyBuffer(key, prefix.length));
    }

    /** See {@link SchemaKey#readRoutingKey}. */
    String routingKeyOf(byte[] key) {
        return schemaKey.readRoutingKey(new KeyBuffer(key, prefix.length));
    }

    Json keyAsJson(K key, int version) {
        return Json.ofEncoded(keysAsValues.encode(key, version));
    }

    K parseKey(Json key, int version) {
        return keysAsValues.decode(key.bytes(), version);
    }

    void describe(Schema schema) {
        Schema.Place place = schema.root("table " + table.name(), table.since());
        describeKey(place, "key");
        values.codec().describe(place.child("value", 1));
    }

    void describeKey(Schema.Place place, String kind) {
        place.add(kind + keys.order());
        keysAsValues.codec().describe(place.child("key", 1));
    }

    /** The rows, for people. */
    Stream<String> dump(Rows rows) {
        return Stream.generate(rows.scan(prefix, Rows.endOf(prefix), false)::next)
                .takeWhile(Objects::nonNull)
                .map(it -> table.name() + "[" + decodeKey(it.getKey()) + "]="
                        + new String(it.getValue(), StandardCharsets.UTF_8));
    }
}
