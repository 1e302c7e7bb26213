package dev.seaworthy.engine.host;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.core.RaftCore;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.core.probe.ReplicaProbe;
import dev.seaworthy.engine.entry.ConfigurationCodec;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.host.StateMachineMonitor.Call;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Applies committed entries to the state machine in log order, captures snapshots and restores them. Not thread safe.
 */
final class Applier {
    private final Ports ports;
    private final IncrementalWork work;
    private final ExternalState external;
    private final ApplyListener listener;
    private final StateMachineMonitor monitor;
    private final SnapshotSchedule schedule;
    private long appliedIndex;
    private long steps;
    /** Index of the last entry of the newest snapshot, whether saved, being saved or restored. */
    private long snapshotIndex;

    /** Index of the last entry that a snapshot was asked to cover. */
    private long wantedIndex;

    /** The snapshot that has proved damaged; null if none has, or it was written again. */
    private SnapshotMeta damaged;

    /** Whether that has yet to be written again. */
    private boolean rewrites;

    /** The last entry of the snapshot being saved; null if there is none. */
    private EntryId saving;

    /** Snapshots to drop that end with the same entry as the one being saved. */
    private final List<SnapshotMeta> unneeded = new ArrayList<>();

    /**
     * Term and time of the entry at {@link #appliedIndex}; 0 if this process has neither applied nor restored anything.
     */
    private long appliedTerm;

    private long appliedTimeNanos;

    /** The snapshot with which the log starts, if the state machine has yet to load it; otherwise null. */
    private SnapshotMeta installed;

    private long installedNanos;

    /** The load in progress, possibly of an older snapshot than {@link #installed}; null if there is none. */
    private SnapshotLoad loading;

    /** Whether the core has dropped the snapshot of that load. */
    private boolean dropAfterLoad;

    /**
     * Restores the state machine from the snapshot at the start of the log, unless the state machine has kept a state
     * at least as new.
     *
     * @throws IllegalArgumentException if the state machine is ahead of the log or the snapshot cannot be restored
     */
    Applier(ReplicaOptions options, Ports ports, Restored restored, List<ReplicaExtension> extensions) {
        this.ports = ports;
        external = ReplicaExtension.find(extensions, ExternalState.class).orElse(ExternalState.NONE);
        listener = ReplicaExtension.find(extensions, ApplyListener.class).orElse(ApplyListener.NONE);
        monitor = ReplicaExtension.find(extensions, StateMachineMonitor.class).orElse(StateMachineMonitor.NONE);
        work = IncrementalWork.of(ports.stateMachine());
        schedule = new SnapshotSchedule(options);
        StateMachine stateMachine = ports.stateMachine();
        SnapshotMeta snapshot =
                restored.start() == null ? null : restored.start().snapshot();
        snapshotIndex = snapshot == null ? 0 : snapshot.last().index();
        schedule.onSnapshotSize(snapshot == null ? 0 : snapshot.bytes());
        if (stateMachine.lastApplied() > restored.lastIndex()) {
            throw new IllegalArgumentException("the state machine has applied entry " + stateMachine.lastApplied()
                    + ", but the log ends at " + restored.lastIndex());
        }
        appliedIndex = stateMachine.lastApplied();
        if (snapshotIndex > appliedIndex) {
            String failure = restore(snapshot, () -> restoreFrom(snapshot));
            if (failure != null) {
                throw new IllegalArgumentException(failure);
            }
        }
    }

    ExternalState external() {
        return external;
    }

    /** Answers a query from the state machine in memory. An error that leaves the JVM usable fails only the query. */
    ReadOutcome query(byte[] query) {
        monitor.onBegin();
        try {
            byte[] answer = DefensiveCopies.query(ports.stateMachine(), query);
            return new ReadOutcome.Answered(
                    appliedIndex,
                    Objects.requireNonNull(answer, "the answer is null; answer with an empty array instead"));
        } catch (OutOfMemoryError e) {
            throw e;
        } catch (Exception | Error e) {
            // A halt would meet this node, and then each one that the client asks next.
            monitor.onQueryFailed(query, e);
            return new ReadOutcome.Failed(Reason.QUERY_FAILED, HardState.NOBODY);
        } finally {
            monitor.onEnd(Call.QUERY, 0);
        }
    }

    /** Grows with every entry, step of an entry, and snapshot that the state machine has taken. */
    long steps() {
        return steps;
    }

    long stateBytes() {
        return schedule.bytes();
    }

    long appliedTerm() {
        return appliedTerm;
    }

    /** Index of the last entry whose effect the state machine reflects. */
    long appliedIndex() {
        return appliedIndex;
    }

    /**
     * Replaces the state with that of a durable snapshot: at once, or through {@link #startLoad} if the state machine
     * has a loader.
     *
     * @return the reason for a failure; null on success
     */
    String install(SnapshotMeta snapshot, long nowNanos) {
        if (work.snapshotLoader() == null) {
            return restore(snapshot, () -> restoreFrom(snapshot));
        }
        if (installed == null) {
            installedNanos = nowNanos;
        } else {
            ports.observer().onProbe(ReplicaProbe.SNAPSHOT_INSTALLED_DURING_LOAD);
        }
        installed = snapshot;
        return null;
    }

    /** Whether the state machine must not be used, because it has yet to load a snapshot or a checkpoint. */
    boolean isLoading() {
        return installed != null || external.abandonedSinceNanos() != Long.MAX_VALUE;
    }

    /** Since when that has been so. */
    long loadingSinceNanos() {
        return Math.min(installed == null ? Long.MAX_VALUE : installedNanos, external.abandonedSinceNanos());
    }

    /**
     * Starts to load the installed snapshot, if there is one and memory for it.
     *
     * @return the reason for a failure; null on success
     */
    String startLoad() {
        if (installed != null && saving != null) {
            // It keeps the old state in memory, and may be waiting for disk space that never comes.
            ports.snapshots().cancelSave();
        }
        if (installed == null || loading != null || !work.snapshotLoader().freeMemory(saving != null)) {
            return null;
        }
        loading = new SnapshotLoad(installed, ports.snapshots(), work.snapshotLoader());
        if (ports.snapshots().load(installed, loading)) {
            return null;
        }
        loading.run();
        return finishLoad();
    }

    /**
     * Puts the loaded state in place.
     *
     * @return the reason for a failure; null on success
     */
    String finishLoad() {
        SnapshotMeta snapshot = loading.snapshot();
        String failure = restore(snapshot, loading::install);
        loading = null;
        if (failure == null && snapshot.equals(installed)) {
            installed = null;
        }
        if (dropAfterLoad) {
            dropAfterLoad = false;
            drop(snapshot);
        }
        return failure;
    }

    private void restoreFrom(SnapshotMeta snapshot) throws IOException {
        try (InputStream in = ports.snapshots().open(snapshot)) {
            ports.stateMachine().restore(in);
        }
    }

    private String restore(SnapshotMeta snapshot, SnapshotLoader.Installer installer) {
        try {
            installer.install();
            if (ports.stateMachine().lastApplied() > snapshot.last().index()) {
                return "after the snapshot of entry " + snapshot.last()
                        + " was restored, the state machine says that it " + "has applied entry "
                        + ports.stateMachine().lastApplied();
            }
        } catch (IOException | RuntimeException e) {
            monitor.onRestoreFailed(e);
            return "the snapshot of entry " + snapshot.last().index() + " cannot be restored: " + e;
        }
        appliedIndex = snapshot.last().index();
        appliedTerm = snapshot.last().term();
        appliedTimeNanos = snapshot.timeNanos();
        snapshotIndex = appliedIndex;
        schedule.onSnapshotTaken();
        schedule.onSnapshotSize(snapshot.bytes());
        steps++;
        ports.observer().onRestored(snapshot);
        return null;
    }

    /**
     * Applies the next entry and reports the outcome to its proposer, or does one step of an entry that needs several.
     *
     * @return the reason for a failure; null on success
     */
    String apply(LogEntry entry, PendingOperations waiting) {
        assert entry.index() == appliedIndex + 1 : "entry " + entry.index() + " follows " + appliedIndex;
        steps++;
        boolean isCommand = entry.kind() == EntryKind.COMMAND;
        byte[] result = null;
        StateMachineMonitor timing = isCommand ? monitor : StateMachineMonitor.NONE;
        Call call = Call.APPLY;
        timing.onBegin();
        try {
            if (isCommand && !work.prepare(entry.index(), entry.timeNanos(), entry.payload())) {
                call = Call.PREPARE;
                return null;
            }
            listener.beforeApply(entry);
            if (isCommand) {
                result = DefensiveCopies.apply(ports.stateMachine(), entry.index(), entry.timeNanos(), entry.payload());
            }
            listener.afterApply(entry, result);
        } catch (Exception e) { // other languages throw checked exceptions without declaring them
            timing.onCommandFailed(entry.index(), entry.payload(), e);
            return "the state machine failed at entry " + entry.index() + " of term " + entry.term() + ": " + e;
        } finally {
            timing.onEnd(call, entry.index());
        }
        if (isCommand && result == null) {
            return "the state machine answered entry " + entry.index() + " of term " + entry.term()
                    + " with null: where there is nothing to say, an answer is an empty array";
        }
        appliedIndex++;
        schedule.onApplied(entry);
        appliedTerm = entry.term();
        appliedTimeNanos = entry.timeNanos();
        ports.observer().onApplied(entry, result);
        waiting.proposals().onApplied(entry, result);
        if (entry.kind() == EntryKind.CONFIGURATION) {
            EntryId id = new EntryId(entry.term(), entry.index());
            waiting.changes().onApplied(id, ConfigurationCodec.decode(entry.payload()));
        }
        return null;
    }

    boolean needsCleanup() {
        return work.needsCleanup();
    }

    /**
     * Does one step of the state machine's cleanup, if there is any.
     *
     * @return the reason for a failure; null on success
     */
    String cleanUp() {
        try {
            if (work.needsCleanup()) {
                work.cleanUp();
            }
            return null;
        } catch (RuntimeException e) {
            return "the state machine failed while cleaning up after entry " + appliedIndex + ": " + e;
        }
    }

    /**
     * Captures the state if a snapshot is due, and has the store save it in the background.
     *
     * @return the reason for a failure; null on success or if no snapshot is due
     */
    String captureIfDue(RaftCore core) {
        if (saving == null && appliedTerm > 0 && isSnapshotDue()) {
            EntryId last = new EntryId(appliedTerm, appliedIndex);
            SnapshotView view;
            monitor.onBegin();
            try {
                view = monitor.observe(ports.stateMachine().snapshot());
            } catch (RuntimeException e) {
                monitor.onCaptureFailed(e);
                return "the state machine's state after entry " + last + " could not be captured: " + e;
            } finally {
                monitor.onEnd(Call.CAPTURE, 0);
            }
            saving = last;
            rewrites = false;
            schedule.onSnapshotTaken();
            snapshotIndex = appliedIndex;
            ports.observer().onSnapshotCaptured(last);
            long timeNanos = appliedTimeNanos;
            long configurationIndex = core.configurationIndexAt(appliedIndex);
            Configuration configuration = core.configurationAt(appliedIndex);
            external.beforeSnapshot(
                    () -> ports.snapshots().save(last, timeNanos, configurationIndex, configuration, view));
        }
        return null;
    }

    private boolean isSnapshotDue() {
        return schedule.isDue(appliedIndex - snapshotIndex)
                || wantedIndex > snapshotIndex
                || isSnapshotDamaged() && (rewrites || appliedIndex > snapshotIndex);
    }

    /**
     * Replaces a damaged snapshot from the state in memory. Without a later entry, the same snapshot is written again.
     * If the state machine encodes it differently, the core drops that, and the next entry brings another one.
     */
    void replaceDamaged(SnapshotMeta snapshot) {
        damaged = snapshot;
        rewrites = true;
    }

    boolean isSnapshotDamaged() {
        return damaged != null && damaged.last().index() == snapshotIndex;
    }

    /** Makes a snapshot of the present state due, if one can be taken. Returns the index that a snapshot will cover. */
    long wantSnapshot(boolean isDiskFull) {
        wantedIndex = appliedTerm > 0 ? appliedIndex : snapshotIndex;
        external.onSnapshotRequested(wantedIndex);
        if (isDiskFull && saving != null && wantedIndex > saving.index()) {
            // That save may wait for space that only a snapshot of the smaller, present state can free.
            ports.snapshots().cancelSave();
        }
        return wantedIndex;
    }

    /** Records that the snapshot was saved. Must be called before the core is notified. */
    void snapshotSaved(SnapshotMeta saved) {
        schedule.onSnapshotSize(saved.bytes());
        damaged = saved.equals(damaged) ? null : damaged;
        endSave(saved);
    }

    /** @param saved null if the save was cancelled */
    void endSave(SnapshotMeta saved) {
        saving = null;
        for (SnapshotMeta snapshot : unneeded) {
            if (!snapshot.equals(saved)) {
                ports.snapshots().drop(snapshot);
            }
        }
        unneeded.clear();
    }

    /**
     * Drops a snapshot that the core no longer needs. The core does not know of the snapshot being saved, and the two
     * may be the same file, because equal states produce equal snapshots. If both end with the same entry, the drop
     * waits for the save.
     */
    void drop(SnapshotMeta snapshot) {
        if (loading != null && loading.snapshot().equals(snapshot)) {
            dropAfterLoad = true;
        } else if (snapshot.last().equals(saving)) {
            ports.observer().onProbe(ReplicaProbe.SNAPSHOT_DROPPED_WHILE_SAVED);
            unneeded.add(snapshot);
        } else {
            ports.snapshots().drop(snapshot);
        }
    }
}
