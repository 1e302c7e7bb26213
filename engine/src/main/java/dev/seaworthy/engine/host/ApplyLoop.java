package dev.seaworthy.engine.host;

import dev.seaworthy.engine.core.RaftCore;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.entry.LogEntry;
import java.util.Iterator;

/**
 * The part of a replica's run that uses the state machine: it loads snapshots, applies committed entries and answers
 * reads, within the run's budget. Not thread safe.
 */
final class ApplyLoop {

    private final ReplicaOptions options;
    private final RaftCore core;
    private final LogCache log;
    private final Applier applier;
    private final PendingOperations waiting;
    private final CommittedEntries committed;
    private final EvictionPolicy eviction;
    private final Iterable<LogEntry> durableEntries = this::durableEntries;

    /** Since when the next entry has waited for the external state; {@link Long#MAX_VALUE} if it does not. */
    private long preparingSinceNanos = Long.MAX_VALUE;

    ApplyLoop(ReplicaOptions options, RaftCore core, EffectRunner.Parts parts) {
        this.options = options;
        this.core = core;
        log = parts.log();
        applier = parts.applier();
        waiting = parts.waiting();
        committed = new CommittedEntries(core, log, parts.logReads(), options);
        eviction = new EvictionPolicy(options);
    }

    /** Fails the confirmed reads that have waited too long for entries. */
    void expireReads(long now) {
        if (now >= readsDeadlineNanos()) {
            // The leader has confirmed them, but does not get the entries through: the disk is full, for example.
            waiting.reads().failBeyond(core.commitIndex(), Reason.READ_TIMED_OUT, core.leaderId());
        }
        if (now >= replayDeadlineNanos()) {
            waiting.reads().failBeyond(readableIndex(), Reason.READ_TIMED_OUT, core.leaderId());
        }
    }

    /** Since when an entry has waited for one call of the database; {@link Long#MAX_VALUE} if none does. */
    long databaseBusySinceNanos() {
        return Math.max(preparingSinceNanos, applier.external().busySinceNanos());
    }

    /**
     * Applies committed entries.
     *
     * @return the reason for a failure of the state machine; null on success
     */
    String apply(WorkBudget budget, long now) {
        long waitedSinceNanos = preparingSinceNanos;
        preparingSinceNanos = Long.MAX_VALUE;
        if (applier.isLoading()) {
            return null;
        }
        int countMax = options.core().internalLimits().appliedPerRunMax();
        long end = Math.min(core.commitIndex(), applier.appliedIndex() + countMax);
        int done = 0;
        while (applier.appliedIndex() < end && budget.mayApply(done)) {
            done++;
            LogEntry entry = committed.at(applier.appliedIndex() + 1);
            if (entry == null) {
                break;
            }
            if (!applier.external().prepare(entry, durableEntries)) {
                preparingSinceNanos = done == 1 ? Math.min(waitedSinceNanos, now) : now;
                break;
            }
            String failure = applier.apply(entry, waiting);
            if (failure == null) {
                failure = applier.captureIfDue(core);
            }
            if (failure != null) {
                return failure;
            }
        }
        // A snapshot that became due during another save must not wait for the next entry, which may never come.
        String failure = applier.captureIfDue(core);
        return failure != null ? failure : applier.cleanUp();
    }

    private Iterator<LogEntry> durableEntries() {
        return committed.between(applier.appliedIndex() + 1, Math.min(core.commitIndex(), core.durableIndex()));
    }

    /** Answers the requests that the applied entries decide, and prepares the entries for the next run. */
    void finishRun(WorkBudget budget, long now) {
        if (!applier.isLoading()) {
            waiting.reads().serve(applier, budget);
        }
        waiting.onApplied(applier.appliedIndex());
        if (applier.isLoading() || blockedSinceNanos() <= now - timeoutNanos()) {
            // A former leader's proposals must not wait for a disk that may never answer.
            waiting.onLeadershipLost();
        }
        eviction.evict(log, core, applier.appliedIndex(), preparingSinceNanos != Long.MAX_VALUE);
        if (!applier.isLoading()) {
            committed.prefetch(applier.appliedIndex(), now);
        }
    }

    /** Whether work is left that can be done at once. */
    boolean hasWork() {
        boolean canApply = applier.appliedIndex() < core.commitIndex() && blockedSinceNanos() == Long.MAX_VALUE;
        return !applier.isLoading()
                && (canApply || applier.needsCleanup() || waiting.reads().areReady());
    }

    /** When {@link #expireReads} is due; {@link Long#MAX_VALUE} for never. */
    long nextDeadlineNanos() {
        return Math.min(readsDeadlineNanos(), replayDeadlineNanos());
    }

    /** When confirmed reads have waited long enough for entries that this replica does not have. */
    private long readsDeadlineNanos() {
        return afterTimeout(waiting.reads().lacksSinceNanos(core.commitIndex()));
    }

    /** When confirmed reads have waited long enough for a snapshot or a batch of entries to be read from the disk. */
    private long replayDeadlineNanos() {
        return afterTimeout(Math.max(blockedSinceNanos(), waiting.reads().lacksSinceNanos(readableIndex())));
    }

    private long readableIndex() {
        return applier.isLoading() ? 0 : applier.appliedIndex();
    }

    /** Since when applying has waited for the disk; {@link Long#MAX_VALUE} if it does not wait. */
    private long blockedSinceNanos() {
        return applier.isLoading()
                ? applier.loadingSinceNanos()
                : Math.min(preparingSinceNanos, committed.blockedSinceNanos(applier.appliedIndex()));
    }

    private long afterTimeout(long sinceNanos) {
        return sinceNanos == Long.MAX_VALUE ? sinceNanos : sinceNanos + timeoutNanos();
    }

    private long timeoutNanos() {
        return options.core().limits().electionTimeoutMaxNanos();
    }
}
