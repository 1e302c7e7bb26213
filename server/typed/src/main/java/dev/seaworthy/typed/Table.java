package dev.seaworthy.typed;

import java.util.function.Function;

/**
 * Declares a sorted map in the state of a service. It holds no data: keep it in a static field of the rules, and use it
 * through the {@link Transaction}. Immutable.
 *
 * @param keyType {@code String}, {@code Long}, {@code Integer}, {@code Boolean}, {@code UUID}, {@code Instant},
 *     {@code LocalDate}, an enum, or a record of these. Keys have their natural order; records are ordered by one
 *     component after the other
 * @param valueType a type that {@link Service} supports. Wrap a collection in a record
 */
public record Table<K, V>(String name, Class<K> keyType, Class<V> valueType, int since) implements Declaration {
    /** A table of version 1. {@link Service#of} checks the arguments. */
    public static <K, V> Table<K, V> of(String name, Class<K> keyType, Class<V> valueType) {
        return new Table<>(name, keyType, valueType, 1);
    }

    /**
     * Declares an index of this table, whose name must differ from those of its other indexes.
     *
     * @param indexKey computes the index key of a row
     */
    public <I> Index<I, K, V> index(
            String indexName, Class<I> indexKeyType, Function<? super V, ? extends I> indexKey) {
        return new Index<>(this, indexName, indexKeyType, indexKey);
    }

    /** The same table, added in this version. */
    public Table<K, V> since(int version) {
        return new Table<>(name, keyType, valueType, version);
    }
}
