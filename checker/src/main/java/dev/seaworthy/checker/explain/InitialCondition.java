package dev.seaworthy.checker.explain;

import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * What is assumed about the object before the first operation of a sub-history. The weaker the assumption, the stronger
 * the proof.
 *
 * @param kind the kind of assumption
 * @param states the states from which no order was found, in words; for ANY, one for each case that makes a difference
 */
@ApiStatus.Internal
public record InitialCondition(Kind kind, List<String> states) {
    /** The kinds of assumptions. */
    public enum Kind {
        /** The object was in its initial state. */
        INITIAL,
        /** Earlier operations can only have left one of {@link InitialCondition#states()}. */
        SOME,
        /** Nothing is assumed: no order is possible from any state. */
        ANY
    }

    public InitialCondition {
        states = List.copyOf(states);
    }
}
