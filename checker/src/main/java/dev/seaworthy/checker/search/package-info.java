/**
 * Searches for a linearization, for any model and any number of concurrent operations.
 *
 * <p>{@link dev.seaworthy.checker.search.JustInTimeSearch} works on numbers alone: when operations were invoked and
 * completed, which of them are of the same kind, and how each kind changes a state. It depends on no operations, models
 * or histories, and on no clocks or threads.
 *
 * <p>{@link dev.seaworthy.checker.search.RegisterSteps} gives the search more information about registers: the values
 * that each kind requires and leaves. That allows stronger pruning, and the
 * {@link dev.seaworthy.checker.search.WindowRefutation}, which proves that a few operations contradict each other in
 * any state.
 */
@ApiStatus.Internal
package dev.seaworthy.checker.search;

import org.jetbrains.annotations.ApiStatus;
