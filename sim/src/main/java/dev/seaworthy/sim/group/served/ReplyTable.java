package dev.seaworthy.sim.group.served;

import dev.seaworthy.retry.MemberReply;
import dev.seaworthy.retry.RefusalCause;
import dev.seaworthy.retry.StoreReply;
import dev.seaworthy.server.group.GroupReply;

/** Stands for the status codes by which a host's failure reaches the client's core. */
public final class ReplyTable {
    private ReplyTable() {}

    /** What the core learns of a failed call. */
    public static MemberReply replyTo(GroupReply.Failed<?> failed) {
        return switch (failed.failure()) {
            case NOT_LEADER, OVERLOADED, UNAVAILABLE, UNKNOWN ->
                new MemberReply.Failed(failed.notExecuted(), failed.message());
            case EVENTS_UNAVAILABLE -> new StoreReply.EventsUnavailable(0, failed.message());
            case NO_GROUP -> new MemberReply.Refused(RefusalCause.NO_SUCH_GROUP, failed.message());
            case REFUSED -> new MemberReply.Refused(failed.message());
        };
    }
}
