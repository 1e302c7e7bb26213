package dev.seaworthy.engine.application;

import dev.seaworthy.engine.core.EntryId;

/**
 * Where the numbers of a restored or recovered state continue. Its lost history has issued indexes, terms, revisions,
 * event numbers and ids that no copy records, and so has every earlier restore of the same backup. None of them grows
 * by a million per second, so the time of the restore in microseconds is above them all. It stays below 2<sup>53</sup>
 * until the year 2255.
 *
 * @param wallClockMicros the time of the restore since 1970, which all founders must agree on
 */
public record Renumbering(long wallClockMicros) {
    /** Only a restore takes an index or a term this far. */
    private static final long RESTORED_MIN = 1L << 40;

    /** More than a lost history has plausibly issued. */
    private static final long GAP = 1_000_000_000;

    private static final long MICROS_PER_MILLI = 1_000;

    /** For a restore at this reading of a wall clock, which may never have been set. */
    public static Renumbering at(long epochMillis) {
        return new Renumbering(Math.max(RESTORED_MIN, epochMillis * MICROS_PER_MILLI));
    }

    /** The number from which to continue, if the state has reached this one. */
    public long after(long last) {
        // If the clock is behind the state, a later restore of the same state must still get a higher number.
        return wallClockMicros > last ? wallClockMicros : last + GAP + wallClockMicros / MICROS_PER_MILLI;
    }

    /** The entry after which the new log begins. Its index and its term are the same number. */
    public EntryId after(EntryId last) {
        long first = after(Math.max(last.term(), last.index()));
        return new EntryId(first, first);
    }

    /** Whether a log with this index or term began with a restore. */
    static boolean isRestored(long indexOrTerm) {
        return indexOrTerm >= RESTORED_MIN;
    }

    /** A number that is above all ids of lost histories; 0 if a log with this term has none. */
    public static long idFloorIn(long term) {
        // Rounded, or each election could leave a gap in a sequence.
        return isRestored(term) ? term - term % MICROS_PER_MILLI : 0;
    }
}
