package dev.seaworthy.kv;

import dev.seaworthy.engine.session.StateDigest;
import java.util.List;

/** The reply to a {@link KvCommand}, a {@link KvQuery} or an operation of a transaction. */
public sealed interface KvReply {
    /** The store's revision after the command, or at the read. */
    long revision();

    /** About how many bytes of memory a copy of the reply's pairs takes. */
    default long footprint() {
        return 0;
    }

    private static long footprint(List<KeyValue> pairs) {
        long sum = 0;
        for (KeyValue pair : pairs) {
            sum += pair.footprint();
        }
        return sum;
    }

    /**
     * A key was set.
     *
     * @param previous the previous pair; null if the key was absent or the pair was not requested
     */
    record PutReply(long revision, KeyValue previous) implements KvReply {
        @Override
        public long footprint() {
            return previous == null ? 0 : previous.footprint();
        }
    }

    /**
     * Keys were removed.
     *
     * @param deleted number of keys removed
     * @param previous the removed pairs, in order of keys; empty if they were not requested
     */
    record DeleteReply(long revision, long deleted, List<KeyValue> previous) implements KvReply {
        public DeleteReply {
            previous = List.copyOf(previous);
        }

        @Override
        public long footprint() {
            return KvReply.footprint(previous);
        }
    }

    /**
     * The pairs found.
     *
     * @param pairs in the requested order
     * @param more whether the limit excluded some pairs
     * @param count number of keys in the range, regardless of limit and filter
     */
    record RangeReply(long revision, List<KeyValue> pairs, boolean more, long count) implements KvReply {
        public RangeReply {
            pairs = List.copyOf(pairs);
        }

        @Override
        public long footprint() {
            return KvReply.footprint(pairs);
        }
    }

    /**
     * A transaction was executed.
     *
     * @param succeeded whether its conditions held
     * @param replies one for each operation of the chosen list
     */
    record TransactionReply(long revision, boolean succeeded, List<KvReply> replies) implements KvReply {
        public TransactionReply {
            replies = List.copyOf(replies);
        }

        @Override
        public long footprint() {
            long sum = 0;
            for (KvReply reply : replies) {
                sum += reply.footprint();
            }
            return sum;
        }
    }

    /**
     * The outcome of a {@link LeaseCommand}.
     *
     * @param ttlSeconds the times to live of the leases granted, renewed or expired, in the order of the command; 0 for
     *     one to renew that does not exist. Empty for other commands
     */
    record LeaseReply(long revision, List<Long> ttlSeconds) implements KvReply {
        public LeaseReply {
            ttlSeconds = List.copyOf(ttlSeconds);
        }
    }

    /**
     * An {@link AuthCommand} was executed. It does not change the store's revision.
     *
     * @param authRevision that of the {@link AuthState} after it
     */
    record AuthReply(long revision, long authRevision) implements KvReply {}

    /** The history was compacted. */
    record CompactReply(long revision) implements KvReply {}

    /**
     * The hash of the history.
     *
     * @param compactedRevision the revision at which the store is compacted; only hashes with the same one are
     *     comparable
     * @param hashRevision the last revision that the hash includes
     */
    record HashReply(long revision, long compactedRevision, long hashRevision, StateDigest hash) implements KvReply {}

    /**
     * The command or query was refused and had no effect.
     *
     * @param compactedRevision the revision at which the store is compacted; 0 if it never was
     */
    record Refusal(long revision, long compactedRevision, Reason reason) implements KvReply {}

    /** Why a command or query was refused. */
    enum Reason {
        /** The bytes are not a valid command or query, or exceed {@link KvLimits}. */
        MALFORMED,
        /** The revision has been compacted. */
        COMPACTED,
        /** The revision does not exist yet. */
        FUTURE_REVISION,
        /** Two operations of a transaction could write the same key. */
        DUPLICATE_KEY,
        /** A put that keeps the current value or lease names an absent key. */
        KEY_NOT_FOUND,
        /** The reply would exceed {@link KvLimits#REPLY_BYTES_MAX}. */
        REPLY_TOO_LARGE,
        /** The command names a lease that does not exist. */
        LEASE_NOT_FOUND,
        /** There is a lease with this id already. */
        LEASE_EXISTS,
        /** Authentication is enabled, and the request is anonymous. */
        NOT_AUTHENTICATED,
        /** The user's password has changed since the member authenticated the request. */
        IDENTITY_OUTDATED,
        /** The user is not allowed to do that, or does not exist. */
        PERMISSION_DENIED,
        /** There is a user with this name already. */
        USER_EXISTS,
        /** The command names a user that does not exist. */
        USER_NOT_FOUND,
        /** There is a role with this name already. */
        ROLE_EXISTS,
        /** The command names a role that does not exist. */
        ROLE_NOT_FOUND,
        /** The user does not have the role that is to be revoked. */
        ROLE_NOT_GRANTED,
        /** The role does not have the permission that is to be revoked. */
        PERMISSION_NOT_GRANTED,
        /** Permissions cannot matter without the user {@link User#ROOT}. */
        ROOT_USER_MISSING,
        /** Permissions cannot matter unless the user {@link User#ROOT} has the role of that name. */
        ROOT_ROLE_MISSING,
        /** The command would make further changes to users and roles impossible. */
        ROOT_PROTECTED
    }
}
