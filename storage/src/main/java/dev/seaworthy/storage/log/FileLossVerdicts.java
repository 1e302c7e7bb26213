package dev.seaworthy.storage.log;

import dev.seaworthy.storage.MarkSync;
import dev.seaworthy.storage.SlotStore;
import dev.seaworthy.storage.Verdict;

/**
 * The verdicts on log files with a damaged place that is about to be removed. A loss is recorded in the hard state
 * first, because the removal destroys the evidence. Internal: not part of the supported API.
 */
public final class FileLossVerdicts {
    private FileLossVerdicts() {}

    /**
     * Classifies files that are truncated at the damaged place. Two cases look the same: a power failure that
     * interrupted the write of a batch, and later damage to a batch that was acknowledged. Exact marks distinguish
     * them, because {@link LogScan} reports a log that ends before its mark as damaged. Whether the marks are exact is
     * recorded in the marks themselves and does not depend on how they are synced from now on.
     */
    public static Verdict atTheEnd(String what, SlotStore slots) {
        return DurabilityMarks.read(slots, MarkSync.LATER).wereExact()
                ? new Verdict.Torn(what)
                : recordLoss(what, slots);
    }

    /** Durably records that entries may be lost. */
    public static Verdict recordLoss(String what, SlotStore slots) {
        HardStateCopies hardState = HardStateCopies.read(slots);
        hardState.save(hardState.state().afterLoss());
        return new Verdict.Damaged(1, 0, what);
    }
}
