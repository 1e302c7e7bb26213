package dev.seaworthy.kv.tree;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToIntFunction;

/** An immutable node of a {@link CountedTree}. All leaves have the same depth, and only the root can be empty. */
@SuppressWarnings("unchecked") // Java has no generic arrays
final class Node<E> {
    /** The elements of a leaf; in an inner node, the first element of each child. The array has no spare capacity. */
    private final Object[] items;

    /** Null in a leaf. */
    private final Node<?>[] children;

    private final int size;

    private Node(Object[] items, Node<?>[] children, int size) {
        this.items = items;
        this.children = children;
        this.size = size;
    }

    /** Takes ownership of the array. */
    static <E> Node<E> leaf(Object[] elements) {
        return new Node<>(elements, null, elements.length);
    }

    static <E> Node<E> inner(List<Node<E>> children) {
        Object[] firsts = new Object[children.size()];
        int size = 0;
        for (int i = 0; i < firsts.length; i++) {
            firsts[i] = children.get(i).items[0];
            size = Math.addExact(size, children.get(i).size);
        }
        return new Node<>(firsts, children.toArray(new Node<?>[0]), size);
    }

    boolean isLeaf() {
        return children == null;
    }

    /** The number of elements in the subtree. */
    int size() {
        return size;
    }

    /** The number of elements of a leaf, or of children of an inner node. */
    int width() {
        return items.length;
    }

    int height() {
        return isLeaf() ? 1 : 1 + children[0].height();
    }

    E item(int position) {
        return (E) items[position];
    }

    Node<E> child(int position) {
        return (Node<E>) children[position];
    }

    /** Copies the items at positions {@code from} to {@code to}, exclusive. Returns the next offset in the target. */
    int copyItems(int from, int to, Object[] target, int offset) {
        System.arraycopy(items, from, target, offset, to - from);
        return offset + to - from;
    }

    /** The first position from {@code start} on whose item does not come before the target; the width if none. */
    int lowerBound(ToIntFunction<? super E> probe, int start) {
        int low = start;
        int high = items.length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (probe.applyAsInt(item(middle)) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** Returns the position of an equal item, or else {@code -(insertion point) - 1}. */
    int search(E element, Comparator<? super E> order) {
        return Arrays.binarySearch((E[]) items, element, order);
    }

    /** Returns this leaf with an element, given the result of {@link #search} for it. */
    Node<E> withElement(int found, E element) {
        int position = found >= 0 ? found : -found - 1;
        Object[] elements = Arrays.copyOf(items, found >= 0 ? items.length : items.length + 1);
        if (found < 0) {
            System.arraycopy(items, position, elements, position + 1, items.length - position);
        }
        elements[position] = element;
        return leaf(elements);
    }

    /** Replaces a child without reading its siblings, each of which would cost a cache miss. */
    @SuppressWarnings("ReferenceEquality") // an equal element that was replaced must not stay referenced
    Node<E> withChild(int position, Node<E> child) {
        Object[] firsts = items;
        if (firsts[position] != child.items[0]) {
            firsts = items.clone();
            firsts[position] = child.items[0];
        }
        Node<?>[] replaced = children.clone();
        replaced[position] = child;
        return new Node<>(firsts, replaced, Math.addExact(size, child.size - children[position].size));
    }
}
