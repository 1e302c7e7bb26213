package dev.seaworthy.checker.edn;

import java.util.AbstractList;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.StringJoiner;

/** A map as a list of keys and values in turn. It equals any such list, but is printed as a map. Immutable. */
final class MapAsList extends AbstractList<Object> implements RandomAccess {
    private final Object[] entries;

    MapAsList(List<Object> entries) {
        this.entries = entries.toArray();
    }

    @Override
    public Object get(int index) {
        return entries[index];
    }

    @Override
    public int size() {
        return entries.length;
    }

    @Override
    public String toString() {
        StringJoiner text = new StringJoiner(", ", "{", "}");
        for (int i = 0; i < entries.length; i += 2) {
            text.add(textOf(entries[i]) + ' ' + textOf(entries[i + 1]));
        }
        return text.toString();
    }

    private static String textOf(Object value) {
        return value instanceof String ? EdnText.of(value) : Objects.toString(value, "nil");
    }
}
