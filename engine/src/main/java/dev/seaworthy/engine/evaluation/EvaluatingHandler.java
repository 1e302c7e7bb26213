package dev.seaworthy.engine.evaluation;

import dev.seaworthy.engine.machine.CommandContext;
import dev.seaworthy.engine.machine.CommandHandler;
import java.io.InputStream;

/**
 * A state machine whose log can have outcomes. Once a cluster has switched to them, {@link #apply} and {@link #onTimer}
 * are no longer called.
 */
public interface EvaluatingHandler extends CommandHandler {
    /** Null if it wraps a state machine that has none. Called like {@link #usesStamps}. */
    Evaluator evaluator();

    /**
     * Applies a committed outcome to the state on which it was evaluated. Called like {@link #apply}.
     *
     * @param timerId null for a command
     * @return the result for the caller
     * @throws Exception halts the replica
     */
    byte[] applyOutcome(CommandContext context, String timerId, InputStream outcome) throws Exception;
}
