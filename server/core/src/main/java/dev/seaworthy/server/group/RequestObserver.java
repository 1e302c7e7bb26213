package dev.seaworthy.server.group;

import dev.seaworthy.engine.core.MembershipChange;
import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.engine.host.ReadOutcome;
import dev.seaworthy.server.api.ApplicationRequest;

/**
 * Observes the requests that the core passes to replicas, for the simulator's oracles. Called on the host's thread,
 * before the call's reply.
 */
public interface RequestObserver {
    /** Ignores all events. */
    RequestObserver NONE = new RequestObserver() {};

    /** This array is about to be proposed for a request. */
    default void onProposed(ApplicationRequest.Submit request, byte[] command) {}

    /** The proposal of a request has ended. */
    default void onProposalEnded(ApplicationRequest.Submit request, ProposalOutcome outcome) {}

    /** The read of a request has ended. */
    default void onReadEnded(ApplicationRequest.Query request, ReadOutcome outcome) {}

    /** A change of the hosts is about to be proposed. */
    default void onHostChangeProposed(MembershipChange change) {}

    /** A change of the hosts has ended. */
    default void onHostChangeEnded(MembershipChange change, ProposalOutcome outcome) {}
}
