package dev.seaworthy.checker.explain;

import dev.seaworthy.checker.Operation;
import org.jetbrains.annotations.ApiStatus;

/**
 * An operation of a minimal sub-history.
 *
 * @param operation the operation as it stands in the history
 * @param description the operation in words, as in {@code read → 3}
 * @param isOptional whether the contradiction holds even if it is unknown whether and when this operation took effect
 */
@ApiStatus.Internal
public record Culprit(Operation operation, String description, boolean isOptional) {}
