package dev.seaworthy.kv;

import java.util.List;

/**
 * A command about leases. All of them, and every other command that mentions a lease, are refused as
 * {@linkplain KvReply.Reason#MALFORMED malformed} until leases are {@linkplain Enable enabled}.
 */
public sealed interface LeaseCommand extends KvCommand {
    /**
     * Allows leases from now on. Does nothing the second time. To be proposed only when every member runs a release
     * that knows them: an earlier one refuses these commands, and would from then on have another state than the
     * others.
     */
    record Enable() implements LeaseCommand {}

    /**
     * Creates a lease; refused if there is one with this id.
     *
     * @param id any number except 0
     * @param ttlSeconds from 1 to {@link Lease#TTL_SECONDS_MAX}
     */
    record Grant(long id, long ttlSeconds) implements LeaseCommand {
        public Grant {
            if (id == 0 || ttlSeconds < 1 || ttlSeconds > Lease.TTL_SECONDS_MAX) {
                throw new IllegalArgumentException("lease " + id + " of " + ttlSeconds + " s");
            }
        }
    }

    /** Ends a lease and removes its keys; refused if there is none with this id. */
    record Revoke(long id) implements LeaseCommand {}

    /**
     * Renews leases, each for its time to live.
     *
     * @param ids at most {@link KvLimits#RENEWALS_MAX}; the reply reports which of them exist
     */
    record Renew(List<Long> ids) implements LeaseCommand {
        public Renew {
            ids = List.copyOf(ids);
            if (ids.size() > KvLimits.RENEWALS_MAX) {
                throw new IllegalArgumentException(
                        ids.size() + " leases to renew, at most " + KvLimits.RENEWALS_MAX + " at once");
            }
        }
    }

    /**
     * Ends the leases whose time is over, the oldest first and at most {@link KvLimits#EXPIRIES_MAX}. Leases end in no
     * other way by themselves.
     */
    record Expire() implements LeaseCommand {}

    /** Whether a command or an operation in it does something with leases, other than enabling them. */
    static boolean isMentionedIn(Object command) {
        if (command instanceof Put put) {
            return put.lease() != 0 || put.keepsLease();
        } else if (command instanceof Transaction transaction) {
            return transaction.conditions().stream().anyMatch(it -> it.target() == Compare.Target.LEASE)
                    || transaction.then().stream().anyMatch(LeaseCommand::isMentionedIn)
                    || transaction.otherwise().stream().anyMatch(LeaseCommand::isMentionedIn);
        }
        return command instanceof LeaseCommand && !(command instanceof Enable);
    }
}
