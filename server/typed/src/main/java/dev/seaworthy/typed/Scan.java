package dev.seaworthy.typed;

import java.util.Map;
import java.util.stream.Stream;

/**
 * A range of a table, as it was at the call of {@link Transaction#scan(Table)}; the rules may change the table
 * meanwhile. Each bound narrows the range, whatever the direction. Streams read only the rows that they need, and need
 * not be closed. Immutable, and valid as long as its transaction.
 */
public interface Scan<K, V> {
    /** The keys from this one on. */
    Scan<K, V> from(K key);

    /** The keys above this one. */
    Scan<K, V> after(K key);

    /** The keys up to and including this one. */
    Scan<K, V> through(K key);

    /** The keys below this one. */
    Scan<K, V> before(K key);

    /**
     * For records, the keys whose first components equal these values. For strings, the keys that start with this one.
     *
     * @throws IllegalArgumentException if the values do not fit the table's key
     */
    Scan<K, V> prefix(Object... leading);

    /** The same range, from the highest key down. */
    Scan<K, V> descending();

    /** The keys, in order. */
    Stream<K> keys();

    /** The values, in the order of their keys. */
    Stream<V> values();

    /** The rows, in the order of their keys. */
    Stream<Map.Entry<K, V>> entries();
}
