package dev.seaworthy.engine.host;

import static dev.seaworthy.engine.host.ThreeReplicas.MILLI;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.Limits;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StallTimeoutTest {
    private static final long USUAL_MILLIS = 3 * Limits.DEFAULT.electionTimeoutMaxNanos() / MILLI;
    private static final long ROUND_TRIP_MILLIS = 200;

    private final ThreeReplicas cluster = new ThreeReplicas();

    @BeforeEach
    void start() {
        cluster.start();
    }

    private void slowDownAllLinks() {
        cluster.delayMillis = (_, _) -> ROUND_TRIP_MILLIS / 2;
        cluster.run(2_000);
    }

    /** Hangs the database of node 3, and returns how long it takes until that node reports it. */
    private long millisUntilStall() {
        cluster.hungDatabases = List.of(3L);
        long began = cluster.millis;
        while (!cluster.node(3).isStalled() && cluster.millis - began < 10_000) {
            cluster.run(1);
        }
        return cluster.millis - began;
    }

    private void assertStallsAfter(long millis) {
        long took = millisUntilStall();
        // The next command comes within 50 ms.
        assertTrue(took >= millis && took <= millis + 60, took + " ms");
    }

    @Test
    void stallTakesEightCommitLatenciesIfAllLinksAreSlow() {
        slowDownAllLinks();

        assertStallsAfter(8 * ROUND_TRIP_MILLIS);
    }

    @Test
    void ownSlowLinkDoesNotDelayTheReport() {
        cluster.delayMillis = (from, to) -> from == 3 || to == 3 ? ROUND_TRIP_MILLIS / 2 : 1;
        cluster.run(2_000);

        assertStallsAfter(USUAL_MILLIS);
    }

    @Test
    void timeoutIsUsualAgainOnceCommitsAreFast() {
        slowDownAllLinks();
        cluster.delayMillis = (_, _) -> 1;
        cluster.run(10 * ROUND_TRIP_MILLIS);

        assertStallsAfter(USUAL_MILLIS);
    }

    @Test
    void singleSlowCommitDoesNotRaiseTheTimeout() {
        cluster.loses = message -> message.from().nodeId() != 1;
        cluster.run(ROUND_TRIP_MILLIS);
        assertTrue(cluster.node(1).core().commitIndex()
                < cluster.node(1).core().lastEntry().index());
        cluster.loses = _ -> false;
        cluster.run(ROUND_TRIP_MILLIS);

        assertEquals(cluster.firstTerm, cluster.term());
        assertEquals(USUAL_MILLIS * MILLI, cluster.node(3).conditions().timeoutNanos());
    }
}
