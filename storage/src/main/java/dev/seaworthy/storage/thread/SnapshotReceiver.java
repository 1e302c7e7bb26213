package dev.seaworthy.storage.thread;

import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.storage.SnapshotArchive;
import dev.seaworthy.storage.StoreException;
import java.util.function.LongConsumer;
import org.jetbrains.annotations.ApiStatus;

/**
 * Stores the snapshots that a leader sends, and deletes those that are no longer needed. Uses no clock or thread, so
 * that production and the simulator run the same code. For one thread at a time.
 *
 * <p>A snapshot reserves its size first. If it does not fit, if space runs low, or there is no file descriptor, the
 * chunks of the snapshot are dropped. It is reported as unsound once the last chunk has arrived, so that the leader
 * sends it again. Every method throws a {@link StoreException} for any other failure of the disk; the replica must then
 * halt.
 */
@ApiStatus.Internal
public final class SnapshotReceiver {
    private final SnapshotArchive archive;
    private final SpaceBudget space;
    private final StorageLimits limits;
    private final long floorBytes;
    private final LongConsumer onTooLarge;
    /** The snapshot being received; null if there is none. */
    private SnapshotMeta arriving;
    /** Whether chunks of it were dropped, which makes it useless. */
    private boolean incomplete;

    /** Null unless chunks are being stored. */
    private SpaceBudget.Reservation reservation;

    private volatile long writtenBytes;

    /** The last snapshot that has begun, if it did not fit; otherwise null. */
    private volatile SnapshotMeta tooLarge;

    /**
     * @param floorBytes the space that a snapshot has to leave free
     * @param onTooLarge gets the size in bytes of a snapshot that would not
     */
    public SnapshotReceiver(
            SnapshotArchive archive,
            SpaceBudget space,
            StorageLimits limits,
            long floorBytes,
            LongConsumer onTooLarge) {
        this.archive = archive;
        this.space = space;
        this.limits = limits;
        this.floorBytes = floorBytes;
        this.onTooLarge = onTooLarge;
    }

    /**
     * Stores a chunk. Chunks come in order, and one at offset 0 starts over.
     *
     * @return false if the chunk was dropped
     */
    public boolean receive(SnapshotMeta snapshot, long offset, byte[] content) {
        if (offset == 0) {
            begin(snapshot);
        }
        if (!snapshot.equals(arriving) || incomplete) {
            return false;
        }
        if (space.usableBytes() - content.length >= limits.snapshotFloorBytes()) {
            try {
                archive.receive(snapshot, offset, content);
                writtenBytes = offset + content.length;
                return true;
            } catch (StoreException e) {
                requireTransient(e);
            }
        }
        discard();
        return false;
    }

    private void begin(SnapshotMeta snapshot) {
        discard();
        arriving = snapshot;
        writtenBytes = 0;
        reservation = space.tryReserve(snapshot.bytes(), () -> writtenBytes, floorBytes)
                .orElse(null);
        incomplete = reservation == null;
        tooLarge = incomplete ? snapshot : null;
        if (incomplete) {
            onTooLarge.accept(snapshot.bytes());
        }
    }

    /** Whether this snapshot did not fit, and would not with so much free space either. For any thread. */
    public boolean lacksSpaceFor(SnapshotMeta snapshot, long usableBytes) {
        return snapshot.equals(tooLarge) && usableBytes - snapshot.bytes() < floorBytes;
    }

    /** Frees the space of the snapshot that is arriving, if there is one, and drops its further chunks. */
    public void discard() {
        if (reservation != null) {
            incomplete = true;
            release();
            archive.abandon();
        }
    }

    private void release() {
        if (reservation != null) {
            reservation.release();
            reservation = null;
        }
    }

    /** Completes a snapshot after its last chunk. Returns whether it is sound and durable. */
    public boolean finish(SnapshotMeta snapshot) {
        boolean whole = snapshot.equals(arriving) && !incomplete;
        release();
        arriving = null;
        try {
            return whole && archive.finish(snapshot);
        } catch (StoreException e) {
            requireTransient(e);
            return false;
        }
    }

    /** Deletes a snapshot or, if it is being received, only its chunks. */
    public void drop(SnapshotMeta snapshot) {
        if (snapshot.equals(arriving)) {
            release();
            arriving = null;
            if (incomplete) {
                return;
            }
        }
        archive.drop(snapshot);
    }

    private void requireTransient(StoreException failure) {
        if (!limits.isTransient(failure, space)) {
            throw failure;
        }
    }
}
