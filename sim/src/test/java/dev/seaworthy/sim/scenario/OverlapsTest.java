package dev.seaworthy.sim.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class OverlapsTest {
    private static final long TIMEOUT_NANOS = 1_000_000;

    @Test
    void everyPairOfFaultsMeetsEveryRequestEvenInEveryTwentiethSeed() {
        List<Integer> faults = IntStream.range(0, 30).boxed().toList();
        List<Integer> requests = IntStream.range(0, 12).boxed().toList();
        Set<List<Integer>> seen = new HashSet<>();
        for (long seed = 5; seed < 20 * 30_000; seed += 20) {
            for (var episode : new Overlaps(seed, 3, TIMEOUT_NANOS).draw(faults, requests, 0)) {
                Overlaps.Event<Integer> first = episode.faults().get(0);
                for (Overlaps.Event<Integer> other : List.of(episode.faults().get(1), episode.request())) {
                    long offsetNanos = other.atNanos() - first.atNanos();
                    assertTrue(offsetNanos >= 0 && offsetNanos <= first.forNanos() + TIMEOUT_NANOS / 2);
                }
                seen.add(List.of(
                        first.kind(),
                        episode.faults().get(1).kind(),
                        episode.request().kind()));
            }
        }
        assertEquals(30 * 30 * 12, seen.size());
    }
}
