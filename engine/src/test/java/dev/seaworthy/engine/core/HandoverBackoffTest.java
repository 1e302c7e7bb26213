package dev.seaworthy.engine.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.HandoverBackoff.Cause;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class HandoverBackoffTest {
    private static final long T = Limits.DEFAULT.electionTimeoutMaxNanos();
    private static final Member MEMBER = new Member(2, 2);

    private final HandoverBackoff backoff = new HandoverBackoff(Limits.DEFAULT);

    @Test
    void waitDoublesWithEachCauseThatSoonFollowsAnother() {
        assertEquals(
                List.of(16L, 32L, 64L),
                List.of(waitAfter(Cause.CHOSEN, 0), waitAfter(Cause.CHOSEN, 20), waitAfter(Cause.FAILED, 60)));
    }

    @Test
    void slowLeaderWaitsForSixtyFourTimeoutsAndIsEventuallyForgotten() {
        assertEquals(
                List.of(64L, 128L, 64L),
                List.of(waitAfter(Cause.SLOW, 0), waitAfter(Cause.SLOW, 100), waitAfter(Cause.SLOW, 2_000)));
    }

    @Test
    void theWorseALeaderServesTheSoonerItTriesAgain() {
        assertEquals(32, waitAfter(Cause.FAILED, 0));
        assertEquals(List.of(2L, 0L), List.of(waitOf(Fitness.IMPAIRED, 0), waitOf(Fitness.UNFIT, 0)));
        assertTrue(backoff.allows(new Member(3, 3), Fitness.FIT, 0));
    }

    @Test
    void quickRetriesDoNotAddUp() {
        LongStream.range(0, 20).forEach(it -> backoff.add(MEMBER, Cause.FAILED, it * T));

        assertEquals(32, waitAfter(Cause.FAILED, 20));
    }

    private long waitAfter(Cause cause, long timeouts) {
        backoff.add(MEMBER, cause, timeouts * T);
        return waitOf(Fitness.FIT, timeouts);
    }

    private long waitOf(Fitness leader, long timeouts) {
        return LongStream.range(0, 1_000)
                .filter(it -> !backoff.allows(MEMBER, leader, (timeouts + it) * T))
                .count();
    }
}
