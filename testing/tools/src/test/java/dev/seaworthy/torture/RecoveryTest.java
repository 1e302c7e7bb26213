package dev.seaworthy.torture;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class RecoveryTest {
    private final FailoverTimes recovery = new FailoverTimes();

    @Test
    void aWriteThatBeganBeforeTheLossDoesNotEndIt() {
        recovery.onLeaderLost(FaultKind.KILL, 100, false);
        recovery.onWrite(99, 150);
        recovery.onWrite(120, 400);
        recovery.onWrite(130, 500);
        assertEquals(List.of(300L), recovery.byKind().get(FaultKind.KILL).nanos());
        assertEquals(0, recovery.byKind().get(FaultKind.KILL).open());
    }

    @Test
    void failoversDisturbedByAnotherFaultAreReportedSeparately() {
        recovery.onLeaderLost(FaultKind.PAUSE, 100, false);
        recovery.disturbed();
        recovery.onWrite(110, 300);
        recovery.disturbed();
        recovery.onLeaderLost(FaultKind.PAUSE, 400, true);
        recovery.onWrite(410, 450);
        FailoverTimes.Losses losses = recovery.byKind().get(FaultKind.PAUSE);
        assertEquals(List.of(), losses.nanos());
        assertEquals(List.of(50L, 200L), losses.disturbedNanos());
    }

    @Test
    void unfinishedFailoversAreCounted() {
        recovery.onLeaderLost(FaultKind.PARTITION, 100, false);
        assertEquals(1, recovery.byKind().get(FaultKind.PARTITION).open());
    }

    @Test
    void percentilesAreTimesThatWereMeasured() {
        FailoverTimes.Losses losses = new FailoverTimes.Losses(List.of(1L, 2L, 3L, 4L, 100L), List.of(), 0);
        assertEquals(3, losses.percentile(50));
        assertEquals(100, losses.percentile(90));
        assertEquals(100, losses.percentile(100));
    }
}
