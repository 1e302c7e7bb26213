package dev.seaworthy.engine.host;

import dev.seaworthy.engine.core.Member;
import org.jetbrains.annotations.ApiStatus;

/** An extension that a leader asks before a learner becomes a voter. Not part of the supported API. */
@ApiStatus.Internal
public interface PromotionCheck extends ReplicaExtension {
    /**
     * Whether the learner may vote, as far as this extension is concerned. Asked again in every run.
     *
     * @param waitedNanos for how long the change has waited
     */
    boolean permits(Member learner, long waitedNanos);

    /** For how long a change waits for that, before it is refused. */
    default long timeoutNanos() {
        return 0;
    }
}
