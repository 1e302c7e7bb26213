package dev.seaworthy.engine.host;

import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.engine.core.SnapshotMeta;
import org.jetbrains.annotations.ApiStatus;

/**
 * Reads the replica's snapshot and its database in small steps, so that damage is found while intact copies exist, and
 * not when they are needed. A damaged snapshot is written anew from the state in memory. Not thread safe, and not part
 * of the supported API.
 */
@ApiStatus.Internal
public final class Scrubber implements ReplicaExtension {
    private static final int STEP_BYTES = 1 << 20;

    /** The first pass begins at a random time in this fraction of the period, so that groups do not begin together. */
    private static final int FIRST_PASS_FRACTION = 24;

    private final long pauseNanos;
    private final long periodNanos;
    private ExtensionHost host;

    /** When the next step is due; {@link Long#MAX_VALUE} while one runs. */
    private long dueNanos;

    private long passNanos;

    /** The snapshot that this pass has begun to read; null if none. */
    private SnapshotMeta snapshot;

    private long offset;
    private boolean isSnapshotDone;

    /**
     * @param pauseNanos between two steps
     * @param periodNanos between the beginnings of two passes, unless a pass takes longer
     */
    public Scrubber(long pauseNanos, long periodNanos) {
        this.pauseNanos = pauseNanos;
        this.periodNanos = periodNanos;
    }

    @Override
    public void start(ExtensionHost started) {
        host = started;
        passNanos = host.now()
                + pauseNanos
                + Math.floorMod(Digest.mix(host.processId()), 1 + periodNanos / FIRST_PASS_FRACTION);
        dueNanos = passNanos;
    }

    @Override
    public void afterRun() {
        if (host.now() < dueNanos) {
            return;
        }
        dueNanos = Long.MAX_VALUE;
        SnapshotMeta current = host.core().snapshot();
        // A snapshot that has replaced the one of this pass is new, and can wait for the next.
        isSnapshotDone |= current == null || snapshot != null && !snapshot.equals(current);
        if (host.isLoading()) {
            onStepDone(true);
        } else if (isSnapshotDone) {
            host.replica().parts().applier().external().scrub(this::onStepDone);
        } else {
            snapshot = current;
            int bytes = (int) Math.min(STEP_BYTES, current.bytes() - offset);
            if (!host.ports().snapshots().scrub(current, offset, bytes, sound -> onSnapshotRead(bytes, sound))) {
                isSnapshotDone = true;
                onStepDone(true);
            }
        }
    }

    private void onSnapshotRead(int bytes, boolean sound) {
        offset += bytes;
        isSnapshotDone = !sound || offset == snapshot.bytes();
        if (!sound && snapshot.equals(host.core().snapshot())) {
            host.replica().conditions().onSnapshotDamaged(snapshot);
            host.replica().parts().applier().replaceDamaged(snapshot);
        }
        onStepDone(true);
    }

    private void onStepDone(boolean hasMore) {
        dueNanos = host.now() + pauseNanos;
        if (!hasMore) {
            passNanos = Math.max(dueNanos, passNanos + periodNanos);
            dueNanos = passNanos;
            snapshot = null;
            offset = 0;
            isSnapshotDone = false;
        }
    }

    @Override
    public long nextDeadlineNanos() {
        return dueNanos;
    }
}
