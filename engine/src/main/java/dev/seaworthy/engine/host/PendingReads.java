package dev.seaworthy.engine.host;

import dev.seaworthy.engine.core.Effect;
import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.core.Reason;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.TreeMap;

/**
 * Reads that have not been answered yet: those that arrived since the last flush, those that wait for the core's
 * confirmation, those that wait until the state machine has applied an index, and those that can be answered. All reads
 * that arrive before the same flush share one read of the core.
 */
final class PendingReads {
    /** The query, recognized by its identity, of a read that does not call the state machine. */
    static final byte[] BARRIER = new byte[0];

    /** A query and its caller's listener. */
    record Read(byte[] query, ReadOutcome.Listener listener) {}

    /**
     * Reads that share a read of the core.
     *
     * @param number its sequence; once it is confirmed, its readIndex
     * @param sinceNanos when it was confirmed
     */
    private record Group(long number, List<Read> reads, long sinceNanos) {}

    private List<Read> arrived = new ArrayList<>();
    private final ArrayDeque<Group> unconfirmed = new ArrayDeque<>();
    private final ArrayDeque<Group> unapplied = new ArrayDeque<>();
    /** Reads that wait only for an index to be applied. They time out in their order, so cancelling is no search. */
    private final TreeMap<Long, ArrayDeque<Read>> atIndex = new TreeMap<>();

    /** Reads whose index the state machine has applied. */
    private final ArrayDeque<Read> ready = new ArrayDeque<>();

    void arrived(Read read) {
        arrived.add(read);
    }

    /** Adds a read that any state which includes entry {@code minIndex} can answer. */
    void arrivedAt(Read read, long minIndex) {
        atIndex.computeIfAbsent(minIndex, index -> new ArrayDeque<>(1)).add(read);
    }

    /** Fails the read with this listener, if it still waits for its index. */
    void cancelAt(long minIndex, ReadOutcome.Listener listener) {
        ArrayDeque<Read> waiting = atIndex.getOrDefault(minIndex, new ArrayDeque<>(0));
        for (Iterator<Read> reads = waiting.iterator(); reads.hasNext(); ) {
            if (reads.next().listener().equals(listener)) {
                reads.remove();
                if (waiting.isEmpty()) {
                    atIndex.remove(minIndex);
                }
                listener.onOutcome(new ReadOutcome.Failed(Reason.READ_TIMED_OUT, HardState.NOBODY));
                return;
            }
        }
    }

    boolean haveArrived() {
        return !arrived.isEmpty();
    }

    /** The core has accepted one read on behalf of all that have arrived. */
    void onAccepted(long sequence) {
        unconfirmed.add(new Group(sequence, arrived, 0));
        arrived = new ArrayList<>();
    }

    /** The core has refused the read, which fails all reads that have arrived. */
    void onRefused(Reason reason, long leaderId) {
        List<Read> reads = arrived;
        arrived = new ArrayList<>();
        fail(reads, reason, leaderId);
    }

    void onConfirmed(Effect.ReadReady ready, long nowNanos) {
        Group group = unconfirmed.remove();
        assert group.number() == ready.sequence() : "reads are confirmed in order";
        unapplied.add(new Group(ready.readIndex(), group.reads(), nowNanos));
    }

    void onFailed(Effect.ReadFailed failed, long leaderId) {
        Group group = unconfirmed.remove();
        assert group.number() == failed.sequence() : "reads fail in order";
        fail(group.reads(), failed.reason(), leaderId);
    }

    /**
     * Fails the confirmed reads of an index beyond {@code commitIndex}. This replica no longer follows the leader that
     * confirmed them and may never receive the entries they wait for, for example because it has been removed. Entries
     * up to {@code commitIndex} will be applied.
     */
    void failBeyond(long commitIndex, Reason reason, long leaderId) {
        List<Group> beyond =
                unapplied.stream().filter(group -> group.number() > commitIndex).toList();
        unapplied.removeAll(beyond);
        for (Group group : beyond) {
            fail(group.reads(), reason, leaderId);
        }
    }

    /**
     * Since when the oldest confirmed read has waited for an entry beyond {@code commitIndex}, in nanoseconds;
     * {@link Long#MAX_VALUE} if none does.
     */
    long lacksSinceNanos(long commitIndex) {
        for (Group group : unapplied) {
            if (group.number() > commitIndex) {
                return group.sinceNanos();
            }
        }
        return Long.MAX_VALUE;
    }

    /** Whether reads can be answered for which the last run had no time. */
    boolean areReady() {
        return !ready.isEmpty();
    }

    /**
     * Answers confirmed reads whose index the state machine has applied; at least one, and more as long as there is
     * time.
     */
    @SuppressWarnings("ReferenceEquality") // a user's empty query equals the barrier, but is not that array
    void serve(Applier applier, WorkBudget budget) {
        long appliedIndex = applier.appliedIndex();
        while (!unapplied.isEmpty() && unapplied.peek().number() <= appliedIndex) {
            ready.addAll(unapplied.remove().reads());
        }
        while (!atIndex.isEmpty() && atIndex.firstKey() <= appliedIndex) {
            ready.addAll(atIndex.pollFirstEntry().getValue());
        }
        for (int done = 0; !ready.isEmpty() && budget.mayAnswer(done); done++) {
            Read read = ready.remove();
            if (read.query() == BARRIER) {
                read.listener().onOutcome(new ReadOutcome.Answered(appliedIndex, BARRIER));
            } else if (!applier.external().query(read.query(), read.listener())) {
                answer(read, applier);
            }
        }
    }

    /** Fails all reads. */
    void failAll(Reason reason, long leaderId) {
        onRefused(reason, leaderId);
        while (!unconfirmed.isEmpty()) {
            fail(unconfirmed.remove().reads(), reason, leaderId);
        }
        while (!unapplied.isEmpty()) {
            fail(unapplied.remove().reads(), reason, leaderId);
        }
        while (!atIndex.isEmpty()) {
            fail(List.copyOf(atIndex.pollFirstEntry().getValue()), reason, leaderId);
        }
        while (!ready.isEmpty()) {
            fail(List.of(ready.remove()), reason, leaderId);
        }
    }

    private static void answer(Read read, Applier applier) {
        ReadOutcome outcome;
        try {
            outcome = applier.query(read.query());
        } catch (OutOfMemoryError e) {
            // The runtime halts the replica, which no longer knows of this read.
            fail(List.of(read), Reason.HALTED, HardState.NOBODY);
            throw e;
        }
        read.listener().onOutcome(outcome);
    }

    private static void fail(List<Read> reads, Reason reason, long leaderId) {
        for (Read read : reads) {
            read.listener().onOutcome(new ReadOutcome.Failed(reason, leaderId));
        }
    }
}
