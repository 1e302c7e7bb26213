package dev.seaworthy.kv.tree;

import static org.junit.jupiter.api.Assertions.assertIterableEquals;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TreeBuilderTest {
    @Test
    void treeHasTheElementsOfAllBatches() {
        List<Integer> elements = IntStream.range(0, 10_000).boxed().toList();
        TreeBuilder<Integer> builder = new TreeBuilder<>(CountedTree.<Integer>empty(Integer::compare, 3));
        elements.forEach(builder::add);
        assertIterableEquals(elements, builder.build());
    }
}
