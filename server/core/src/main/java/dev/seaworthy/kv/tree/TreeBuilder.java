package dev.seaworthy.kv.tree;

import java.util.ArrayList;
import java.util.List;

/**
 * Builds a {@link CountedTree} from sorted elements, with no list of all of them. Not thread-safe.
 *
 * @param <E> the type of elements
 */
public final class TreeBuilder<E> {
    private static final int BATCH_ELEMENTS = 4096;

    private final List<E> batch = new ArrayList<>();
    private CountedTree<E> tree;

    /** Starts with this tree's order, node capacity and elements. */
    public TreeBuilder(CountedTree<E> tree) {
        this.tree = tree;
    }

    /** Adds an element, which must come after all that were added before. */
    public void add(E element) {
        batch.add(element);
        if (batch.size() == BATCH_ELEMENTS) {
            flush();
        }
    }

    /** Returns the tree with all elements added so far. */
    public CountedTree<E> build() {
        flush();
        return tree;
    }

    private void flush() {
        tree = tree.withAll(batch);
        batch.clear();
    }
}
