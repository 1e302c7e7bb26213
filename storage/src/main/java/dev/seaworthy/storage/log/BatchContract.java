package dev.seaworthy.storage.log;

import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.host.LogStart;
import dev.seaworthy.engine.host.StorageBatch;
import java.util.List;

/**
 * The conditions that a batch must meet, given the stored state it is written to. A violation is a bug in the caller,
 * never a disk fault, so the batch is refused before anything is written:
 *
 * <ul>
 *   <li>ioSeq increases from batch to batch;
 *   <li>the term of the hard state never decreases, and a vote, once cast, never changes within its term;
 *   <li>the incarnation never decreases, and a recovery begins only with a new one;
 *   <li>neither the log's snapshot nor its base ever moves backward;
 *   <li>the base is a stored entry, or the last entry of a snapshot that replaces the whole log, in which case the same
 *       batch truncates every entry;
 *   <li>no other truncation reaches entries that the stored snapshot covers;
 *   <li>entries continue without a gap from what truncation and base leave, and their terms never decrease;
 *   <li>the log extends at least to the last entry of its snapshot, and both agree on that entry's term;
 *   <li>no entry has a later term than the hard state, as stored or as written by the same batch.
 * </ul>
 */
public final class BatchContract {
    private BatchContract() {}

    /**
     * Checks a batch against the state it would be written to.
     *
     * @param stored the stored hard state
     * @param start where the stored log begins; null if it was never compacted
     * @param terms the terms of the stored entries
     * @throws IllegalStateException if the batch breaks the contract
     */
    public static void check(StorageBatch batch, long lastIoSeq, HardState stored, LogStart start, StoredTerms terms) {
        if (batch.ioSeq() <= lastIoSeq) {
            throw violation("ioSeq " + batch.ioSeq() + " does not follow " + lastIoSeq);
        }
        HardState hardState = stored;
        if (batch.hardState() != null) {
            hardState = batch.hardState();
            checkHardState(stored, hardState);
        }
        long covered = start == null ? 0 : start.snapshot().last().index();
        checkTruncation(batch, covered, terms.base());
        long kept = keptAfterTruncation(batch, terms);
        EntryId last = new EntryId(terms.termAt(kept), kept);
        LogStart newest = batch.start() == null ? start : batch.start();
        if (batch.start() != null) {
            checkStart(batch.start(), start, kept, terms);
            last = batch.start().base().index() > kept ? batch.start().base() : last;
        }
        long endTerm = checkEntries(batch.entries(), last);
        if (newest != null) {
            checkCovered(newest, batch.entries(), last.index(), terms);
        }
        if (endTerm > hardState.term()) {
            throw violation(
                    "the log would be of term " + endTerm + ", later than the current term " + hardState.term());
        }
    }

    /** The index of the last stored entry that the batch's truncation leaves; at least that of the stored base. */
    static long keptAfterTruncation(StorageBatch batch, StoredTerms terms) {
        if (batch.truncateFrom() == 0) {
            return terms.lastIndex();
        }
        return Math.max(terms.base().index(), Math.min(terms.lastIndex(), batch.truncateFrom() - 1));
    }

    private static void checkHardState(HardState stored, HardState next) {
        if (next.term() < stored.term()) {
            throw violation("term " + next.term() + " falls behind the stored term " + stored.term());
        }
        boolean voteTakenBack = next.term() == stored.term()
                && stored.votedFor() != null
                && !stored.votedFor().equals(next.votedFor());
        if (voteTakenBack) {
            throw violation("the vote of term " + stored.term() + " went to " + stored.votedFor()
                    + " and cannot become " + next.votedFor());
        }
        if (next.incarnation() < stored.incarnation()) {
            throw violation("incarnation " + next.incarnation() + " where the store is in " + stored.incarnation());
        }
        if (next.recovering() && !stored.recovering() && next.incarnation() == stored.incarnation()) {
            throw violation("recovering in incarnation " + next.incarnation() + ", which has nothing to recover");
        }
    }

    private static void checkTruncation(StorageBatch batch, long covered, EntryId base) {
        long truncateFrom = batch.truncateFrom();
        if (truncateFrom < 0) {
            throw violation("truncation from the negative index " + truncateFrom);
        }
        if (truncateFrom == 0 || truncateFrom > covered) {
            return;
        }
        LogStart start = batch.start();
        boolean installs = start != null
                && truncateFrom <= base.index() + 1
                && start.base().equals(start.snapshot().last())
                && start.base().index() > covered;
        if (!installs) {
            throw violation("truncation from index " + truncateFrom + " removes entries that the snapshot of entry "
                    + covered + " covers, and no newer snapshot takes the place of the log");
        }
    }

    private static void checkStart(LogStart next, LogStart stored, long kept, StoredTerms terms) {
        EntryId last = next.snapshot().last();
        if (stored != null) {
            long covered = stored.snapshot().last().index();
            if (last.index() < covered
                    || last.index() == covered && !next.snapshot().equals(stored.snapshot())) {
                throw violation("the snapshot of entry " + last.index() + " is not newer than that of entry " + covered
                        + ", on which the log stands");
            }
        }
        EntryId base = next.base();
        if (base.index() < terms.base().index()) {
            throw violation("base " + base.index() + " goes back behind the stored base "
                    + terms.base().index());
        }
        if (base.index() > kept) {
            if (kept > terms.base().index()) {
                throw violation("base " + base.index() + " is beyond entry " + kept + ", which is kept");
            }
            if (!base.equals(last)) {
                throw violation("base " + base.index() + " is not stored, and is not the last entry " + last.index()
                        + " of the snapshot");
            }
        } else if (terms.termAt(base.index()) != base.term()) {
            throw violation("base " + base.index() + " of term " + base.term() + ", the log gives it "
                    + terms.termAt(base.index()));
        }
    }

    /** Returns the term of the last entry. */
    private static long checkEntries(List<LogEntry> entries, EntryId last) {
        long index = last.index();
        long term = last.term();
        for (int i = 0; i < entries.size(); i++) {
            LogEntry entry = entries.get(i);
            index++;
            if (entry.index() != index) {
                throw violation("entry " + entry.index() + " where entry " + index + " must follow");
            }
            if (entry.term() < term) {
                throw violation("entry " + index + " of term " + entry.term() + " follows one of term " + term);
            }
            term = entry.term();
        }
        return term;
    }

    /**
     * Checks that the log holds every entry after its base that its snapshot covers.
     *
     * @param kept index of the last entry before the added ones
     */
    private static void checkCovered(LogStart start, List<LogEntry> entries, long kept, StoredTerms terms) {
        EntryId last = start.snapshot().last();
        if (last.equals(start.base())) {
            return;
        }
        if (last.index() > kept + entries.size()) {
            throw violation("snapshot of entry " + last.index() + " while the log ends at " + (kept + entries.size()));
        }
        long term = last.index() <= kept
                ? terms.termAt(last.index())
                : entries.get((int) (last.index() - kept - 1)).term();
        if (term != last.term()) {
            throw violation(
                    "snapshot of entry " + last.index() + " with term " + last.term() + ", the log gives it " + term);
        }
    }

    private static IllegalStateException violation(String what) {
        return new IllegalStateException("storage batch refused, nothing was written: " + what);
    }
}
