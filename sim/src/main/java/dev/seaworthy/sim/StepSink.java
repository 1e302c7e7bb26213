package dev.seaworthy.sim;

import org.jetbrains.annotations.ApiStatus;

/**
 * Receives every step of a run after it has been taken: a frame, timer, sync, request or fault from the queue, with all
 * that it caused. Called by the thread that runs the simulation.
 */
@ApiStatus.Internal
public interface StepSink {
    /**
     * A step has been taken.
     *
     * @param number the step's number in the run, from 1
     * @param atNanos when, in virtual nanoseconds
     * @param kind the kind of step, in words
     * @param target the node or client concerned, or 0
     * @param identity distinguishes the step from others of its kind
     * @param hash 32 hexadecimal digits over this step and all before it
     */
    void onStep(long number, long atNanos, String kind, int target, long identity, String hash);
}
