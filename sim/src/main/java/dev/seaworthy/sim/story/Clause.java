package dev.seaworthy.sim.story;

import dev.seaworthy.sim.event.RunEvent;
import dev.seaworthy.sim.event.Sentence;

/**
 * One thing that happened, as part of a sentence.
 *
 * @param atNanos when it happened, in virtual nanoseconds
 * @param event the event that the clause describes
 * @param did what was done, in the past tense
 * @param number the number of the event in its run, from 0
 * @param weight how important the clause is to a reader; clauses with lower weights are dropped first
 */
record Clause(long atNanos, RunEvent event, Sentence did, int number, int weight) {
    /** The weight of external events such as faults, without which there would be no story. */
    static final int BLOW = 100;

    /** The weight of turning points of the protocol. */
    static final int TURN = 60;

    /** The weight of routine steps, which matter only close to the failure. */
    static final int STEP = 20;

    /** The actor, such as {@code n2}; empty if the clause itself names the actor. */
    String actor() {
        String place = event.place();
        return Character.isDigit(place.charAt(place.length() - 1)) ? place : "";
    }

    /** The same clause with more words at its end. */
    Clause withSuffix(Object... words) {
        return withText(did, Sentence.of(words));
    }

    /** The same clause with other words. */
    Clause withText(Object... words) {
        return new Clause(atNanos, event, Sentence.of(words), number, weight);
    }
}
