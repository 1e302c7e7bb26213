package dev.seaworthy.checker.search;

/**
 * A sequential object in numbers. States and kinds of operations are numbered from 0. A kind is everything about an
 * operation that matters except its time: two operations of one kind do the same in every state.
 */
public interface TransitionFunction {
    /** The result of {@link #step} if the operation is impossible. */
    int IMPOSSIBLE = -1;

    /** The state before the first operation. */
    int initial();

    /** How many kinds there are. */
    int kinds();

    /** The state after an operation of this kind in this state, or {@link #IMPOSSIBLE}. */
    int step(int state, int kind);

    /** Whether operations of this kind never change a state, or for another reason never harm by coming early. */
    boolean isReadOnly(int kind);

    /** The approximate memory that the steps use at present, in bytes. */
    long memoryBytes();
}
