package dev.seaworthy.checker.edn;

import dev.seaworthy.checker.Keyword;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * Represents sets and maps as lists. Histories compare values by {@code equals}, but the members of a set may come in
 * any order. Sorting them turns equal sets into equal lists. Stateless.
 */
@ApiStatus.Internal
public final class Unordered {
    private static final List<Class<?>> TYPES =
            List.of(Boolean.class, Long.class, Double.class, String.class, Keyword.class);

    private Unordered() {}

    /** The members of a set, which must be values of histories, in an order that depends on the members alone. */
    public static List<Object> ofSet(Collection<?> members) {
        Object[] sorted = members.toArray();
        Arrays.sort(sorted, Unordered::compare);
        return Collections.unmodifiableList(Arrays.asList(sorted));
    }

    /** Sorts a map, given as key, value, key, …, by its keys. */
    static List<Object> ofMap(List<Object> entries) {
        if (entries.size() % 2 != 0) {
            return entries;
        }
        List<List<Object>> sorted = new ArrayList<>();
        for (int i = 0; i < entries.size(); i += 2) {
            sorted.add(entries.subList(i, i + 2));
        }
        sorted.sort((one, other) -> compare(one.get(0), other.get(0)));
        List<Object> flat = new ArrayList<>(entries.size());
        sorted.forEach(flat::addAll);
        return new MapAsList(flat);
    }

    /** A total order of all values, in which only equal values compare as equal. */
    public static int compare(Object one, Object other) {
        if (one instanceof List<?> list && other instanceof List<?> more) {
            return compareLists(list, more);
        }
        if (one == null || other == null || one.getClass() != other.getClass()) {
            return Integer.compare(rank(one), rank(other));
        }
        if (one instanceof Long number) {
            return number.compareTo((Long) other);
        }
        if (one instanceof Double number) {
            return number.compareTo((Double) other);
        }
        return one.toString().compareTo(other.toString());
    }

    private static int compareLists(List<?> one, List<?> other) {
        return one.size() != other.size()
                ? Integer.compare(one.size(), other.size())
                : Arrays.compare(one.toArray(), other.toArray(), Unordered::compare);
    }

    private static int rank(Object value) {
        return value == null ? -2 : value instanceof List ? TYPES.size() : TYPES.indexOf(value.getClass());
    }
}
