package dev.seaworthy.typed.codec;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * One JSON value without white space, for the calls of operators, which have none of the user's classes. Numbers keep
 * their digits. Immutable.
 */
public record Json(String text) {
    static final Codec CODEC = new Codec() {
        @Override
        public void write(Encoder out, Object value) throws IOException {
            out.json().writeRawValue(((Json) value).text);
        }

        @Override
        public Object read(Decoder in) throws IOException {
            return copyOf(in.json());
        }

        @Override
        public void describe(Schema.Place place) {
            place.add("JSON");
        }
    };

    /** Takes bytes that an {@link Encoder} has written. */
    public static Json ofEncoded(byte[] bytes) {
        return new Json(new String(bytes, StandardCharsets.UTF_8));
    }

    /** @param name for errors */
    public static Json parse(String name, String text) {
        return Decoder.decode(name, text.getBytes(StandardCharsets.UTF_8), 1, in -> copyOf(in.json()));
    }

    /** Reads the value that begins with the current token, up to its last token. */
    public static Json copyOf(JsonParser in) throws IOException {
        try {
            return ofEncoded(new Encoder(1).encode(out -> copy(in, out.json())));
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private static void copy(JsonParser in, JsonGenerator out) throws IOException {
        int depth = 0;
        do {
            JsonToken token = in.currentToken();
            if (token == null) {
                throw new InvalidValueException("is empty");
            } else if (token.isNumeric()) {
                out.writeNumber(in.getText());
            } else {
                out.copyCurrentEvent(in);
            }
            depth += token.isStructStart() ? 1 : token.isStructEnd() ? -1 : 0;
            // A row's value lies within its item, and that within a list.
            if (depth > Encoder.DEPTH_MAX + 2) {
                throw new LimitExceededException("the nesting of a value", Encoder.DEPTH_MAX, "levels");
            }
        } while (depth > 0 && in.nextToken() != null);
    }

    /** An object of names and values, as for {@link #of}. A field whose value is null is omitted. */
    public static Json object(Object... namesAndValues) {
        Map<Object, Object> fields = new LinkedHashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            fields.put(namesAndValues[i], namesAndValues[i + 1]);
        }
        return of(fields);
    }

    /** Converts JSON, maps, lists, integers and booleans. Any other value becomes a string. */
    public static Json of(Object value) {
        return ofEncoded(new Encoder(1).encode(out -> write(out.json(), value)));
    }

    private static void write(JsonGenerator out, Object value) throws IOException {
        switch (value) {
            case Map<?, ?> fields -> {
                out.writeStartObject();
                for (Map.Entry<?, ?> field : fields.entrySet()) {
                    if (field.getValue() != null) {
                        out.writeFieldName(field.getKey().toString());
                        write(out, field.getValue());
                    }
                }
                out.writeEndObject();
            }
            case List<?> elements -> {
                out.writeStartArray();
                for (Object element : elements) {
                    write(out, element);
                }
                out.writeEndArray();
            }
            case Json _, Number _, Boolean _ -> out.writeRawValue(value.toString());
            default -> out.writeString(value.toString());
        }
    }

    /**
     * The fields of an object, in their order.
     *
     * @param name for errors
     */
    public Map<String, Json> fields(String name) {
        return Decoder.decode(name, bytes(), 1, in -> {
            Map<String, Json> fields = new LinkedHashMap<>();
            in.expect(JsonToken.START_OBJECT, "an object");
            while (in.next().isAt(JsonToken.FIELD_NAME)) {
                fields.put(in.json().currentName(), copyOf(in.next().json()));
            }
            return fields;
        });
    }

    /** The elements of an array. */
    public List<Json> elements(String name) {
        return Decoder.decode(name, bytes(), 1, in -> {
            List<Json> elements = new ArrayList<>();
            in.expect(JsonToken.START_ARRAY, "an array");
            while (!in.next().isAt(JsonToken.END_ARRAY)) {
                elements.add(copyOf(in.json()));
            }
            return elements;
        });
    }

    /** The value as one of the types that a service may use. */
    public <T> T as(Class<T> type, String name) {
        return type.cast(Decoder.decode(name, bytes(), 1, Codecs.of(type, name)::read));
    }

    /** The inverse of {@link #as}. */
    public static Json encode(Record value) {
        Codec codec = Codecs.of(value.getClass(), "a record");
        return ofEncoded(new Encoder(1).encode(out -> out.write("a record", codec, value)));
    }

    public byte[] bytes() {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public String toString() {
        return text;
    }
}
