package dev.seaworthy.engine.group;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.Member;
import org.junit.jupiter.api.Test;

class SnapshotThrottleTest {
    private static final long SECOND = 1_000_000_000;
    private static final Member MEMBER = new Member(2, 7);

    private final SnapshotThrottle throttle = new SnapshotThrottle(HostOptions.DEFAULT.withSnapshotBytesPerSecond(100));

    @Test
    void replicaOfALostDiskLeavesTheReservationOfItsSuccessor() {
        Member lost = new Member(2, 3);
        assertTrue(throttle.admits(1, lost, 100, 0));
        assertFalse(throttle.admits(1, MEMBER, 100, 0));

        assertFalse(throttle.admits(1, lost, 100, SECOND));

        assertTrue(throttle.admits(1, MEMBER, 100, SECOND));
    }

    @Test
    void largerChunkThanTheReservedOnePaysForTheDifference() {
        assertTrue(throttle.admits(1, MEMBER, 100, 0));
        assertFalse(throttle.admits(1, MEMBER, 1, 0));

        assertFalse(throttle.admits(2, MEMBER, 100, 0));
        assertFalse(throttle.admits(1, MEMBER, 1000, SECOND));
        assertTrue(throttle.admits(1, MEMBER, 1000, 3 * SECOND));
        assertFalse(throttle.admits(1, MEMBER, 1, 10 * SECOND));
    }

    @Test
    void emptyChunkLeavesTheReservationOfABlock() {
        assertTrue(throttle.admits(1, MEMBER, 100, 0));
        assertFalse(throttle.admits(1, MEMBER, 100, 0));

        assertTrue(throttle.admits(1, MEMBER, 0, SECOND));

        assertTrue(throttle.admits(1, MEMBER, 100, SECOND));
    }
}
