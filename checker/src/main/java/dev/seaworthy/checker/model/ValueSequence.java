package dev.seaworthy.checker.model;

import dev.seaworthy.checker.Keyword;
import java.util.Arrays;
import java.util.List;

/**
 * An immutable list that grows at its end and shrinks at its front in amortized constant time. Sequences share an
 * array, in which the first one to append takes the next slot. Thread-safe.
 */
final class ValueSequence {
    static final ValueSequence EMPTY = new ValueSequence(new Object[0], 0, 0, 0, 1);

    private static final int BASE = 31;

    /** The inverse of {@link #BASE} modulo 2^32. */
    private static final int INVERSE = 0xBDEF7BDF;

    private final Object[] values;
    private final int from;
    private final int to;
    private final int hash;

    /** {@link #BASE} to the power of the size. */
    private final int power;

    private ValueSequence(Object[] values, int from, int to, int hash, int power) {
        this.values = values;
        this.from = from;
        this.to = to;
        this.hash = hash;
        this.power = power;
    }

    int size() {
        return to - from;
    }

    /** {@link Keyword#ABSENT} if there is none. */
    Object first() {
        return from == to ? Keyword.ABSENT : values[from];
    }

    /** @param value not null */
    ValueSequence with(Object value) {
        int longerHash = hash * BASE + value.hashCode();
        if (to < values.length && claim(value)) {
            return new ValueSequence(values, from, to + 1, longerHash, power * BASE);
        }
        Object[] copy = new Object[2 * size() + 2];
        System.arraycopy(values, from, copy, 0, size());
        copy[size()] = value;
        return new ValueSequence(copy, 0, size() + 1, longerHash, power * BASE);
    }

    private boolean claim(Object value) {
        synchronized (values) {
            values[to] = values[to] == null ? value : values[to];
            return values[to].equals(value);
        }
    }

    /** This sequence itself if it is empty. */
    ValueSequence withoutFirst() {
        int lower = power * INVERSE;
        return from == to ? this : new ValueSequence(values, from + 1, to, hash - first().hashCode() * lower, lower);
    }

    /** Whether it has these values, of which null stands for {@link Keyword#ABSENT}. */
    boolean matches(List<?> seen) {
        boolean same = seen.size() == size();
        for (int i = 0; i < size() && same; i++) {
            same = values[from + i].equals(Keyword.absentIfNull(seen.get(i)));
        }
        return same;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ValueSequence that
                && hash == that.hash
                && Arrays.equals(values, from, to, that.values, that.from, that.to);
    }

    @Override
    public int hashCode() {
        return hash;
    }

    @Override
    public String toString() {
        return size() > ValueMap.DESCRIBED_MAX
                ? size() + " values from " + first() + " to " + values[to - 1]
                : Arrays.asList(values).subList(from, to).toString();
    }
}
