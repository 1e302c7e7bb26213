package dev.seaworthy.kv.tree;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

class CountedTreeTest {
    @Tag("slow")
    @Property(tries = 300)
    void treeBehavesLikeATreeSetAndOldVersionsStayUnchanged(
            @ForAll long seed, @ForAll @IntRange(min = 3, max = 12) int capacity) {
        Random random = new Random(seed);
        int bound = 2 << random.nextInt(10);
        TreeSet<Integer> model = new TreeSet<>();
        CountedTree<Integer> tree = CountedTree.empty(Integer::compare, capacity);
        for (int i = 0; i < 60; i++) {
            CountedTree<Integer> old = tree;
            List<Integer> oldElements = List.copyOf(model);
            List<Integer> batch = random.ints(1 << random.nextInt(8), 0, bound)
                    .distinct()
                    .sorted()
                    .boxed()
                    .toList();
            int from = random.nextInt(bound);
            int to = from + random.nextInt(bound) / (1 + random.nextInt(8));
            switch (random.nextInt(4)) {
                case 0 -> {
                    tree = tree.withoutAll(batch);
                    batch.forEach(model::remove);
                }
                case 1 -> {
                    tree = tree.slice(probe(from), probe(to)).remainder();
                    model.subSet(from, to).clear();
                }
                default -> {
                    tree = tree.withAll(batch);
                    model.addAll(batch);
                }
            }
            assertEquals(List.copyOf(model), list(tree));
            assertEquals(oldElements, list(old));
            int target = random.nextInt(bound + 1);
            assertEquals(model.ceiling(target), tree.ceiling(probe(target)));
            assertEquals(model.headSet(target).size(), tree.rank(probe(target)));
            assertEquals(
                    List.copyOf(model.subSet(target, target + 20)),
                    list(tree.slice(probe(target), probe(target + 20))));
        }
    }

    @Test
    void replacedElementIsNotKeptInInnerNodes() {
        CountedTree<int[]> tree = CountedTree.empty(Comparator.comparingInt(it -> it[0]), 3);
        tree = tree.withAll(IntStream.range(0, 100).mapToObj(i -> new int[] {i}).toList());
        for (int i = 0; i < 100; i++) {
            int[] replacement = {i};
            tree = tree.withAll(List.of(replacement));
            assertSame(replacement, tree.ceiling(it -> Integer.compare(it[0], replacement[0])));
        }
    }

    @Test
    void treeShrinksWhenMostElementsAreRemovedOneByOne() {
        CountedTree<Integer> tree = CountedTree.empty(Integer::compare, 8);
        for (int i = 0; i < 10_000; i++) {
            tree = tree.withAll(List.of(i));
        }
        assertTrue(tree.height() <= 7, "height " + tree.height());
        for (int i = 0; i < 10_000; i++) {
            tree = i % 1_000 == 0 ? tree : tree.withoutAll(List.of(i));
        }
        assertEquals(10, tree.size());
        assertTrue(tree.height() <= 2, "height " + tree.height());
    }

    @Test
    void countingARangeComparesFewElements() {
        CountedTree<Integer> tree = CountedTree.<Integer>empty(Integer::compare, 32)
                .withAll(IntStream.range(0, 100_000).boxed().toList());
        int[] comparisons = {0};
        assertEquals(77_777, tree.rank(element -> {
            comparisons[0]++;
            return Integer.compare(element, 77_777);
        }));
        assertTrue(comparisons[0] < 30, comparisons[0] + " comparisons");
    }

    private static ToIntFunction<Integer> probe(int target) {
        return element -> Integer.compare(element, target);
    }

    private static List<Integer> list(Iterable<Integer> elements) {
        List<Integer> list = new ArrayList<>();
        elements.forEach(list::add);
        return list;
    }
}
