package dev.seaworthy.storage.thread;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongSupplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * The free space of one disk, for all writers of a process. A writer that cannot stop halfway reserves its bytes first;
 * the others see those as taken. Thread-safe. Internal: not part of the supported API.
 */
@ApiStatus.Internal
public final class SpaceBudget implements SpaceGauge {
    /** With so much space beyond all reservations, it does not matter how much of them has been written. */
    private static final long PLENTY_BYTES = 1L << 30;

    private final SpaceGauge disk;
    private final StorageLimits limits;
    private final List<Reservation> reservations = new CopyOnWriteArrayList<>();

    /** Space that is promised to one writer. */
    public final class Reservation {
        private final long bytes;
        private final LongSupplier writtenBytes;

        private Reservation(long bytes, LongSupplier writtenBytes) {
            this.bytes = bytes;
            this.writtenBytes = writtenBytes;
        }

        private long unwrittenBytes() {
            return Math.max(0, bytes - writtenBytes.getAsLong());
        }

        /** Returns the bytes that were not written. Does not block, and may be repeated. */
        public void release() {
            reservations.remove(this);
        }
    }

    /** Creates a budget without reservations. */
    public SpaceBudget(SpaceGauge disk, StorageLimits limits) {
        this.disk = disk;
        this.limits = limits;
    }

    /** Returns a budget that grants everything. */
    public static SpaceBudget unlimited() {
        return new SpaceBudget(SpaceGauge.UNLIMITED, StorageLimits.DEFAULT);
    }

    /** The space that is neither used nor reserved; a lower bound if there is plenty. */
    @Override
    public long usableBytes() {
        long usable = disk.usableBytes();
        if (reservations.isEmpty() || usable == Long.MAX_VALUE) {
            return usable;
        }
        long atLeast = usable - reservedBytes();
        return atLeast > limits.spaceAgainBytes() + PLENTY_BYTES ? atLeast : usable - unwrittenBytes();
    }

    /** The sum of all reservations, written or not. */
    public long reservedBytes() {
        return reservations.stream().mapToLong(it -> it.bytes).sum();
    }

    private long unwrittenBytes() {
        return reservations.stream().mapToLong(Reservation::unwrittenBytes).sum();
    }

    /** What a transfer has to leave free. It would stop if it made the disk {@code FULL}, and so would all replicas. */
    public long transferFloorBytes() {
        return limits.fullBytes();
    }

    /** What a snapshot or a backup has to leave free. Both are needed on a {@code FULL} disk, too. */
    public long snapshotFloorBytes() {
        return limits.snapshotFloorBytes();
    }

    /**
     * Reserves space; empty if less than {@code floorBytes} would be left.
     *
     * @param writtenBytes how many of the bytes are on the disk already; called by any thread
     */
    public synchronized Optional<Reservation> tryReserve(long bytes, LongSupplier writtenBytes, long floorBytes) {
        Reservation wanted = new Reservation(bytes, writtenBytes);
        long unwritten = unwrittenBytes() + wanted.unwrittenBytes();
        if (disk.usableBytes() - unwritten < floorBytes) {
            return Optional.empty();
        }
        reservations.add(wanted);
        return Optional.of(wanted);
    }
}
