package dev.seaworthy.typed.runtime;

import dev.seaworthy.typed.store.Rows;

/** Sees the outcomes that a tool applies from a log, in their order. */
@FunctionalInterface
public interface OutcomeListener {
    OutcomeListener NONE = (index, outcome, before) -> {};

    /** @param before the rows on which the call has run; valid only until this returns */
    void onOutcome(long index, CallOutcome outcome, Rows before);
}
