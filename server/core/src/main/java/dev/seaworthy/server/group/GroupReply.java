package dev.seaworthy.server.group;

import dev.seaworthy.engine.catalog.GroupOutcome;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.engine.host.ReadOutcome;
import java.util.function.Function;

/** How a call at a host has ended. Immutable. */
public sealed interface GroupReply<T> {
    /** The call was executed. */
    record Done<T>(T value) implements GroupReply<T> {}

    /**
     * The call has failed.
     *
     * @param message what is wrong and the remedy, without a final period
     * @param nextNodeId the host to ask next; 0 if this host cannot name one
     */
    record Failed<T>(Failure failure, String message, long nextNodeId) implements GroupReply<T> {
        /** A failure that names no other host. */
        public Failed(Failure failure, String message) {
            this(failure, message, 0);
        }

        /** Whether the call was certainly not executed, and never will be. */
        public boolean notExecuted() {
            return failure != Failure.UNKNOWN;
        }

        /** The host that this one names to its client; 0 for none. It never names itself. */
        public long redirectFrom(long nodeId) {
            return nextNodeId == nodeId ? 0 : nextNodeId;
        }

        /** The same failure of a call with another kind of value. */
        public <U> Failed<U> retyped() {
            return new Failed<>(failure, message, nextNodeId);
        }
    }

    /** The classes of failures. A call was certainly not executed, except after {@link #UNKNOWN}. */
    enum Failure {
        /** Another host has to serve the call. */
        NOT_LEADER,
        /** Backpressure. A later attempt may succeed. */
        OVERLOADED,
        /** Another host or a later attempt may succeed. */
        UNAVAILABLE,
        /** The group does not exist, or was deleted. */
        NO_GROUP,
        /** Any host would refuse the call in the same way. */
        REFUSED,
        /** A subscription cannot continue without a gap. */
        EVENTS_UNAVAILABLE,
        /** The call may have been executed, or may still be. */
        UNKNOWN
    }

    /** The same failure, or a success with another value. */
    default <U> GroupReply<U> withValue(U other) {
        return this instanceof Failed<T> failed ? failed.retyped() : new Done<>(other);
    }

    /** Converts the outcome of a proposal, whose result becomes the value. */
    static <T> GroupReply<T> of(long groupId, ProposalOutcome outcome, Function<byte[], T> decode) {
        if (outcome instanceof ProposalOutcome.Committed committed) {
            return new Done<>(decode.apply(committed.result()));
        }
        return failure(groupId, outcome);
    }

    /** Converts the outcome of a read. */
    static GroupReply<byte[]> of(long groupId, ReadOutcome outcome) {
        return outcome instanceof ReadOutcome.Failed failed
                ? refusal(groupId, failed.reason(), failed.leaderId())
                : new Done<>(((ReadOutcome.Answered) outcome).result());
    }

    /** Converts the outcome of a change of the catalog. */
    static GroupReply<Void> of(GroupOutcome outcome) {
        if (outcome instanceof GroupOutcome.Refused refused) {
            Failure failure = switch (refused.cause()) {
                case UNKNOWN_GROUP, GROUP_DELETED -> Failure.NO_GROUP;
                case DUPLICATE_GROUP, TOO_MANY_GROUPS, UNKNOWN_HOST -> Failure.REFUSED;
                case NO_LEADER, STOPPED, PLACEMENT_CHANGED -> Failure.UNAVAILABLE;
                case OVERLOADED -> Failure.OVERLOADED;
            };
            return new Failed<>(failure, refused.sentence());
        }
        return outcome instanceof GroupOutcome.Done
                ? new Done<>(null)
                : new Failed<>(Failure.UNKNOWN, "the catalog has not answered in time");
    }

    /** Converts the outcome of a proposal that is not known to be committed. */
    static <T> GroupReply<T> failure(long groupId, ProposalOutcome outcome) {
        if (outcome instanceof ProposalOutcome.Refused refused) {
            return new Failed<>(
                    classify(refused.reason()), "group " + groupId + ": " + refused.sentence(), refused.leaderId());
        }
        Reason reason = ((ProposalOutcome.Unknown) outcome).reason();
        return new Failed<>(Failure.UNKNOWN, "group " + groupId + ": " + reason.sentence());
    }

    /** A call that any host would refuse in the same way. */
    static <T> GroupReply<T> refused(String message) {
        return new Failed<>(Failure.REFUSED, message);
    }

    /** Converts the reason for which a replica has not executed a request. */
    static <T> GroupReply<T> refusal(long groupId, Reason reason, long nextNodeId) {
        return failure(groupId, new ProposalOutcome.Refused(reason, nextNodeId));
    }

    private static Failure classify(Reason reason) {
        return switch (reason) {
            case NOT_LEADER -> Failure.NOT_LEADER;
            case OVERLOADED, TOO_MANY_UNCOMMITTED_BYTES, DISK_BUSY -> Failure.OVERLOADED;
            case GROUP_DELETED -> Failure.NO_GROUP;
            case PAYLOAD_TOO_LARGE, QUERY_FAILED -> Failure.REFUSED;
            default -> Failure.UNAVAILABLE;
        };
    }
}
