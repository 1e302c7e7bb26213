package dev.seaworthy.checker.zones;

import java.util.stream.IntStream;

/** Disjoint sets of numbers that can only be joined. */
final class UnionFind {
    private final int[] parents;

    /** Creates this many sets of one number each. */
    UnionFind(int size) {
        parents = IntStream.range(0, size).toArray();
    }

    /** The representative of the set that contains this number. */
    int find(int number) {
        int at = number;
        while (parents[at] != at) {
            parents[at] = parents[parents[at]];
            at = parents[at];
        }
        return at;
    }

    /** Joins two sets. The smaller of their representatives represents both. */
    void union(int one, int other) {
        int first = find(one);
        int second = find(other);
        parents[Math.max(first, second)] = Math.min(first, second);
    }
}
