package dev.seaworthy.checker.explain;

import org.jetbrains.annotations.ApiStatus;

/** The kinds of contradictions that have a name. */
@ApiStatus.Internal
public enum Rule {
    /** An operation saw a value that was never written. */
    NEVER_WRITTEN("A value that was never written"),
    /** An operation saw the effect of one that is recorded as failed. */
    FAILED_WRITE_SEEN("The effect of a failed operation was seen"),
    /** An operation saw a value before any write of it was invoked. */
    SEEN_BEFORE_WRITTEN("A value seen before it was written"),
    /** An operation saw a value after another one had certainly replaced it. */
    STALE_READ("A stale read"),
    /** A newer value was seen, and afterwards the older one again. */
    WENT_BACK("The value went back in time"),
    /** Two operations each replaced the same value. */
    TAKEN_TWICE("One value was replaced twice"),
    /** Two values would both have to be current at the same time. */
    TWO_AT_ONCE("Two values at once"),
    /** None of the above; an anomaly, or else the attempted orders, show why. */
    NO_ORDER("No valid order");

    private final String title;

    Rule(String title) {
        this.title = title;
    }

    /** The rule in a few words, as a headline. */
    public String title() {
        return title;
    }
}
