package dev.seaworthy.server.lease;

import dev.seaworthy.kv.Identity;
import dev.seaworthy.kv.KvReply;
import dev.seaworthy.kv.LeaseCommand;
import dev.seaworthy.server.api.LeaseRequest;
import dev.seaworthy.server.write.Write;
import java.util.List;

/** The writes about leases that several parts of the core make. A user is null if anonymous. */
public final class LeaseWrites {
    private LeaseWrites() {}

    /** Grants a lease whose id is chosen already, so that the leader gets the same one however often it is asked. */
    public static Write<LeaseRequest.Granted> grant(long id, long ttlSeconds, Identity user) {
        return Write.of(
                new LeaseCommand.Grant(id, ttlSeconds), user, reply -> new LeaseRequest.Granted(id, ttlSeconds));
    }

    static Write<List<Long>> renew(List<Long> ids, Identity user) {
        return Write.of(new LeaseCommand.Renew(ids), user, reply -> ((KvReply.LeaseReply) reply).ttlSeconds());
    }
}
