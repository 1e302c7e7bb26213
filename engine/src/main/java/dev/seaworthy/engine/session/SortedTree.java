package dev.seaworthy.engine.session;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.function.Function;

/**
 * An immutable sorted map. Adding or removing a key returns a new tree, which shares all nodes with the old one except
 * those on the path from the root to the change. A state machine that keeps its state in such trees captures it by
 * keeping a reference.
 *
 * <p>This is an AVL tree: the heights of two siblings differ by at most one, so a path has at most 1.44 log2(n) nodes,
 * whatever the order of insertion. {@link #get} allocates nothing; {@link #with} and {@link #without} allocate one node
 * of about 32 bytes per level. Iteration is in ascending order of keys.
 *
 * <p>All fields are final, so a tree can be passed to other threads without synchronization. Keys and values must be
 * immutable as well.
 *
 * @param <K> the type of keys
 * @param <V> the type of values, which are never null
 */
public final class SortedTree<K, V> implements Iterable<SortedTree.Entry<K, V>> {
    private final Comparator<? super K> order;
    private final Node<K, V> root;
    private final int size;

    /** A key and its value. */
    public interface Entry<K, V> {
        /** The key. */
        K key();

        /** The value stored under the key. */
        V value();
    }

    private record Node<K, V>(K key, V value, Node<K, V> left, Node<K, V> right, int height) implements Entry<K, V> {}

    private SortedTree(Comparator<? super K> order, Node<K, V> root, int size) {
        this.order = order;
        this.root = root;
        this.size = size;
    }

    /** Returns an empty tree; all trees derived from it are sorted by {@code order}. */
    public static <K, V> SortedTree<K, V> empty(Comparator<? super K> order) {
        return new SortedTree<>(order, null, 0);
    }

    /**
     * Returns a tree of these values, in linear time.
     *
     * @param values in strictly ascending order of their keys, in a list with fast random access
     * @param keyOf gives the key of a value
     */
    public static <K, V> SortedTree<K, V> ofAscending(
            Comparator<? super K> order, List<V> values, Function<V, K> keyOf) {
        return new SortedTree<>(order, built(values, 0, values.size(), keyOf), values.size());
    }

    private static <K, V> Node<K, V> built(List<V> values, int from, int to, Function<V, K> keyOf) {
        if (from == to) {
            return null;
        }
        int middle = (from + to) >>> 1;
        V value = values.get(middle);
        return node(
                keyOf.apply(value), value, built(values, from, middle, keyOf), built(values, middle + 1, to, keyOf));
    }

    /** Returns the value of the key, or null if the key is absent. */
    public V get(K key) {
        Node<K, V> node = root;
        while (node != null) {
            int side = order.compare(key, node.key);
            if (side == 0) {
                return node.value;
            }
            node = side < 0 ? node.left : node.right;
        }
        return null;
    }

    /** Returns a tree in which the key has this value, whether or not the key was present. */
    public SortedTree<K, V> with(K key, V value) {
        if (value == null) {
            throw new IllegalArgumentException("no value for key " + key);
        }
        Path<K, V> path = new Path<>(height());
        Node<K, V> node = root;
        while (node != null) {
            int side = order.compare(key, node.key);
            if (side == 0) {
                return new SortedTree<>(
                        order, path.replaced(new Node<>(key, value, node.left, node.right, node.height)), size);
            }
            node = path.step(node, side < 0);
        }
        return new SortedTree<>(order, path.replaced(node(key, value, null, null)), Math.addExact(size, 1));
    }

    /** Returns a tree without the key, or this tree if the key is absent. */
    public SortedTree<K, V> without(K key) {
        return get(key) == null ? this : new SortedTree<>(order, without(root, key), size - 1);
    }

    /** The number of keys. */
    public int size() {
        return size;
    }

    /** Returns the entry with the smallest key, or null if the tree is empty. */
    public Entry<K, V> first() {
        return root == null ? null : leftmost(root);
    }

    /** Iterates in ascending order of keys. Does not support removal. */
    @Override
    public Iterator<Entry<K, V>> iterator() {
        Walk<K, V> walk = new Walk<>();
        walk.descend(root);
        return walk;
    }

    /**
     * Iterates in ascending order over the entries whose keys are not less than {@code key}, which need not be present.
     * Does not support removal.
     */
    public Iterator<Entry<K, V>> from(K key) {
        Walk<K, V> walk = new Walk<>();
        Node<K, V> node = root;
        while (node != null) {
            if (order.compare(key, node.key) <= 0) {
                walk.ahead.push(node);
                node = node.left;
            } else {
                node = node.right;
            }
        }
        return walk;
    }

    /** Returns the entry with the largest key below this one, or null if there is none. */
    public Entry<K, V> lower(K key) {
        Node<K, V> found = null;
        for (Node<K, V> node = root; node != null; ) {
            boolean isBelow = order.compare(node.key, key) < 0;
            found = isBelow ? node : found;
            node = isBelow ? node.right : node.left;
        }
        return found;
    }

    /** An in-order walk. The stack holds the next node, on top, and its ancestors that are still to be visited. */
    private static final class Walk<K, V> implements Iterator<Entry<K, V>> {
        private final ArrayDeque<Node<K, V>> ahead = new ArrayDeque<>();

        @Override
        public boolean hasNext() {
            return !ahead.isEmpty();
        }

        @Override
        public Entry<K, V> next() {
            if (ahead.isEmpty()) {
                throw new NoSuchElementException("the walk is over");
            }
            Node<K, V> node = ahead.pop();
            descend(node.right);
            return node;
        }

        private void descend(Node<K, V> from) {
            for (Node<K, V> node = from; node != null; node = node.left) {
                ahead.push(node);
            }
        }
    }

    /** The path from the root down to a position. Its nodes are copied on the way back up. */
    private static final class Path<K, V> {
        private final Node<K, V>[] nodes;
        /** Bit i is set if the path goes left at node i. No tree that fits into memory is higher than 64. */
        private long lefts;

        private int depth;

        @SuppressWarnings({"unchecked", "rawtypes"})
        Path(int heightMax) {
            nodes = new Node[heightMax];
        }

        Node<K, V> step(Node<K, V> node, boolean left) {
            lefts |= left ? 1L << depth : 0;
            nodes[depth++] = node;
            return left ? node.left : node.right;
        }

        /** Returns the new root after the subtree at this position was replaced by one at most a level higher. */
        Node<K, V> replaced(Node<K, V> there) {
            Node<K, V> below = there;
            for (int i = depth - 1; i >= 0; i--) {
                below = isLeft(i) ? withLeft(nodes[i], below) : withRight(nodes[i], below);
            }
            return below;
        }

        private boolean isLeft(int i) {
            return (lefts >>> i & 1) != 0;
        }
    }

    /** Removes the key, which must be present, from the subtree of {@code node}. */
    private Node<K, V> without(Node<K, V> node, K key) {
        int side = order.compare(key, node.key);
        if (side < 0) {
            return withLeft(node, without(node.left, key));
        }
        if (side > 0) {
            return withRight(node, without(node.right, key));
        }
        if (node.left == null || node.right == null) {
            return node.left == null ? node.right : node.left;
        }
        return balanced(leftmost(node.right), node.left, withoutLeftmost(node.right));
    }

    private static <K, V> Node<K, V> leftmost(Node<K, V> from) {
        Node<K, V> node = from;
        while (node.left != null) {
            node = node.left;
        }
        return node;
    }

    private static <K, V> Node<K, V> withoutLeftmost(Node<K, V> node) {
        return node.left == null ? node.right : withLeft(node, withoutLeftmost(node.left));
    }

    /** Most changes keep a subtree's height. Its sibling is then not read, which would cost a cache miss per level. */
    private static <K, V> Node<K, V> withLeft(Node<K, V> node, Node<K, V> left) {
        return height(left) == height(node.left)
                ? new Node<>(node.key, node.value, left, node.right, node.height)
                : balanced(node, left, node.right);
    }

    private static <K, V> Node<K, V> withRight(Node<K, V> node, Node<K, V> right) {
        return height(right) == height(node.right)
                ? new Node<>(node.key, node.value, node.left, right, node.height)
                : balanced(node, node.left, right);
    }

    /**
     * Joins two subtrees under {@code middle} and rebalances them. The height of one of them may have just changed by
     * one.
     */
    private static <K, V> Node<K, V> balanced(Node<K, V> middle, Node<K, V> left, Node<K, V> right) {
        int tilt = height(left) - height(right);
        assert Math.abs(tilt) <= 2 : "subtrees of heights " + height(left) + " and " + height(right);
        if (tilt > 1) {
            Node<K, V> inner = left.right;
            return height(left.left) >= height(inner)
                    ? like(left, left.left, like(middle, inner, right))
                    : like(inner, like(left, left.left, inner.left), like(middle, inner.right, right));
        }
        if (tilt < -1) {
            Node<K, V> inner = right.left;
            return height(right.right) >= height(inner)
                    ? like(right, like(middle, left, inner), right.right)
                    : like(inner, like(middle, left, inner.left), like(right, inner.right, right.right));
        }
        return like(middle, left, right);
    }

    private static <K, V> Node<K, V> like(Node<K, V> node, Node<K, V> left, Node<K, V> right) {
        return node(node.key, node.value, left, right);
    }

    private static <K, V> Node<K, V> node(K key, V value, Node<K, V> left, Node<K, V> right) {
        return new Node<>(key, value, left, right, 1 + Math.max(height(left), height(right)));
    }

    private static int height(Node<?, ?> node) {
        return node == null ? 0 : node.height;
    }

    /** Number of nodes on the longest path from the root. */
    int height() {
        return height(root);
    }
}
