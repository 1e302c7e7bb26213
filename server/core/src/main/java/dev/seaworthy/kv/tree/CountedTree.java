package dev.seaworthy.kv.tree;

import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.function.ToIntFunction;

/**
 * An immutable sorted set: a B+ tree whose nodes know how many elements they contain. An update returns a new tree that
 * shares all unchanged nodes with the old one. Finding an element, counting a range and removing a range take O(log n).
 * The tree needs about 6 bytes per element.
 *
 * <p>Searches take a <i>probe</i>, which compares an element with the target: negative if the element comes before it.
 * The <i>rank</i> of an element is the number of elements before it.
 *
 * <p>Thread-safe if the elements are immutable.
 *
 * @param <E> the type of elements, which are never null
 */
public final class CountedTree<E> implements Iterable<E> {
    private final TreeEditor<E> editor;
    private final Node<E> root;

    private CountedTree(TreeEditor<E> editor, Node<E> root) {
        this.editor = editor;
        this.root = root;
    }

    /**
     * Returns an empty tree.
     *
     * @param nodeCapacity the maximum number of elements in a leaf, and of children in an inner node; at least 3
     */
    public static <E> CountedTree<E> empty(Comparator<? super E> order, int nodeCapacity) {
        if (nodeCapacity < 3) {
            throw new IllegalArgumentException("node capacity " + nodeCapacity + " is less than 3");
        }
        return new CountedTree<>(new TreeEditor<>(order, nodeCapacity), Node.leaf(new Object[0]));
    }

    /** The number of elements. */
    public int size() {
        return root.size();
    }

    /** Returns the first element that does not come before the probe's target, or null if there is none. */
    public E ceiling(ToIntFunction<? super E> probe) {
        E found = null;
        Node<E> node = root;
        while (true) {
            int position = node.lowerBound(probe, 0);
            found = position < node.width() ? node.item(position) : found;
            if (position == 0 || node.isLeaf()) {
                return found;
            }
            node = node.child(position - 1);
        }
    }

    /** Returns the number of elements that come before the probe's target. */
    public int rank(ToIntFunction<? super E> probe) {
        int rank = 0;
        Node<E> node = root;
        while (true) {
            int position = node.lowerBound(probe, 0);
            if (position == 0 || node.isLeaf()) {
                return rank + position;
            }
            for (int i = 0; i < position - 1; i++) {
                rank += node.child(i).size();
            }
            node = node.child(position - 1);
        }
    }

    /** Returns the elements from the target of {@code start}, inclusive, to that of {@code end}, exclusive. */
    public Slice<E> slice(ToIntFunction<? super E> start, ToIntFunction<? super E> end) {
        int from = rank(start);
        return new Slice<>(this, from, Math.max(from, rank(end)));
    }

    /** Returns a tree with these elements, which replace equal ones. They must be in strictly ascending order. */
    public CountedTree<E> withAll(List<? extends E> ascending) {
        return ascending.isEmpty() ? this : new CountedTree<>(editor, editor.insert(root, ascending));
    }

    /** Returns a tree without the elements that equal these. They must be in strictly ascending order. */
    public CountedTree<E> withoutAll(List<? extends E> ascending) {
        return ascending.isEmpty() ? this : new CountedTree<>(editor, editor.remove(root, ascending));
    }

    /** Iterates in ascending order. */
    @Override
    public Iterator<E> iterator() {
        return new TreeIterator<>(root, 0, size());
    }

    /** The number of levels; 1 if the root is a leaf. */
    int height() {
        return root.height();
    }

    /**
     * Consecutive elements of a tree.
     *
     * @param from the rank of the first one
     * @param to the rank after the last one
     */
    public record Slice<E>(CountedTree<E> tree, int from, int to) implements Iterable<E> {
        /** The number of elements. */
        public int size() {
            return to - from;
        }

        /** Returns the element at an index of this slice, in logarithmic time. */
        public E get(int index) {
            return subSlice(index, index + 1).iterator().next();
        }

        /** Returns the elements at indexes {@code start} to {@code end} of this slice, exclusive. */
        public Slice<E> subSlice(int start, int end) {
            Objects.checkFromToIndex(start, end, size());
            return new Slice<>(tree, from + start, from + end);
        }

        /** Returns the tree without these elements. */
        public CountedTree<E> remainder() {
            return from == to ? tree : new CountedTree<>(tree.editor, tree.editor.removeRange(tree.root, from, to));
        }

        @Override
        public Iterator<E> iterator() {
            return new TreeIterator<>(tree.root, from, to);
        }
    }
}
