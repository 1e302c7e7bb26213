package dev.seaworthy.engine.group;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class SnapshotThrottleTest {
    private static final long SECOND = 1_000_000_000;

    @Test
    void emptyChunkLeavesTheReservationOfABlock() {
        SnapshotThrottle throttle = new SnapshotThrottle(HostOptions.DEFAULT.withSnapshotBytesPerSecond(100));
        assertTrue(throttle.admits(1, 2, 100, 0));
        assertFalse(throttle.admits(1, 2, 100, 0));

        assertTrue(throttle.admits(1, 2, 0, SECOND));

        assertTrue(throttle.admits(1, 2, 100, SECOND));
    }
}
