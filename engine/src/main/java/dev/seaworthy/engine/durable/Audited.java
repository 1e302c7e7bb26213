package dev.seaworthy.engine.durable;

import dev.seaworthy.engine.machine.DataCorruption;
import java.util.Optional;

/**
 * A durable state machine that may find damage while it opens, and opens nevertheless, because a sole voter can still
 * serve the rest. Internal: not part of the supported API.
 */
public interface Audited {
    /** That damage, which is a {@link DataCorruption}. */
    Optional<? extends Exception> damageAtOpening();
}
