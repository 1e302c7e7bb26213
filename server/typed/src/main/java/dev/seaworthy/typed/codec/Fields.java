package dev.seaworthy.typed.codec;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The fields of a JSON object that an operator has written. Its methods throw {@link InvalidValueException}. */
public final class Fields {
    private final Map<String, Json> all;
    private final String name;

    /** @param name for errors */
    public Fields(String name, Json object) {
        this.name = name;
        all = object.fields(name);
    }

    public boolean has(String field) {
        return all.containsKey(field);
    }

    public Json get(String field) {
        return find(field).orElseThrow(() -> new InvalidValueException("lacks the field " + field).in(name));
    }

    public <T> T get(String field, Class<T> type) {
        return get(field).as(type, "the field " + field);
    }

    public Optional<Json> find(String field) {
        return Optional.ofNullable(all.get(field));
    }

    public <T> Optional<T> find(String field, Class<T> type) {
        return find(field).map(any -> get(field, type));
    }

    /** Whether a field is {@code true}. */
    public boolean is(String field) {
        return find(field, Boolean.class).orElse(false);
    }

    /** Refuses any other field, which is probably misspelled. */
    public Fields allowOnly(String... known) {
        for (String field : all.keySet()) {
            if (!List.of(known).contains(field)) {
                throw Decoder.unknown("field", field).in(name);
            }
        }
        return this;
    }
}
