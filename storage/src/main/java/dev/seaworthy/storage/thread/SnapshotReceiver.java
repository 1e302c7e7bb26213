package dev.seaworthy.storage.thread;

import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.storage.SnapshotArchive;
import dev.seaworthy.storage.StoreException;

/**
 * Stores the snapshots that a leader sends, and deletes those that are no longer needed. Uses no clock or thread, so
 * that production and the simulator run the same code. For one thread at a time.
 *
 * <p>If space runs low, or there is no file descriptor, the chunks of the snapshot are dropped. It is reported as
 * unsound once the last chunk has arrived, so that the leader sends it again. Every method throws a
 * {@link StoreException} for any other failure of the disk; the replica must then halt.
 */
public final class SnapshotReceiver {
    private final SnapshotArchive archive;
    private final SpaceGauge space;
    private final StorageLimits limits;
    /** The snapshot being received; null if there is none. */
    private SnapshotMeta arriving;
    /** Whether chunks of it were dropped, which makes it useless. */
    private boolean incomplete;

    /** Creates a receiver for the archive on the disk that {@code space} measures. */
    public SnapshotReceiver(SnapshotArchive archive, SpaceGauge space, StorageLimits limits) {
        this.archive = archive;
        this.space = space;
        this.limits = limits;
    }

    /**
     * Stores a chunk. Chunks come in order, and one at offset 0 starts over.
     *
     * @return false if the chunk was dropped
     */
    public boolean receive(SnapshotMeta snapshot, long offset, byte[] content) {
        if (offset == 0) {
            arriving = snapshot;
            incomplete = false;
        }
        if (!snapshot.equals(arriving) || incomplete) {
            return false;
        }
        if (space.usableBytes() - content.length >= limits.snapshotFloorBytes()) {
            try {
                archive.receive(snapshot, offset, content);
                return true;
            } catch (StoreException e) {
                requireTransient(e);
            }
        }
        discard(snapshot);
        return false;
    }

    /** Drops all chunks of the snapshot that is arriving, until it starts over. */
    public void discard(SnapshotMeta snapshot) {
        arriving = snapshot;
        incomplete = true;
        // The chunks kept so far, of this snapshot or an earlier one, take up space that the log needs.
        archive.abandon();
    }

    /** Completes a snapshot after its last chunk. Returns whether it is sound and durable. */
    public boolean finish(SnapshotMeta snapshot) {
        boolean whole = snapshot.equals(arriving) && !incomplete;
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
