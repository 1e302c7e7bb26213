package dev.seaworthy.typed.codec;

import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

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
        Collection<?> all = values == null ? (Collection<?>) collection : ((Map<?, ?>) collection).keySet();
        if (type == List.class || elements.hasNaturalOrder()) {
            for (Object element : type == List.class ? all : sorted(all)) {
                out.write(ELEMENT, elements, element);
                writeValueOf(element, collection, out);
            }
        } else {
            TreeMap<byte[], Object> byJson = new TreeMap<>(Arrays::compareUnsigned);
            all.forEach(element -> byJson.put(out.encode(part -> part.write(ELEMENT, elements, element)), element));
            for (Map.Entry<byte[], Object> element : byJson.entrySet()) {
                out.json().writeRawValue(new String(element.getKey(), StandardCharsets.UTF_8));
                writeValueOf(element.getValue(), collection, out);
            }
        }
        out.json().writeEndArray();
    }

    /** A null is left for the encoder to report. */
    private static Collection<?> sorted(Collection<?> all) {
        return all.stream().anyMatch(Objects::isNull)
                ? all
                : all.stream().sorted().toList();
    }

    private void writeValueOf(Object key, Object map, Encoder out) throws IOException {
        if (values != null) {
            out.write(VALUE, values, ((Map<?, ?>) map).get(key));
        }
    }

    @Override
    public Object read(Decoder in) throws IOException {
        in.expect(JsonToken.START_ARRAY, "an array");
        if (values != null) {
            Map<Object, Object> map = new LinkedHashMap<>();
            while (!in.next().isAt(JsonToken.END_ARRAY)) {
                map.put(in.read(ELEMENT, elements), in.next().read(VALUE, values));
            }
            return Collections.unmodifiableMap(map);
        }
        List<Object> list = new ArrayList<>();
        while (!in.next().isAt(JsonToken.END_ARRAY)) {
            list.add(in.read(ELEMENT, elements));
        }
        return type == List.class
                ? Collections.unmodifiableList(list)
                : Collections.unmodifiableSet(new LinkedHashSet<>(list));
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
