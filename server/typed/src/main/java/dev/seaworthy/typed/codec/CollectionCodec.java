package dev.seaworthy.typed.codec;

import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * A {@link List}, {@link Set} or {@link Map}, as an array. In a map, each key is followed by its value. Sets and maps
 * are sorted: in the natural order if there is one, and otherwise by their JSON.
 *
 * @param values null unless it is a map
 */
record CollectionCodec(Class<?> type, Codec elements, Codec values) implements Codec {
    private static final String ELEMENT = "element";
    private static final String VALUE = "value";

    @Override
    public void write(Encoder out, Object collection) throws IOException {
        out.json().writeStartArray();
        if (type == List.class) {
            for (Object element : (List<?>) collection) {
                out.write(ELEMENT, elements, element);
            }
        } else if (elements.hasNaturalOrder()) {
            for (Map.Entry<Object, Object> entry :
                    copy(collection, new TreeMap<>()).entrySet()) {
                out.write(ELEMENT, elements, entry.getKey());
                writeValue(out, entry);
            }
        } else {
            for (var entry : copy(collection, sortedByJson(() -> out)).byJson.entrySet()) {
                out.json().writeRawValue(new String(entry.getKey(), StandardCharsets.UTF_8));
                writeValue(out, entry.getValue());
            }
        }
        out.json().writeEndArray();
    }

    private <M extends Map<Object, Object>> M copy(Object setOrMap, M sorted) {
        if (values == null) {
            ((Set<?>) setOrMap).forEach(it -> sorted.put(Encoder.requirePresent(ELEMENT, it), true));
        } else {
            ((Map<?, ?>) setOrMap).forEach((key, value) -> sorted.put(Encoder.requirePresent(ELEMENT, key), value));
        }
        return sorted;
    }

    private JsonSortedMap sortedByJson(Supplier<Encoder> encoders) {
        return new JsonSortedMap(key -> encoders.get().encode(out -> out.write(ELEMENT, elements, key)));
    }

    private void writeValue(Encoder out, Map.Entry<Object, Object> entry) throws IOException {
        if (values != null) {
            out.write(VALUE, values, entry.getValue());
        }
    }

    @Override
    public Object read(Decoder in) throws IOException {
        in.expect(JsonToken.START_ARRAY, "an array");
        if (type == List.class) {
            List<Object> list = new ArrayList<>();
            while (!in.next().isAt(JsonToken.END_ARRAY)) {
                list.add(in.read(ELEMENT, elements));
            }
            return Collections.unmodifiableList(list);
        }
        int version = in.version();
        Map<Object, Object> map =
                elements.hasNaturalOrder() ? new TreeMap<>() : sortedByJson(() -> new Encoder(version));
        while (!in.next().isAt(JsonToken.END_ARRAY)) {
            Object key = in.read(ELEMENT, elements);
            Object replaced = map.put(key, values == null ? true : in.next().read(VALUE, values));
            if (replaced != null && version == Decoder.ANY_VERSION) {
                throw new InvalidValueException("has elements that differ only in a newer component");
            }
        }
        return values == null ? Collections.unmodifiableSet(map.keySet()) : Collections.unmodifiableMap(map);
    }

    @Override
    public void describe(Schema.Place place) {
        place.add(type.getSimpleName());
        elements.describe(place.child(ELEMENT, 1));
        if (values != null) {
            values.describe(place.child(VALUE, 1));
        }
    }

    @Override
    public Object empty() {
        return values != null ? Map.of() : type == List.class ? List.of() : Set.of();
    }
}
