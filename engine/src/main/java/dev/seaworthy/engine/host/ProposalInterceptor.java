package dev.seaworthy.engine.host;

import org.jetbrains.annotations.ApiStatus;

/** A {@link ReplicaExtension} that appends some of a leader's proposals itself. Not part of the supported API. */
@ApiStatus.Internal
public interface ProposalInterceptor {
    /** Takes over a proposal, and later calls its listener once. Returns false otherwise. */
    boolean intercept(byte[] command, ProposalOutcome.Listener listener);
}
