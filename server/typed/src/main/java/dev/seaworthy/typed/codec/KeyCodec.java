package dev.seaworthy.typed.codec;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The sortable form of one type of key. Immutable and thread safe.
 *
 * @param components those of a record, in their declared order
 */
public record KeyCodec(
        Class<?> type,
        BiConsumer<KeyBuffer, Object> writer,
        Function<KeyBuffer, ?> reader,
        Map<String, KeyCodec> components) {
    private static final List<KeyCodec> SCALARS = List.of(
            scalar(String.class, KeyBuffer::writeString, KeyBuffer::readString),
            scalar(Long.class, KeyBuffer::writeNumber, KeyBuffer::readNumber),
            scalar(Integer.class, (out, it) -> out.writeNumber(it), in -> (int) in.readNumber()),
            scalar(Boolean.class, (out, it) -> out.writeNumber(it ? 1 : 0), in -> in.readNumber() == 1),
            scalar(
                    LocalDate.class,
                    (out, it) -> out.writeNumber(it.toEpochDay()),
                    in -> LocalDate.ofEpochDay(in.readNumber())),
            scalar(
                    Instant.class,
                    (out, it) -> out.writeNumber(it.getEpochSecond()).writeNumber(it.getNano()),
                    in -> Instant.ofEpochSecond(in.readNumber(), in.readNumber())),
            scalar(
                    UUID.class,
                    (out, it) -> out.writeNumber(it.getMostSignificantBits()).writeNumber(it.getLeastSignificantBits()),
                    in -> new UUID(in.readNumber(), in.readNumber())));

    private static <T> KeyCodec scalar(Class<T> type, BiConsumer<KeyBuffer, T> writer, Function<KeyBuffer, ?> reader) {
        return new KeyCodec(type, (out, it) -> writer.accept(out, type.cast(it)), reader, Map.of());
    }

    /** The codec of the type with this simple name. */
    public static Optional<KeyCodec> ofScalar(String name) {
        return SCALARS.stream()
                .filter(it -> it.type.getSimpleName().equals(name))
                .findFirst();
    }

    /** @throws IllegalArgumentException if the type cannot be a key */
    public static KeyCodec of(Class<?> type, String where) {
        return of(type, Codecs.of(type, where), where);
    }

    @SuppressWarnings("EnumOrdinal") // the schema fixes the order
    private static KeyCodec of(Class<?> type, Codec codec, String where) {
        if (codec instanceof RecordCodec record) {
            return ofRecord(record, where);
        } else if (type.isEnum()) {
            Object[] constants = type.getEnumConstants();
            return scalar(
                    type,
                    (out, it) -> out.writeNumber(((Enum<?>) it).ordinal()),
                    in -> constants[(int) in.readNumber()]);
        }
        return SCALARS.stream()
                .filter(it -> codec instanceof ScalarCodec scalar
                        ? scalar.type() == it.type
                        : codec instanceof WidenedCodec && it.type == Long.class)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(where + " has the type " + type.getTypeName()
                        + ", which cannot be sorted: use a record, an enum, "
                        + SCALARS.stream().map(it -> it.type.getSimpleName()).collect(Collectors.joining(", "))));
    }

    private static KeyCodec ofRecord(RecordCodec record, String where) {
        List<RecordCodec.Component> declared = record.inDeclaredOrder();
        Map<String, KeyCodec> components = new LinkedHashMap<>();
        for (RecordCodec.Component it : declared) {
            String field = record.type().getSimpleName() + "." + it.name() + " in " + where;
            if (it.since() > 1 || it.accessor() == null) {
                throw new IllegalArgumentException(field + (it.accessor() == null ? " is retired" : " has @Since")
                        + ", but a key cannot change: add a table instead");
            }
            components.put(it.name(), of(it.accessor().getReturnType(), it.codec(), field));
        }
        return new KeyCodec(
                record.type(),
                (out, key) -> declared.forEach(it -> components.get(it.name()).write(it.name(), out, it.of(key))),
                in -> record.create(
                        components.values().stream().map(it -> it.read(in)).toArray()),
                components);
    }

    /** @param name for errors */
    public KeyBuffer write(String name, KeyBuffer out, Object key) {
        try {
            Object widened = type == Long.class && key instanceof Integer literal ? (Object) literal.longValue() : key;
            if (!type.isInstance(widened)) {
                throw new InvalidValueException("must be a " + type.getSimpleName() + ", not "
                        + (key == null ? null : key.getClass().getSimpleName()));
            }
            writer.accept(out, widened);
            return out;
        } catch (InvalidValueException e) {
            throw e.in(name);
        }
    }

    /** Writes the beginning of a string, or the first components of a record. */
    public KeyBuffer writePrefix(KeyBuffer out, Object... leading) {
        if (type == String.class && leading.length == 1 && leading[0] instanceof String start) {
            return out.writeChars(start);
        } else if (leading.length > components.size()) {
            throw new IllegalArgumentException("a " + type.getSimpleName() + " has no prefix "
                    + Arrays.toString(leading) + ": give the start of a string, or the first components of a record");
        }
        Iterator<String> names = components.keySet().iterator();
        for (Object value : leading) {
            String name = names.next();
            components.get(name).write("the prefix " + name, out, value);
        }
        return out;
    }

    public Object read(KeyBuffer in) {
        return reader.apply(in);
    }

    /** The order of all components, as in {@code (a, b(c, d))}; empty unless this is a record. */
    public String order() {
        return components.isEmpty()
                ? ""
                : components.entrySet().stream()
                        .map(it -> it.getKey() + it.getValue().order())
                        .collect(Collectors.joining(", ", "(", ")"));
    }
}
