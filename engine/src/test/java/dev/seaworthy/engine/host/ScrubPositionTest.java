package dev.seaworthy.engine.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ScrubPositionTest {
    private final DurableReplicas replicas = new DurableReplicas();

    @Test
    void passThatIsLongerThanEveryProcessReadsEachPartOnce() {
        List<Integer> parts = replicas.scrubbedParts;
        for (int start = 0; start < 100 && parts.size() <= DurableReplicas.PARTS; start++) {
            int before = parts.size();
            replicas.restart(3, 1, new Scrubber(500 * ThreeReplicas.MILLI, 1));
            replicas.runIdle(2);
            assertTrue(parts.size() - before < DurableReplicas.PARTS / 2);
        }

        assertEquals(
                IntStream.rangeClosed(0, DurableReplicas.PARTS)
                        .map(it -> it % DurableReplicas.PARTS)
                        .boxed()
                        .toList(),
                parts.subList(0, DurableReplicas.PARTS + 1));
    }
}
