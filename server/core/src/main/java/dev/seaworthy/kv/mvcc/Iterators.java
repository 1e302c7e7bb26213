package dev.seaworthy.kv.mvcc;

import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.PriorityQueue;
import java.util.function.Function;
import java.util.function.Supplier;

/** Lazy operations on iterators whose elements are never null. A stream costs too much for the read of one key. */
public final class Iterators {
    private Iterators() {}

    /** Iterates over what the source returns, until that is null. Never asks it before an element is needed. */
    public static <T> Iterator<T> untilNull(Supplier<T> source) {
        return new Iterator<>() {
            private T next;
            private boolean ended;

            @Override
            public boolean hasNext() {
                if (next == null && !ended) {
                    next = source.get();
                    ended = next == null;
                }
                return !ended;
            }

            @Override
            public T next() {
                if (!hasNext()) {
                    throw new NoSuchElementException();
                }
                T taken = next;
                next = null;
                return taken;
            }
        };
    }

    static <T> T nextOrNull(Iterator<T> iterator) {
        return iterator.hasNext() ? iterator.next() : null;
    }

    public static <T, R> Iterator<R> map(Iterator<T> source, Function<T, R> mapper) {
        return untilNull(() -> source.hasNext() ? mapper.apply(source.next()) : null);
    }

    /** Merges iterators that are each in this order. */
    public static <T> Iterator<T> merge(List<Iterator<T>> sources, Comparator<? super T> order) {
        if (sources.size() == 1) {
            return sources.get(0);
        }
        record Head<T>(T element, Iterator<T> rest) {}
        PriorityQueue<Head<T>> heads = new PriorityQueue<>(Comparator.comparing(Head::element, order));
        for (Iterator<T> source : sources) {
            if (source.hasNext()) {
                heads.add(new Head<>(source.next(), source));
            }
        }
        return untilNull(() -> {
            Head<T> first = heads.poll();
            if (first != null && first.rest().hasNext()) {
                heads.add(new Head<>(first.rest().next(), first.rest()));
            }
            return first == null ? null : first.element();
        });
    }
}
