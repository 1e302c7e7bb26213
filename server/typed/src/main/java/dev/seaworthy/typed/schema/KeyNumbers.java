package dev.seaworthy.typed.schema;

import dev.seaworthy.typed.codec.Json;
import java.util.Map;
import java.util.TreeMap;

/** Finds the parts of a row's key that {@code nextId} could issue, too. No schema says whether it does. Stateless. */
public final class KeyNumbers {
    private KeyNumbers() {}

    /** The positive whole numbers in a valid key, by their paths: {@code table} or {@code table.component}. */
    public static Map<String, Long> of(String table, Json key) {
        Map<String, Long> numbers = new TreeMap<>();
        char first = key.text().charAt(0);
        if (first == '{') {
            key.fields(table).forEach((name, part) -> numbers.putAll(of(table + "." + name, part)));
        } else if (first >= '1' && first <= '9') {
            numbers.put(table, Long.valueOf(key.text()));
        }
        return numbers;
    }
}
