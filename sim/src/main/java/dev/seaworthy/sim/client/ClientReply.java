package dev.seaworthy.sim.client;

import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.engine.host.ReadOutcome;
import dev.seaworthy.server.api.Outcome;

/**
 * A node's reply to a {@link ClientRequest}.
 *
 * @param operation as in the request
 * @param attempt as in the request
 * @param kind the outcome of this attempt
 * @param result the state machine's answer; null if there is none
 * @param index for an answered command, the index of its entry; for an answered read, the last index applied to the
 *     state it was read from; otherwise 0
 * @param leaderHint the leader, as far as the node knows; 0 if it does not know, or if it answers
 * @param reason why there is no answer; null if there is one
 */
public record ClientReply(
        long operation, int attempt, Kind kind, byte[] result, long index, long leaderHint, String reason) {
    /** The outcome of one attempt. */
    public enum Kind {
        /** Executed, or executed by an earlier attempt; the result is the answer. */
        ANSWERED,
        /** Certainly not executed, now or later. */
        REFUSED,
        /** Possibly executed, now or later. */
        UNKNOWN
    }

    private static final byte[] NO_RESULT = null;

    /** The reply that reports the outcome of a proposal. */
    public static ClientReply of(ClientRequest request, ProposalOutcome outcome) {
        if (outcome instanceof ProposalOutcome.Committed committed) {
            return answered(request, committed.result(), committed.id().index());
        }
        if (outcome instanceof ProposalOutcome.Refused refused) {
            return failed(
                    request, Kind.REFUSED, refused.leaderId(), refused.reason().sentence());
        }
        Reason reason = ((ProposalOutcome.Unknown) outcome).reason();
        return failed(request, Kind.UNKNOWN, 0, reason.sentence());
    }

    /** The reply that reports the outcome of a read. */
    public static ClientReply of(ClientRequest request, ReadOutcome outcome) {
        if (outcome instanceof ReadOutcome.Answered answered) {
            return answered(request, answered.result(), answered.appliedIndex());
        }
        ReadOutcome.Failed failed = (ReadOutcome.Failed) outcome;
        return failed(request, Kind.REFUSED, failed.leaderId(), failed.reason().sentence());
    }

    /** The reply that reports the outcome of a call to a server. */
    public static ClientReply of(ClientRequest request, Outcome<byte[]> outcome) {
        if (outcome instanceof Outcome.Done<byte[]> done) {
            return answered(request, done.value(), done.index());
        }
        Kind kind = outcome instanceof Outcome.Rejected ? Kind.REFUSED : Kind.UNKNOWN;
        return failed(request, kind, 0, outcome.cause().name());
    }

    private static ClientReply answered(ClientRequest request, byte[] result, long index) {
        return new ClientReply(request.operation(), request.attempt(), Kind.ANSWERED, result, index, 0, null);
    }

    private static ClientReply failed(ClientRequest request, Kind kind, long leaderHint, String reason) {
        return new ClientReply(request.operation(), request.attempt(), kind, NO_RESULT, 0, leaderHint, reason);
    }

    /** The reply in words. */
    public String describe() {
        return switch (kind) {
            case ANSWERED -> "an answer";
            case REFUSED -> "refused, " + (leaderHint == 0 ? "" : "n" + leaderHint + " leads: ") + reason;
            case UNKNOWN -> "outcome unknown: " + reason;
        };
    }
}
