package dev.seaworthy.kv.tree;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/**
 * The updates of a {@link CountedTree}. An update takes a sorted batch and copies each node that it affects once.
 *
 * <p>Editing a node yields any number of nodes of the same height: none if it has become empty, several if it has
 * overflowed. The parent then merges small neighbors. Arrays have no spare capacity, so a node that stays small costs
 * only its header, and elements are never moved between neighbors to even them out.
 */
final class TreeEditor<E> {
    private final Comparator<? super E> order;
    private final int capacity;

    TreeEditor(Comparator<? super E> order, int capacity) {
        this.order = order;
        this.capacity = capacity;
    }

    Node<E> insert(Node<E> root, List<? extends E> batch) {
        Node<E> updated = batch.size() == 1 ? insertWithoutSplit(root, batch.get(0)) : null;
        return updated != null ? updated : root(edit(root, batch, true));
    }

    /** The path of most puts, which needs no lists. Returns null if the element's leaf would overflow. */
    private Node<E> insertWithoutSplit(Node<E> node, E element) {
        int found = node.search(element, order);
        if (node.isLeaf()) {
            return found < 0 && node.width() == capacity ? null : node.withElement(found, element);
        }
        int position = found >= 0 ? found : Math.max(0, -found - 2);
        Node<E> child = insertWithoutSplit(node.child(position), element);
        return child == null ? null : node.withChild(position, child);
    }

    Node<E> remove(Node<E> root, List<? extends E> batch) {
        return root(edit(root, batch, false));
    }

    /** Removes the elements with ranks {@code from} to {@code to}, exclusive. */
    Node<E> removeRange(Node<E> root, int from, int to) {
        return root(cut(root, from, to));
    }

    private Node<E> root(List<Node<E>> nodes) {
        List<Node<E>> level = nodes;
        while (level.size() > 1) {
            level = parents(level);
        }
        Node<E> root = level.isEmpty() ? Node.leaf(new Object[0]) : level.get(0);
        while (!root.isLeaf() && root.width() == 1) {
            root = root.child(0);
        }
        return root;
    }

    private List<Node<E>> edit(Node<E> node, List<? extends E> batch, boolean insert) {
        return node.isLeaf() ? editLeaf(node, batch, insert) : editInner(node, batch, insert);
    }

    @SuppressWarnings("ReferenceEquality") // a shortcut; equal elements are found by comparison
    private List<Node<E>> editLeaf(Node<E> leaf, List<? extends E> batch, boolean insert) {
        Object[] merged = new Object[leaf.width() + (insert ? batch.size() : 0)];
        int count = 0;
        int next = 0;
        for (E element : batch) {
            if (insert && next == leaf.width()) {
                merged[count++] = element;
                continue;
            }
            if (!insert && next < leaf.width() && leaf.item(next) == element) {
                // Removing consecutive elements needs no comparison.
                next++;
                continue;
            }
            int position = leaf.lowerBound(item -> order.compare(item, element), next);
            count = leaf.copyItems(next, position, merged, count);
            boolean present = position < leaf.width() && order.compare(leaf.item(position), element) == 0;
            next = present ? position + 1 : position;
            if (insert) {
                merged[count++] = element;
            }
        }
        return leaves(merged, leaf.copyItems(next, leaf.width(), merged, count));
    }

    private List<Node<E>> editInner(Node<E> node, List<? extends E> batch, boolean insert) {
        List<Node<E>> children = new ArrayList<>();
        int next = 0;
        int from = 0;
        while (from < batch.size()) {
            E first = batch.get(from);
            int position = node.lowerBound(item -> order.compare(item, first) <= 0 ? -1 : 1, next + 1) - 1;
            int to =
                    position + 1 == node.width() ? batch.size() : countBefore(node.item(position + 1), batch, from + 1);
            boolean wholeBatch = to - from == batch.size();
            Node<E> child = node.child(position);
            List<Node<E>> edited = edit(child, wholeBatch ? batch : batch.subList(from, to), insert);
            if (wholeBatch && edited.size() == 1 && (insert || !isSmall(edited.get(0)))) {
                return List.of(node.withChild(position, edited.get(0)));
            }
            addChildren(node, next, position, children);
            children.addAll(edited);
            next = position + 1;
            from = to;
        }
        addChildren(node, next, node.width(), children);
        return parents(insert ? children : mergeSmall(children));
    }

    /** The number of elements of the batch that come before the bound, known to be at least {@code min}. */
    private int countBefore(E bound, List<? extends E> batch, int min) {
        return BinarySearch.partitionPoint(min, batch.size(), i -> order.compare(batch.get(i), bound) < 0);
    }

    /** The ranks are relative to the node, and may lie outside it. */
    private List<Node<E>> cut(Node<E> node, int from, int to) {
        if (to <= 0 || from >= node.size()) {
            return List.of(node);
        }
        if (from <= 0 && to >= node.size()) {
            return List.of();
        }
        if (node.isLeaf()) {
            Object[] kept = new Object[node.width()];
            int count = node.copyItems(0, Math.max(0, from), kept, 0);
            return leaves(kept, node.copyItems(Math.min(to, node.width()), node.width(), kept, count));
        }
        List<Node<E>> children = new ArrayList<>(node.width());
        int offset = 0;
        for (int i = 0; i < node.width(); i++) {
            children.addAll(cut(node.child(i), from - offset, to - offset));
            offset += node.child(i).size();
        }
        return parents(mergeSmall(children));
    }

    private boolean isSmall(Node<E> node) {
        return node.width() <= capacity / 3;
    }

    private List<Node<E>> mergeSmall(List<Node<E>> siblings) {
        List<Node<E>> merged = new ArrayList<>(siblings.size());
        for (Node<E> node : siblings) {
            Node<E> left = merged.isEmpty() ? null : merged.get(merged.size() - 1);
            if (left != null && (isSmall(left) || isSmall(node)) && left.width() + node.width() <= capacity) {
                merged.set(merged.size() - 1, concatenate(left, node));
            } else {
                merged.add(node);
            }
        }
        return merged;
    }

    private Node<E> concatenate(Node<E> left, Node<E> right) {
        if (left.isLeaf()) {
            Object[] elements = new Object[left.width() + right.width()];
            right.copyItems(0, right.width(), elements, left.copyItems(0, left.width(), elements, 0));
            return Node.leaf(elements);
        }
        List<Node<E>> children = new ArrayList<>();
        addChildren(left, 0, left.width(), children);
        addChildren(right, 0, right.width(), children);
        return Node.inner(mergeSmall(children));
    }

    private static <E> void addChildren(Node<E> node, int from, int to, List<Node<E>> target) {
        for (int i = from; i < to; i++) {
            target.add(node.child(i));
        }
    }

    /** Distributes the first {@code count} elements evenly over as few leaves as possible. */
    private List<Node<E>> leaves(Object[] elements, int count) {
        int parts = nodesFor(count);
        List<Node<E>> leaves = new ArrayList<>(parts);
        for (int i = 0; i < parts; i++) {
            leaves.add(Node.leaf(Arrays.copyOfRange(elements, start(i, parts, count), start(i + 1, parts, count))));
        }
        return leaves;
    }

    /** Distributes the children evenly over as few inner nodes as possible. */
    private List<Node<E>> parents(List<Node<E>> children) {
        int count = children.size();
        int parts = nodesFor(count);
        List<Node<E>> parents = new ArrayList<>(parts);
        for (int i = 0; i < parts; i++) {
            parents.add(Node.inner(children.subList(start(i, parts, count), start(i + 1, parts, count))));
        }
        return parents;
    }

    private int nodesFor(int count) {
        return (int) ((count + capacity - 1L) / capacity);
    }

    private static int start(int part, int parts, int count) {
        return (int) ((long) count * part / parts);
    }
}
