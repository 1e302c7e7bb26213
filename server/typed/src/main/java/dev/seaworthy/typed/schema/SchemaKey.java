package dev.seaworthy.typed.schema;

import dev.seaworthy.typed.codec.Codec;
import dev.seaworthy.typed.codec.Codecs;
import dev.seaworthy.typed.codec.Decoder;
import dev.seaworthy.typed.codec.Fields;
import dev.seaworthy.typed.codec.InvalidValueException;
import dev.seaworthy.typed.codec.Json;
import dev.seaworthy.typed.codec.KeyBuffer;
import dev.seaworthy.typed.codec.KeyCodec;
import dev.seaworthy.typed.codec.Schema;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Converts the keys of a table or an index between JSON and their sortable form, as {@link KeyCodec} does between
 * objects and that form. Immutable.
 */
public final class SchemaKey {
    private static final KeyCodec NUMBER = KeyCodec.ofScalar("Long").orElseThrow();

    private static final Set<Class<?>> ROUTED = Set.of(String.class, Long.class, Integer.class, UUID.class);

    private final String path;

    /** Null for a record. */
    private final KeyCodec scalar;

    private final Codec values;

    /** Those of an enum, by their ordinals. */
    private final List<String> constants;

    /** Those of a record, in their declared order. */
    private final Map<String, SchemaKey> components = new LinkedHashMap<>();

    /** @param root the path of a table or an index */
    public static SchemaKey of(Schema schema, String root) {
        String type = schema.typeOf(root);
        // It ends with the order of all components, as in "key(a, b(c, d))".
        String order = type.contains("(") ? type.substring(type.indexOf('(')) : "";
        return new SchemaKey(
                schema, root + ".key", new ArrayDeque<>(List.of(order.split("(?=[(),])|(?<=[()])|(?<=, )", -1))));
    }

    private SchemaKey(Schema schema, String path, Deque<String> order) {
        this.path = path;
        String type = schema.typeOf(path);
        constants = type.equals("enum") ? Types.constantsOf(schema, path) : List.of();
        scalar = type.equals("record")
                ? null
                : type.equals("enum")
                        ? NUMBER
                        : KeyCodec.ofScalar(Types.nameOf(schema, path)).orElseThrow();
        values = scalar == null ? null : Codecs.of(scalar.type(), path);
        if (scalar == null && "(".equals(order.peek())) {
            while (!order.remove().equals(")")) {
                String name = order.remove();
                components.put(name, new SchemaKey(schema, path + "." + name, order));
            }
        }
    }

    public Json read(KeyBuffer in) {
        if (scalar == null) {
            Map<String, Json> fields = new TreeMap<>();
            components.forEach((name, it) -> fields.put(name, it.read(in)));
            return Json.of(fields);
        }
        Object value = scalar.read(in);
        return Json.of(constants.isEmpty() ? value : constants.get(((Long) value).intValue()));
    }

    /** The text by which a key is routed: its own, or that of its first component; null if that has another type. */
    public String readRoutingKey(KeyBuffer in) {
        if (scalar == null) {
            return components.isEmpty()
                    ? null
                    : components.values().iterator().next().readRoutingKey(in);
        }
        return constants.isEmpty() && ROUTED.contains(scalar.type())
                ? scalar.read(in).toString()
                : null;
    }

    /** The names of the components that lead to the part by which a key is routed, and then its type. */
    public List<String> routingPath() {
        if (scalar != null || components.isEmpty()) {
            return List.of(
                    scalar == null || !constants.isEmpty() ? "" : scalar.type().getSimpleName());
        }
        var first = components.entrySet().iterator().next();
        return Stream.concat(Stream.of(first.getKey()), first.getValue().routingPath().stream())
                .toList();
    }

    /** @throws InvalidValueException if it is no such key */
    public KeyBuffer write(KeyBuffer out, Json key) {
        return scalar == null ? writeComponents(out, key, false) : scalar.write(path, out, valueOf(key));
    }

    /** The same for the start of a string, or for an object with the first components of a record. */
    public KeyBuffer writePrefix(KeyBuffer out, Json prefix) {
        if (scalar == null) {
            return writeComponents(out, prefix, true);
        }
        return scalar.type() == String.class ? scalar.writePrefix(out, valueOf(prefix)) : write(out, prefix);
    }

    private Object valueOf(Json key) {
        if (constants.isEmpty()) {
            return Decoder.decode(path, key.bytes(), 1, values::read);
        }
        String name = key.as(String.class, path);
        if (!constants.contains(name)) {
            throw Decoder.unknown("constant", name).in(path);
        }
        return (long) constants.indexOf(name);
    }

    private KeyBuffer writeComponents(KeyBuffer out, Json key, boolean isPrefix) {
        Fields fields = new Fields(path, key).allowOnly(components.keySet().toArray(String[]::new));
        long count = isPrefix ? components.keySet().stream().filter(fields::has).count() : components.size();
        components.keySet().stream()
                .limit(count)
                .forEach(it -> components.get(it).write(out, fields.get(it)));
        return out;
    }
}
