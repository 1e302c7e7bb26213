package dev.seaworthy.storage.thread;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.storage.SnapshotArchive;
import dev.seaworthy.storage.StoreException;
import java.io.IOException;
import java.io.OutputStream;
import java.util.function.BooleanSupplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * Saves a replica's own snapshots, and decides whether and when a failed attempt is repeated. Uses no clock or thread,
 * so that production and the simulator run the same code. For one thread at a time.
 *
 * <p>A snapshot leaves the space free that the log's last batches need. If space runs low, or there is no file
 * descriptor, the partial file is deleted and the attempt is postponed.
 *
 * @param space measures the disk of the archive
 * @param cancelled whether the attempt in progress is to end early, as if the disk were full
 */
@ApiStatus.Internal
public record SnapshotSaver(
        SnapshotArchive archive, SpaceGauge space, StorageLimits limits, BooleanSupplier cancelled) {

    /** The result of one attempt. */
    public sealed interface Attempt {}

    /** The snapshot is durable. */
    public record Saved(SnapshotMeta snapshot) implements Attempt {}

    /**
     * Nothing was saved. The caller waits for {@link StorageLimits#pollNanos} at least, and then tries again.
     *
     * @param neededBytes the free space to wait for; with less, the next attempt would only fill the disk again
     */
    public record Postponed(long neededBytes) implements Attempt {}

    /** The state machine's view has thrown this exception. The replica must halt. */
    public record ViewFailed(Throwable cause) implements Attempt {}

    /**
     * Makes one attempt. The parameters are those of {@link SnapshotArchive#save}.
     *
     * @throws StoreException if the disk has failed. The replica must halt
     */
    public Attempt save(
            EntryId last, long timeNanos, long configurationIndex, Configuration configuration, SnapshotView view) {
        BoundedView bounded = new BoundedView(view);
        try {
            return new Saved(archive.save(last, timeNanos, configurationIndex, configuration, bounded));
        } catch (ViewException e) {
            return new ViewFailed(e.getCause());
        } catch (StoreException e) {
            if (!bounded.refused() && !limits.isTransient(e, space)) {
                throw e;
            }
            long margin = limits.spaceAgainBytes() - limits.fullBytes();
            return new Postponed(
                    Math.max(limits.spaceAgainBytes(), bounded.offeredBytes() + limits.snapshotFloorBytes() + margin));
        }
    }

    /** Thrown if the state machine's own view failed, not the output it was written to. */
    private static final class ViewException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private ViewException(RuntimeException cause) {
            super(cause);
        }
    }

    /** A view whose output is cut off when space runs low. */
    private final class BoundedView implements SnapshotView {
        private final SnapshotView view;
        private FreeSpaceGuardStream guardedOutput;

        private BoundedView(SnapshotView view) {
            this.view = view;
        }

        @Override
        public void writeTo(OutputStream out) throws IOException {
            SpaceGauge left = () -> cancelled.getAsBoolean() ? 0 : space.usableBytes();
            guardedOutput = new FreeSpaceGuardStream(out, left, limits.snapshotFloorBytes());
            try {
                view.writeTo(guardedOutput);
            } catch (StoreException e) {
                throw e;
            } catch (RuntimeException e) {
                if (guardedOutput.refused()) {
                    // The view has wrapped the exception that refused its bytes.
                    throw new IOException(e);
                }
                throw new ViewException(e);
            }
            if (guardedOutput.refused()) {
                // As a PrintWriter does, the view has swallowed the exception: the state would have a hole.
                throw new IOException("a part of the state was refused for lack of space");
            }
        }

        private long offeredBytes() {
            return guardedOutput == null ? 0 : guardedOutput.offeredBytes();
        }

        private boolean refused() {
            return guardedOutput != null && guardedOutput.refused();
        }
    }
}
