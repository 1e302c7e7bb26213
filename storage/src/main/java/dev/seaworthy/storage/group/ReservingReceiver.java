package dev.seaworthy.storage.group;

import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.storage.thread.SnapshotReceiver;
import dev.seaworthy.storage.thread.SpaceBudget;

/**
 * Receives a snapshot only if all of it fits on the disk, which the other replicas need. Otherwise it drops the chunks,
 * and the leader sends them again. For one thread at a time.
 */
final class ReservingReceiver {
    private final SnapshotReceiver receiver;
    private final SpaceBudget budget;
    private final long floorBytes;

    // Both are null unless a snapshot is being stored.
    private SnapshotMeta arriving;
    private SpaceBudget.Reservation reservation;

    private volatile long writtenBytes;

    /** @param floorBytes the space that a snapshot has to leave free */
    ReservingReceiver(SnapshotReceiver receiver, SpaceBudget budget, long floorBytes) {
        this.receiver = receiver;
        this.budget = budget;
        this.floorBytes = floorBytes;
    }

    /** Returns false if the chunk is the first of a snapshot that does not fit. */
    boolean receive(SnapshotMeta snapshot, long offset, byte[] content) {
        if (offset == 0) {
            discard();
            writtenBytes = 0;
            reservation = budget.tryReserve(snapshot.bytes(), () -> writtenBytes, floorBytes)
                    .orElse(null);
            if (reservation == null) {
                receiver.discard(snapshot);
                return false;
            }
            arriving = snapshot;
        }
        if (receiver.receive(snapshot, offset, content)) {
            writtenBytes = offset + content.length;
        } else {
            release();
        }
        return true;
    }

    /** See {@link SnapshotReceiver#finish}. */
    boolean finish(SnapshotMeta snapshot) {
        release();
        return receiver.finish(snapshot);
    }

    /** See {@link SnapshotReceiver#drop}. */
    void drop(SnapshotMeta snapshot) {
        if (snapshot.equals(arriving)) {
            release();
        }
        receiver.drop(snapshot);
    }

    /** Frees the space of the snapshot that is arriving, if there is one. */
    void discard() {
        if (arriving != null) {
            receiver.discard(arriving);
            release();
        }
    }

    private void release() {
        if (reservation != null) {
            reservation.release();
        }
        reservation = null;
        arriving = null;
    }
}
