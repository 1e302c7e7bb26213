package dev.seaworthy.storage.thread;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class SpaceBudgetTest {
    private long free = 1_000;
    private long written;
    private final SpaceBudget budget = new SpaceBudget(() -> free - written, StorageLimits.DEFAULT);

    @Test
    void writersCannotReserveTheSameSpace() {
        SpaceBudget.Reservation first = budget.tryReserve(600, () -> 0, 100).orElseThrow();
        assertTrue(budget.tryReserve(301, () -> 0, 100).isEmpty());
        first.release();
        assertTrue(budget.tryReserve(900, () -> 0, 100).isPresent());
    }

    @Test
    void writtenBytesCountOnce() {
        assertTrue(budget.tryReserve(600, () -> written, 0).isPresent());
        written = 250;
        assertEquals(400, budget.usableBytes());
        free = 700;
        assertEquals(100, budget.usableBytes());
    }
}
