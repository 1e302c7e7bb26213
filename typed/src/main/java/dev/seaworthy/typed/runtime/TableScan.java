package dev.seaworthy.typed.runtime;

import dev.seaworthy.typed.Scan;
import dev.seaworthy.typed.store.RowCursor;
import dev.seaworthy.typed.store.Rows;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** The rows with {@code lower <= key < upper}. */
record TableScan<K, V>(Source<K, V> source, byte[] lower, byte[] upper, boolean isDescending) implements Scan<K, V> {
    record Source<K, V>(TableFormat<K, V> format, Rows rows, int version, CallGuard guard) {}

    TableScan(Source<K, V> source) {
        this(source, source.format().prefix, Rows.endOf(source.format().prefix), false);
    }

    @Override
    public Scan<K, V> from(K key) {
        return narrowed(encode(key), upper);
    }

    @Override
    public Scan<K, V> after(K key) {
        return narrowed(Rows.successor(encode(key)), upper);
    }

    @Override
    public Scan<K, V> through(K key) {
        return narrowed(lower, Rows.successor(encode(key)));
    }

    @Override
    public Scan<K, V> before(K key) {
        return narrowed(lower, encode(key));
    }

    @Override
    public Scan<K, V> prefix(Object... leading) {
        byte[] prefix = source.guard().run(() -> source.format().encodePrefix(leading));
        return narrowed(prefix, Rows.endOf(prefix));
    }

    private byte[] encode(K key) {
        return source.guard().run(() -> source.format().encodeKey(key));
    }

    private Scan<K, V> narrowed(byte[] from, byte[] to) {
        return new TableScan<>(
                source,
                Arrays.compareUnsigned(from, lower) > 0 ? from : lower,
                Arrays.compareUnsigned(to, upper) < 0 ? to : upper,
                isDescending);
    }

    @Override
    public Scan<K, V> descending() {
        return new TableScan<>(source, lower, upper, true);
    }

    @Override
    public Stream<K> keys() {
        return stream(this::keyOf);
    }

    @Override
    public Stream<V> values() {
        return stream(this::valueOf);
    }

    @Override
    public Stream<Map.Entry<K, V>> entries() {
        return stream(row -> Map.entry(keyOf(row), valueOf(row)));
    }

    private K keyOf(Map.Entry<byte[], byte[]> row) {
        return source.format().decodeKey(row.getKey());
    }

    private V valueOf(Map.Entry<byte[], byte[]> row) {
        return source.format().values.decode(row.getValue(), source.version());
    }

    private <T> Stream<T> stream(Function<Map.Entry<byte[], byte[]>, T> decode) {
        RowCursor cursor = source.rows().scan(lower, upper, isDescending);
        return StreamSupport.stream(
                new Spliterators.AbstractSpliterator<T>(Long.MAX_VALUE, Spliterator.ORDERED) {
                    @Override
                    public boolean tryAdvance(Consumer<? super T> action) {
                        Optional<T> next = source.guard()
                                .run(() -> Optional.ofNullable(
                                                source.guard().control.next(cursor))
                                        .map(decode));
                        next.ifPresent(action);
                        return next.isPresent();
                    }

                    // Keeps even a parallel stream on the transaction's thread.
                    @Override
                    public Spliterator<T> trySplit() {
                        return null;
                    }
                },
                false);
    }
}
