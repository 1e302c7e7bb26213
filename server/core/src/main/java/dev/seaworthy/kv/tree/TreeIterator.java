package dev.seaworthy.kv.tree;

import java.util.Iterator;
import java.util.NoSuchElementException;

/** Iterates over a range of ranks. Descends from the root once per leaf, so it needs no stack. Not thread-safe. */
final class TreeIterator<E> implements Iterator<E> {
    private final Node<E> root;
    private final int end;
    private int rank;
    private Node<E> leaf;
    private int position;

    TreeIterator(Node<E> root, int from, int to) {
        this.root = root;
        rank = from;
        end = to;
    }

    @Override
    public boolean hasNext() {
        return rank < end;
    }

    @Override
    public E next() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        if (leaf == null || position == leaf.width()) {
            descend();
        }
        rank++;
        return leaf.item(position++);
    }

    private void descend() {
        Node<E> node = root;
        int offset = rank;
        while (!node.isLeaf()) {
            int child = 0;
            while (offset >= node.child(child).size()) {
                offset -= node.child(child++).size();
            }
            node = node.child(child);
        }
        leaf = node;
        position = offset;
    }
}
