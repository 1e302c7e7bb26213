package dev.seaworthy.sim.testing;

import dev.seaworthy.checker.Model;
import dev.seaworthy.checker.Operation;

/**
 * A model that can name the right answer, so that a failure shows it beside the wrong one. For other models, the
 * simulation tries likely answers.
 *
 * @param <S> the state of one partition
 */
public interface AnswerModel<S> extends Model<S> {
    /**
     * An answer that {@link #step} would accept, or words for those. Called only after it has rejected the operation.
     */
    Object expectedAnswer(S state, Operation operation);
}
