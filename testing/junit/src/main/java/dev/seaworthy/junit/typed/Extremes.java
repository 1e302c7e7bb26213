package dev.seaworthy.junit.typed;

import dev.seaworthy.typed.codec.RecordType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Extreme values for one part of a call. The largest and smallest values are approached in powers of ten, so work that
 * grows with the value exceeds a {@link CallBudget} while it is still small enough to end. Immutable.
 *
 * @param place names the part, such as {@code argument 1.price}
 * @param values in the order in which to try them
 * @param insert returns the whole with a value in that place; throws if the constructor of a record refuses it
 */
record Extremes(String place, List<?> values, Function<Object, Object> insert) {
    private static final int LONG_LENGTH = 10_000;

    /** The extremes of every part of the arguments; their whole is a list of arguments. */
    static Stream<Extremes> ofArguments(List<Object> arguments) {
        return IntStream.range(0, arguments.size())
                .boxed()
                .flatMap(i -> of(arguments.get(i))
                        .map(it -> it.within("argument " + (i + 1), part -> replace(arguments, i, part))));
    }

    private Extremes within(String name, Function<Object, Object> outer) {
        return new Extremes(name + place, values, insert.andThen(outer));
    }

    private static Stream<Extremes> of(Object value) {
        if (RecordType.isRecord(value.getClass())) {
            return ofRecord(value);
        } else if (value instanceof Optional<?> optional) {
            return Stream.concat(
                    each(Optional.empty()),
                    optional.stream().flatMap(Extremes::of).map(it -> it.within("", Optional::of)));
        } else if (value instanceof List<?> list) {
            return Stream.concat(each(List.of()), ofFirst(list, it -> it));
        } else if (value instanceof Set<?> set) {
            return Stream.concat(each(Set.of()), ofFirst(sorted(set), LinkedHashSet::new));
        } else if (value instanceof Map<?, ?> map) {
            List<?> keys = sorted(map.keySet());
            List<?> values = keys.stream().map(map::get).toList();
            return Stream.of(each(Map.of()), ofFirst(keys, it -> zip(it, values)), ofFirst(values, it -> zip(keys, it)))
                    .flatMap(it -> it);
        } else if (value instanceof Enum<?> constant) {
            return each((Object[]) constant.getDeclaringClass().getEnumConstants());
        } else if (value instanceof Boolean flag) {
            return each(!flag);
        } else if (value instanceof String) {
            return each("", " ", "x".repeat(LONG_LENGTH));
        } else if (value instanceof byte[]) {
            return each(new byte[0], new byte[LONG_LENGTH]);
        } else if (value instanceof UUID) {
            return each(new UUID(0, 0), new UUID(-1, -1));
        }
        return value instanceof Number ? ofNumber(value) : ofTime(value);
    }

    private static Stream<Extremes> ofNumber(Object value) {
        if (value instanceof Integer) {
            return range(Math::toIntExact, Integer.MIN_VALUE, Integer.MAX_VALUE);
        } else if (value instanceof Long) {
            return range(it -> it, Long.MIN_VALUE, Long.MAX_VALUE);
        } else if (value instanceof Double) {
            return Stream.concat(
                    range(it -> (double) it, -Double.MAX_VALUE, Double.MAX_VALUE),
                    each(Double.NaN, Double.MIN_VALUE, Double.NEGATIVE_INFINITY, Double.POSITIVE_INFINITY));
        }
        BigInteger huge = BigInteger.TEN.pow(100);
        return value instanceof BigInteger
                ? range(BigInteger::valueOf, huge.negate(), huge)
                : Stream.concat(
                        range(BigDecimal::valueOf, new BigDecimal(huge.negate()), new BigDecimal(huge)),
                        each(BigDecimal.ONE.movePointLeft(100)));
    }

    private static Stream<Extremes> ofTime(Object value) {
        return switch (value) {
            case Duration _ ->
                Stream.concat(
                        range(
                                Duration::ofSeconds,
                                Duration.ofSeconds(-Long.MAX_VALUE),
                                Duration.ofSeconds(Long.MAX_VALUE)),
                        each(Duration.ofNanos(1)));
            case Instant instant ->
                Stream.concat(range(instant::plusSeconds, Instant.MIN, Instant.MAX), each(Instant.EPOCH));
            case LocalDate date -> range(date::plusDays, LocalDate.MIN, LocalDate.MAX);
            case LocalDateTime time -> range(time::plusSeconds, LocalDateTime.MIN, LocalDateTime.MAX);
            case LocalTime _ -> each(LocalTime.MIN, LocalTime.MAX);
            case null, default -> Stream.empty();
        };
    }

    private static Stream<Extremes> each(Object... values) {
        return Stream.of(values).map(it -> new Extremes("", List.of(it), same -> same));
    }

    private static Stream<Extremes> range(LongFunction<Object> scale, Object min, Object max) {
        return Stream.concat(
                each(scale.apply(0), scale.apply(-1)), Stream.of(approach(scale, 10, max), approach(scale, -10, min)));
    }

    private static Extremes approach(LongFunction<Object> scale, long first, Object last) {
        List<Object> values = new ArrayList<>();
        try {
            for (long step = first; ; step = Math.multiplyExact(step, 10)) {
                values.add(scale.apply(step));
            }
        } catch (ArithmeticException | DateTimeException beyondTheType) {
            values.add(last);
        }
        return new Extremes("", values, same -> same);
    }

    private static Stream<Extremes> ofRecord(Object record) {
        RecordType type = RecordType.of(record.getClass());
        List<Object> parts = type.components().stream().map(it -> it.of(record)).toList();
        return IntStream.range(0, parts.size())
                .boxed()
                .flatMap(i -> of(parts.get(i))
                        .map(it -> it.within(
                                "." + type.components().get(i).name(),
                                part -> type.create(replace(parts, i, part).toArray()))));
    }

    private static Stream<Extremes> ofFirst(List<?> elements, Function<List<Object>, Object> create) {
        return elements.stream()
                .limit(1)
                .flatMap(Extremes::of)
                .map(it -> it.within("", part -> create.apply(replace(elements, 0, part))));
    }

    /** The order of a set may differ between JVMs. */
    private static List<?> sorted(Collection<?> elements) {
        return elements.stream()
                .sorted(Comparator.comparing(CallFormatter::value))
                .toList();
    }

    private static Map<Object, Object> zip(List<?> keys, List<?> values) {
        Map<Object, Object> map = new LinkedHashMap<>();
        IntStream.range(0, keys.size()).forEach(i -> map.put(keys.get(i), values.get(i)));
        return map;
    }

    private static List<Object> replace(List<?> all, int index, Object part) {
        List<Object> copy = new ArrayList<>(all);
        copy.set(index, part);
        return copy;
    }
}
