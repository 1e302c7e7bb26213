package dev.seaworthy.checker.record;

import dev.seaworthy.checker.Keyword;
import dev.seaworthy.checker.edn.Unordered;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Converts Java values to values of histories. Stateless. */
public final class Values {
    private Values() {}

    /**
     * Converts a value to the types that histories support. Whole numbers become {@link Long}, floating-point numbers
     * {@link Double}, characters strings, and enums keywords. Collections and arrays become lists, and equal sets equal
     * lists. An {@link Optional} becomes its value or null. A record stays as it is, so it must be immutable, and have
     * no array, which {@code equals} compares by identity.
     *
     * @throws IllegalArgumentException if the type is not supported
     */
    public static Object plain(Object value) {
        if (value == null
                || value instanceof Long
                || value instanceof String
                || value instanceof Boolean
                || value instanceof Double
                || value instanceof Keyword) {
            return value;
        }
        if (value instanceof Integer || value instanceof Short || value instanceof Byte) {
            return ((Number) value).longValue();
        }
        if (value instanceof Float number) {
            return number.doubleValue();
        }
        if (value instanceof Character letter) {
            return letter.toString();
        }
        if (value instanceof Enum<?> constant) {
            return new Keyword(constant.name());
        }
        if (value instanceof Optional<?> optional) {
            return plain(optional.orElse(null));
        }
        if (value instanceof Set<?> set) {
            return Unordered.ofSet(list(set));
        }
        if (value instanceof Collection<?> collection) {
            return list(collection);
        }
        if (value instanceof Object[] array) {
            return list(Arrays.asList(array));
        }
        if (value instanceof Record) {
            for (RecordComponent component : value.getClass().getRecordComponents()) {
                if (component.getType().isArray()) {
                    throw new IllegalArgumentException("the component " + component.getName() + " of "
                            + value.getClass().getSimpleName()
                            + " is an array, which equals compares by identity: use a string or a list");
                }
            }
            return value;
        }
        throw new IllegalArgumentException(
                "histories hold longs, doubles, strings, booleans, enums, records and lists of these, not a "
                        + value.getClass());
    }

    private static List<Object> list(Collection<?> values) {
        return values.stream().map(Values::plain).toList();
    }
}
