package dev.seaworthy.engine.evaluation;

import dev.seaworthy.engine.machine.CommandContext;

/** The context that a replica gives to its state machine. */
public interface ServedContext extends CommandContext {
    /** Whether the replica has found an {@link Evaluator}, which a wrapper around the state machine would hide. */
    boolean hasEvaluator();
}
