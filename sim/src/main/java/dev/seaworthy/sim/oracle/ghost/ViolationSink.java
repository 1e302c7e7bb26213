package dev.seaworthy.sim.oracle.ghost;

import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.event.Violated;
import dev.seaworthy.sim.scenario.FailureSignature;

/** Receives the properties that a run breaks. */
public interface ViolationSink {
    /** Receives a property that does not hold. */
    void found(Violated violated);

    /**
     * Reports that a property does not hold.
     *
     * @param property its stable name
     * @param code the stable name of the failure, by which the same failure is recognized in other runs; empty if the
     *     property identifies it fully, or if only the story distinguishes failures
     * @param story what happened, in one sentence without a period: the parts of a {@link Sentence}, which name the
     *     nodes, entries and terms concerned
     */
    default void report(String property, String code, Object... story) {
        found(new Violated(property, code, Sentence.of(story), null));
    }

    default void report(FailureSignature failure, Object... story) {
        report(failure.property(), failure.culprit(), story);
    }

    /**
     * Describes how the state or snapshot that was just found to be different differs, as the end of a story. Empty if
     * that is not known: digests do not show it, and contents are kept only for a run whose timeline is read.
     */
    default String difference() {
        return "";
    }

    /** Code under test has thrown. A violation in the same step gets this as its cause. */
    default void onThrown(Throwable failure) {}

    /** Counts a case of a check, and returns whether the check applies to it: whether the excuse is null. */
    default boolean judges(Check check, String excuse) {
        return judges(check, excuse, "");
    }

    /** The same for a check whose cases have different forms, such as the kinds of requests. */
    default boolean judges(Check check, String excuse, String form) {
        return excuse == null;
    }
}
