package dev.seaworthy.typed;

import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Declares another way to find the rows of a table, which every transaction keeps up to date. It holds no data: keep it
 * in a static field of the rules, and read it with {@link Transaction#find} or {@link Transaction#scan(Index)}.
 *
 * <p>Its functions must depend only on the row, and must not change while the index has rows: add another index
 * instead. Calls that use an index whose entries do not match its functions fail. An exception in one of them fails the
 * call that has written the row. Immutable.
 *
 * @param <I> the index key, of a type that a table's key may have
 * @param <K> the table's key
 * @param <V> the table's value
 */
public final class Index<I, K, V> implements Declaration {
    private final Table<K, V> table;
    private final String name;
    private final Class<I> keyType;
    private final Function<? super V, ? extends I> key;
    private final Predicate<V> filter;
    private final Uniqueness uniqueness;
    private final int since;

    private enum Uniqueness {
        NONE,
        PER_GROUP,
        IN_ALL_GROUPS
    }

    Index(Table<K, V> table, String name, Class<I> keyType, Function<? super V, ? extends I> key) {
        this.table = table;
        this.name = name;
        this.keyType = keyType;
        this.key = key;
        filter = row -> true;
        uniqueness = Uniqueness.NONE;
        since = table.since();
    }

    private Index(Index<I, K, V> base, Predicate<V> filter, Uniqueness uniqueness, int since) {
        table = base.table;
        name = base.name;
        keyType = base.keyType;
        key = base.key;
        this.filter = filter;
        this.uniqueness = uniqueness;
        this.since = since;
    }

    /**
     * The same index with at most one row for each key. A {@link Transaction#put} of a second row changes nothing, and
     * throws {@link RejectedException}.
     *
     * <p>In a service that is divided by {@link Key}, only the group that owns an index key can keep it unique. A call
     * that writes another group's fails. For a record, the first component counts.
     */
    public Index<I, K, V> unique() {
        return new Index<>(this, filter, Uniqueness.IN_ALL_GROUPS, since);
    }

    /** As {@link #unique}, but each group may have a row with the same key. Changing between both needs no version. */
    public Index<I, K, V> uniquePerGroup() {
        return new Index<>(this, filter, Uniqueness.PER_GROUP, since);
    }

    /** The same index with only the rows that meet a condition. The others need no key. */
    public Index<I, K, V> where(Predicate<? super V> condition) {
        return new Index<>(this, filter.and(condition), uniqueness, since);
    }

    /**
     * The same index, added in this version. When the cluster has that version, it fills the index in the background;
     * see {@link Transaction#isReady}.
     */
    public Index<I, K, V> since(int version) {
        return new Index<>(this, filter, uniqueness, version);
    }

    /** The table whose rows it has. */
    public Table<K, V> table() {
        return table;
    }

    @Override
    public String name() {
        return name;
    }

    /** The type of its keys. */
    public Class<I> keyType() {
        return keyType;
    }

    /** Whether it is {@link #unique} or {@link #uniquePerGroup}. */
    public boolean isUnique() {
        return uniqueness != Uniqueness.NONE;
    }

    /** Whether it is {@link #uniquePerGroup}. */
    public boolean isUniquePerGroup() {
        return uniqueness == Uniqueness.PER_GROUP;
    }

    @Override
    public int since() {
        return since;
    }

    /**
     * The key of a row; empty if the index omits the row.
     *
     * @throws NullPointerException if the function returns null
     */
    public Optional<I> keyOf(V row) {
        return filter.test(row)
                ? Optional.of(Objects.requireNonNull(key.apply(row), () -> "the key of the index " + name + " is null"))
                : Optional.empty();
    }
}
