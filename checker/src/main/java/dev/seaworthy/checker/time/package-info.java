/**
 * Real time as integers: the order of the events of a set of operations.
 *
 * <p>{@link dev.seaworthy.checker.time.Intervals} replaces the times of a history by the ranks of its events, so that
 * the algorithms compare small, distinct numbers. This package depends on neither operations nor models.
 */
@ApiStatus.Internal
package dev.seaworthy.checker.time;

import org.jetbrains.annotations.ApiStatus;
