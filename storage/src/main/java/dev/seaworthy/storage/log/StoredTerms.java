package dev.seaworthy.storage.log;

import dev.seaworthy.engine.core.EntryId;
import java.util.Arrays;

/**
 * The terms of the stored entries, as runs of equal terms. They are used to check a batch without reading the store.
 * Terms never decrease along a log, so there are few runs. The log begins after its base, the last entry that was
 * compacted away, whose term is known, too. Not thread safe.
 */
public final class StoredTerms {
    private long[] firstIndexes = new long[16];
    private long[] terms = new long[16];
    private int runs;
    private EntryId base = EntryId.ZERO;
    private long lastIndex;

    /** The entry right before the first stored one; {@link EntryId#ZERO} where nothing was compacted. */
    public EntryId base() {
        return base;
    }

    /** The index of the last entry, or of the base if there are no entries. */
    public long lastIndex() {
        return lastIndex;
    }

    /** The term of the entry at an index from the base to {@link #lastIndex()}, both inclusive. */
    public long termAt(long index) {
        assert index >= base.index() && index <= lastIndex : index + " of " + base.index() + " to " + lastIndex;
        if (index == base.index()) {
            return base.term();
        }
        // Nearly every lookup is for the end of the log, which the newest run covers.
        if (firstIndexes[runs - 1] <= index) {
            return terms[runs - 1];
        }
        int at = Arrays.binarySearch(firstIndexes, 0, runs, index);
        return terms[at >= 0 ? at : -at - 2];
    }

    /** Appends an entry of this term. */
    void append(long term) {
        lastIndex++;
        if (runs > 0 && terms[runs - 1] == term) {
            return;
        }
        assert term >= (runs == 0 ? base.term() : terms[runs - 1]) : term + " at " + lastIndex;
        if (runs == terms.length) {
            firstIndexes = Arrays.copyOf(firstIndexes, 2 * runs);
            terms = Arrays.copyOf(terms, 2 * runs);
        }
        firstIndexes[runs] = lastIndex;
        terms[runs] = term;
        runs++;
    }

    /** Removes every entry after an index. */
    void keepTo(long index) {
        lastIndex = Math.max(base.index(), Math.min(lastIndex, index));
        while (runs > 0 && firstIndexes[runs - 1] > lastIndex) {
            runs--;
        }
    }

    /** Makes this entry the base: entries up to it are removed, later ones stay. */
    void beginAfter(EntryId newBase) {
        base = newBase;
        lastIndex = Math.max(lastIndex, newBase.index());
        int gone = 0;
        while (gone < runs && lastOf(gone) <= newBase.index()) {
            gone++;
        }
        runs -= gone;
        System.arraycopy(firstIndexes, gone, firstIndexes, 0, runs);
        System.arraycopy(terms, gone, terms, 0, runs);
        if (runs > 0) {
            firstIndexes[0] = Math.max(firstIndexes[0], newBase.index() + 1);
        }
    }

    private long lastOf(int run) {
        return run + 1 < runs ? firstIndexes[run + 1] - 1 : lastIndex;
    }
}
