package dev.seaworthy.typed.codec;

import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A record, as an object with its components in the order of their names. Empty components of later versions are
 * omitted.
 */
final class RecordCodec implements Codec {
    /**
     * @param position among the parameters of the constructor; after them if it is retired
     * @param accessor null if it is retired
     */
    record Component(String name, int position, Method accessor, Codec codec, int since) {
        Object of(Object record) {
            return accessor == null ? record : Reflection.call(() -> accessor.invoke(record));
        }
    }

    private final RecordType shape;
    private final Map<String, Component> components = new LinkedHashMap<>();

    RecordCodec(RecordType shape) {
        this.shape = shape;
    }

    /** Called once. It is a second step because a record may contain its own type. */
    void define(List<Component> all) {
        all.stream().sorted(Comparator.comparing(Component::name)).forEach(it -> components.put(it.name(), it));
    }

    List<Component> inDeclaredOrder() {
        return components.values().stream()
                .sorted(Comparator.comparingInt(Component::position))
                .toList();
    }

    Class<?> type() {
        return shape.type();
    }

    @Override
    public void write(Encoder out, Object record) throws IOException {
        out.json().writeStartObject();
        for (Component component : components.values()) {
            Object value = component.of(record);
            if (component.since() == 1
                    || !Objects.deepEquals(value, component.codec().empty()) && out.tryUse(component.since())) {
                out.json().writeFieldName(component.name());
                out.write(component.name(), component.codec(), value);
            }
        }
        out.json().writeEndObject();
    }

    @Override
    public Object read(Decoder in) throws IOException {
        in.expect(JsonToken.START_OBJECT, "an object");
        Object[] values = new Object[components.size()];
        while (in.next().isAt(JsonToken.FIELD_NAME)) {
            String name = in.json().currentName();
            Component component = components.get(name);
            if (component != null && component.since() <= in.version()) {
                values[component.position()] = in.next().read(name, component.codec());
            } else if (in.version() == Decoder.ANY_VERSION) {
                in.next().json().skipChildren();
            } else {
                throw Decoder.unknown("component", name);
            }
        }
        for (Component component : components.values()) {
            if (values[component.position()] == null && component.accessor() != null) {
                boolean isOptional =
                        component.codec() instanceof OptionalCodec && in.source() != Decoder.Source.REPLICATED_COMMAND;
                if (component.since() == 1 && !isOptional) {
                    throw new InvalidValueException("is missing").in(component.name());
                }
                values[component.position()] = component.codec().empty();
            }
        }
        int count = shape.components().size();
        return create(values.length == count ? values : Arrays.copyOf(values, count));
    }

    Object create(Object[] values) {
        try {
            return shape.create(values);
        } catch (RuntimeException e) {
            InvalidValueException invalid = new InvalidValueException("is refused by the constructor of its record");
            invalid.initCause(e);
            throw invalid;
        }
    }

    @Override
    public void describe(Schema.Place place) {
        if (place.enter(this, "record")) {
            components.forEach((name, it) -> it.codec().describe(place.child(name, it.since())));
        }
    }
}
