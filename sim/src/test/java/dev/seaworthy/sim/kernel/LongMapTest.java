package dev.seaworthy.sim.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.TreeMap;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.LongRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;

class LongMapTest {
    @Test
    void keepsEveryValueWhileItGrows() {
        LongMap map = new LongMap();
        for (long key = 1; key <= 10_000; key++) {
            map.put(key * key - 5_000_000, key);
        }
        for (long key = 1; key <= 10_000; key++) {
            assertEquals(key, map.get(key * key - 5_000_000));
        }
        assertEquals(0, map.get(2));
    }

    @Test
    void laterValueReplacesTheEarlierOne() {
        LongMap map = new LongMap();
        map.put(7, 1);
        map.put(7, 2);
        assertEquals(2, map.get(7));
    }

    @Property
    void counterMatchesATreeMap(@ForAll @Size(max = 400) List<@LongRange(min = -60, max = 60) Long> keys) {
        LongMap counter = new LongMap();
        TreeMap<Long, Long> reference = new TreeMap<>();
        for (long key : keys) {
            long before = reference.merge(key, 1L, Long::sum) - 1;
            assertEquals(before, counter.increment(key));
        }
        for (long key = -61; key <= 61; key++) {
            assertEquals(reference.getOrDefault(key, 0L), counter.get(key));
        }
    }

    @Test
    void counterGrows() {
        LongMap counter = new LongMap();
        for (int round = 0; round < 3; round++) {
            for (long key = 0; key < 10_000; key++) {
                assertEquals(round, counter.increment(key << 40));
            }
        }
    }
}
