/**
 * Runs a user's code away from the replica's thread, and under a timeout. Not part of the supported API.
 *
 * <p>A state machine with an {@link dev.seaworthy.engine.evaluation.Evaluator} does not need every replica to run every
 * command. The leader <i>evaluates</i> a call once, and the log carries its <i>outcome</i>, which every replica applies
 * without the user's code. {@link dev.seaworthy.engine.evaluation.EvaluationJob} evaluates a batch of calls, and
 * {@link dev.seaworthy.engine.evaluation.QueryQueue} answers queries. The entries, and the leader's part, are in
 * {@code engine.application}: start with {@code EvaluatingProposer}.
 *
 * <p>All decisions are made on the replica's thread, including the one that a call has taken too long.
 */
@ApiStatus.Internal
package dev.seaworthy.engine.evaluation;

import org.jetbrains.annotations.ApiStatus;
