package dev.seaworthy.storage.group;

import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.storage.thread.SpaceBudget;

/** The disk space for one snapshot that a replica receives. Thread-safe. */
final class IncomingSpace {
    private final SpaceBudget budget;
    private final SnapshotMeta snapshot;
    private volatile SpaceBudget.Reservation reservation;
    private volatile long writtenBytes;
    private volatile boolean released;

    IncomingSpace(SpaceBudget budget, SnapshotMeta snapshot) {
        this.budget = budget;
        this.snapshot = snapshot;
    }

    boolean isFor(SnapshotMeta other) {
        return snapshot.equals(other);
    }

    /**
     * Returns false if the chunk that ends at this offset has to wait, because the whole snapshot does not fit. May
     * block.
     */
    boolean admits(long endOffset) {
        if (reservation == null && !released) {
            reservation = budget.tryReserve(snapshot.bytes(), () -> writtenBytes, budget.transferFloorBytes())
                    .orElse(null);
        }
        if (released || reservation != null && endOffset == snapshot.bytes()) {
            release();
            return true;
        }
        writtenBytes = reservation == null ? 0 : endOffset;
        return reservation != null;
    }

    /** No more chunks will arrive. Those that wait go on, within the limit that holds for every snapshot. */
    void release() {
        released = true;
        if (reservation != null) {
            reservation.release();
        }
    }
}
