package dev.seaworthy.checker.explain;

import org.jetbrains.annotations.ApiStatus;

/**
 * How an explanation relates to the whole history.
 *
 * @param partitions how many the history has
 * @param failing how many of them are known to have no order; at least 1
 * @param isEarliest whether the others are known to have one until the explained violation
 * @param hasRealTime false if the verdict is about serializability, so that no violation is the earliest
 */
@ApiStatus.Internal
public record Scope(int partitions, int failing, boolean isEarliest, boolean hasRealTime) {}
