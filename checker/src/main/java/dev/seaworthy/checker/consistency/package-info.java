/**
 * Judges guarantees weaker than linearizability, to say what a history that is not linearizable still satisfies.
 *
 * <p>{@link dev.seaworthy.checker.consistency.ConsistencyChecker} judges all of them;
 * {@link dev.seaworthy.checker.consistency.ConsistencyLevel} defines them. Sequential consistency is hard to decide, so
 * {@code SequentialSearch} searches for an order within a budget. The session guarantees follow in linear time from the
 * order of each key's values ({@code Sessions}, {@code ValueOrder}), provided that the values identify the writes. If
 * they do not, the answer is UNKNOWN, never a guess.
 */
@ApiStatus.Internal
package dev.seaworthy.checker.consistency;

import org.jetbrains.annotations.ApiStatus;
