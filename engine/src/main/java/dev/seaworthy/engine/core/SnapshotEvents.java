package dev.seaworthy.engine.core;

/** An event of a core that is not part of the supported API. Called like those of the core itself. */
public record SnapshotEvents(RaftCore core) {
    /** Like {@link RaftCore#onSnapshotSaved}, but no entry up to {@code obsoleteIndex} stays as a trailing entry. */
    public void onSnapshotSaved(long nowNanos, SnapshotMeta snapshot, long obsoleteIndex) {
        if (!core.refusesEvents(nowNanos)) {
            core.snapshots.onSaved(snapshot, obsoleteIndex);
            core.finish();
        }
    }
}
