package dev.seaworthy.engine.core;

import org.jetbrains.annotations.ApiStatus;

/** Events of a core that are not part of the supported API. Called like those of the core itself. */
@ApiStatus.Internal
public record SnapshotEvents(RaftCore core) {
    /** Like {@link RaftCore#onSnapshotSaved}, but no entry up to {@code obsoleteIndex} stays as a trailing entry. */
    public void onSnapshotSaved(long nowNanos, SnapshotMeta snapshot, long obsoleteIndex) {
        if (!core.refusesEvents(nowNanos)) {
            core.snapshots.onSaved(snapshot, obsoleteIndex);
            core.finish();
        }
    }

    /**
     * A learner's state is wrong, and must be replaced although its log is complete. The leader stops sending it
     * entries, and appends an empty one. The first snapshot that includes that entry is newer than the learner's log,
     * so the learner installs it.
     *
     * @return the index of that entry; 0 if this replica cannot append it, or the member is no learner of it
     */
    public long onSnapshotNeeded(long nowNanos, Member learner) {
        if (core.refusesEvents(nowNanos)) {
            return 0;
        }
        long index = core.replication.withholdEntries(learner);
        core.finish();
        return index;
    }
}
