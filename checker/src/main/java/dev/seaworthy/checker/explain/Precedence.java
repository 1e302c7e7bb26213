package dev.seaworthy.checker.explain;

import dev.seaworthy.checker.Operation;
import org.jetbrains.annotations.ApiStatus;

/**
 * Two operations whose real-time order the contradiction needs: without it, there would be a linearization.
 *
 * @param before the operation that completed first
 * @param after the operation invoked after that completion
 */
@ApiStatus.Internal
public record Precedence(Operation before, Operation after) {}
