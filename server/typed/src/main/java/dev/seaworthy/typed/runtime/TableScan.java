package dev.seaworthy.typed.runtime;

import dev.seaworthy.typed.Scan;
import dev.seaworthy.typed.store.RowCursor;
import dev.seaworthy.typed.store.Rows;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** The rows with {@code lower <= key < upper}. */
record TableScan<K, V>(Source<K, V> source, byte[] lower, byte[] upper, boolean isDescending) implements Scan<K, V> {
    /** @param values gives what decodes the value of a pair; null if the pair is to be skipped */
    record Source<K, V>(
            TableFormat<K, ?> format,
            Rows rows,
            CallGuard guard,
            Function<Map.Entry<byte[], byte[]>, Supplier<V>> values) {}

    TableScan(Source<K, V> source) {
        this(source, source.format().prefix, Rows.endOf(source.format().prefix), false);
    }

    @Override
    public Scan<K, V> from(K key) {
        return narrowed(encode(key), upper);
    }

    @Override
    public Scan<K, V> after(K key) {
        return narrowed(Rows.endOf(encode(key)), upper);
    }

    @Override
    public Scan<K, V> through(K key) {
        return narrowed(lower, Rows.endOf(encode(key)));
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
        return stream((key, value) -> source.format().decodeKey(key));
    }

    @Override
    public Stream<V> values() {
        return stream((key, value) -> value.get());
    }

    @Override
    public Stream<Map.Entry<K, V>> entries() {
        return stream((key, value) -> Map.entry(source.format().decodeKey(key), value.get()));
    }

    private <T> Optional<T> next(RowCursor cursor, BiFunction<byte[], Supplier<V>, T> decode) {
        CallControl control = source.guard().control;
        for (Map.Entry<byte[], byte[]> pair = control.next(cursor); pair != null; pair = control.next(cursor)) {
            Supplier<V> value = source.values().apply(pair);
            if (value != null) {
                return Optional.of(decode.apply(pair.getKey(), value));
            }
        }
        return Optional.empty();
    }

    private <T> Stream<T> stream(BiFunction<byte[], Supplier<V>, T> decode) {
        RowCursor cursor = source.rows().scan(lower, upper, isDescending);
        return StreamSupport.stream(
                new Spliterators.AbstractSpliterator<T>(Long.MAX_VALUE, Spliterator.ORDERED) {
                    @Override
                    public boolean tryAdvance(Consumer<? super T> action) {
                        Optional<T> next = source.guard().run(() -> next(cursor, decode));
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
