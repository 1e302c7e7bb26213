package dev.seaworthy.kv.codec;

import dev.seaworthy.engine.session.StateDigest;
import dev.seaworthy.kv.Decoder;
import dev.seaworthy.kv.Encoder;
import dev.seaworthy.kv.KeyValue;
import dev.seaworthy.kv.KvLimits;
import dev.seaworthy.kv.KvReply;
import dev.seaworthy.kv.KvReply.AuthReply;
import dev.seaworthy.kv.KvReply.CompactReply;
import dev.seaworthy.kv.KvReply.DeleteReply;
import dev.seaworthy.kv.KvReply.HashReply;
import dev.seaworthy.kv.KvReply.LeaseReply;
import dev.seaworthy.kv.KvReply.PutReply;
import dev.seaworthy.kv.KvReply.RangeReply;
import dev.seaworthy.kv.KvReply.Refusal;
import dev.seaworthy.kv.KvReply.TransactionReply;
import java.util.ArrayList;
import java.util.List;

/**
 * The binary format of replies: version 2, the kind, the revision, and then
 *
 * <pre>
 *  PutReply          1: flag whether a pair follows, the pair
 *  DeleteReply       2: deleted, list of pairs
 *  TransactionReply  3: flag succeeded, list of replies without their version
 *  CompactReply      4
 *  RangeReply        5: flag more, count, list of pairs
 *  HashReply         6: compactedRevision, hashRevision, 128 bits
 *  Refusal           7: compactedRevision, reason
 *  LeaseReply        8: list of ttlSeconds
 *  AuthReply         9: authRevision
 *  pair              key counted, value counted, createRevision, modRevision, and version; if the key is attached
 *                    to a lease, the negative of version and the lease
 * </pre>
 */
public final class ReplyCodec {
    private static final int PUT = 1;
    private static final int DELETE = 2;
    private static final int TRANSACTION = 3;
    private static final int COMPACT = 4;
    private static final int RANGE = 5;
    private static final int HASH = 6;
    private static final int REFUSAL = 7;
    private static final int LEASE = 8;
    private static final int AUTH = 9;

    /** From this footprint on, a reply is measured before it is encoded. */
    private static final long MEASURED_BYTES = 64L << 10;

    // The position of a constant is its code in the format.
    private static final List<KvReply.Reason> REASONS = List.of(
            KvReply.Reason.MALFORMED,
            KvReply.Reason.COMPACTED,
            KvReply.Reason.FUTURE_REVISION,
            KvReply.Reason.DUPLICATE_KEY,
            KvReply.Reason.KEY_NOT_FOUND,
            KvReply.Reason.REPLY_TOO_LARGE,
            KvReply.Reason.LEASE_NOT_FOUND,
            KvReply.Reason.LEASE_EXISTS,
            KvReply.Reason.NOT_AUTHENTICATED,
            KvReply.Reason.IDENTITY_OUTDATED,
            KvReply.Reason.PERMISSION_DENIED,
            KvReply.Reason.USER_EXISTS,
            KvReply.Reason.USER_NOT_FOUND,
            KvReply.Reason.ROLE_EXISTS,
            KvReply.Reason.ROLE_NOT_FOUND,
            KvReply.Reason.ROLE_NOT_GRANTED,
            KvReply.Reason.PERMISSION_NOT_GRANTED,
            KvReply.Reason.ROOT_USER_MISSING,
            KvReply.Reason.ROOT_ROLE_MISSING,
            KvReply.Reason.ROOT_PROTECTED);

    private ReplyCodec() {}

    public static byte[] encode(KvReply reply) {
        if (reply.footprint() < MEASURED_BYTES) {
            return encode(new Encoder(), reply).bytes();
        }
        // A buffer that grows would take four times the memory of the reply at its last step.
        return encode(Encoder.forAll(encode(Encoder.sizeCounter(), reply)), reply)
                .bytes();
    }

    private static Encoder encode(Encoder out, KvReply reply) {
        write(out.writeByte(KvCodec.VERSION), reply);
        return out;
    }

    public static KvReply decode(byte[] bytes) {
        Decoder in = new Decoder(bytes);
        in.readVersion(KvCodec.VERSION);
        KvReply reply = read(in, 0);
        in.requireEnd();
        return reply;
    }

    private static void write(Encoder out, KvReply reply) {
        switch (reply) {
            case PutReply put -> {
                out.writeByte(PUT).writeLong(put.revision()).writeBoolean(put.previous() != null);
                if (put.previous() != null) {
                    write(out, put.previous());
                }
            }
            case DeleteReply delete ->
                write(
                        out.writeByte(DELETE).writeLong(delete.revision()).writeLong(delete.deleted()),
                        delete.previous());
            case TransactionReply transaction -> {
                out.writeByte(TRANSACTION).writeLong(transaction.revision()).writeBoolean(transaction.succeeded());
                out.writeSize(transaction.replies());
                for (KvReply inner : transaction.replies()) {
                    write(out, inner);
                }
            }
            case RangeReply range -> {
                out.writeByte(RANGE)
                        .writeLong(range.revision())
                        .writeBoolean(range.more())
                        .writeLong(range.count());
                write(out, range.pairs());
            }
            case HashReply hash -> {
                out.writeByte(HASH).writeLong(hash.revision()).writeLong(hash.compactedRevision());
                out.writeLong(hash.hashRevision())
                        .writeLong(hash.hash().high())
                        .writeLong(hash.hash().low());
            }
            case Refusal refusal -> {
                out.writeByte(REFUSAL).writeLong(refusal.revision()).writeLong(refusal.compactedRevision());
                out.writeByte(REASONS.indexOf(refusal.reason()));
            }
            case LeaseReply lease ->
                out.writeByte(LEASE).writeLong(lease.revision()).writeLongs(lease.ttlSeconds());
            case AuthReply auth ->
                out.writeByte(AUTH).writeLong(auth.revision()).writeLong(auth.authRevision());
            case CompactReply compact -> out.writeByte(COMPACT).writeLong(compact.revision());
        }
    }

    private static void write(Encoder out, List<KeyValue> pairs) {
        out.writeSize(pairs);
        for (KeyValue pair : pairs) {
            write(out, pair);
        }
    }

    private static void write(Encoder out, KeyValue pair) {
        out.writeSizedBytes(pair.key()).writeSizedBytes(pair.value());
        out.writeLong(pair.createRevision()).writeLong(pair.modRevision());
        if (pair.lease() == 0) {
            out.writeLong(pair.version());
        } else {
            out.writeLong(-pair.version()).writeLong(pair.lease());
        }
    }

    private static KvReply read(Decoder in, int depth) {
        int kind = in.readByte();
        long revision = in.readLong();
        return switch (kind) {
            case PUT -> new PutReply(revision, in.readBoolean() ? readPair(in) : null);
            case DELETE -> new DeleteReply(revision, in.readLong(), readPairs(in));
            case TRANSACTION -> new TransactionReply(revision, in.readBoolean(), readReplies(in, depth + 1));
            case COMPACT -> new CompactReply(revision);
            case RANGE -> readRange(in, revision);
            case HASH ->
                new HashReply(revision, in.readLong(), in.readLong(), new StateDigest(in.readLong(), in.readLong()));
            case AUTH -> new AuthReply(revision, in.readLong());
            case LEASE -> new LeaseReply(revision, in.readLongs());
            case REFUSAL -> new Refusal(revision, in.readLong(), in.readOneOf(REASONS));
            default -> throw new IllegalArgumentException("no reply is of kind " + kind);
        };
    }

    private static RangeReply readRange(Decoder in, long revision) {
        boolean more = in.readBoolean();
        long count = in.readLong();
        return new RangeReply(revision, readPairs(in), more, count);
    }

    private static List<KvReply> readReplies(Decoder in, int depth) {
        if (depth > KvLimits.LARGE_DEPTH_MAX) {
            throw new IllegalArgumentException("replies more than " + KvLimits.LARGE_DEPTH_MAX + " deep");
        }
        int count = in.readSize();
        List<KvReply> replies = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            replies.add(read(in, depth));
        }
        return replies;
    }

    private static List<KeyValue> readPairs(Decoder in) {
        int count = in.readSize();
        List<KeyValue> pairs = count == 1 ? new ArrayList<>(1) : new ArrayList<>();
        for (int i = 0; i < count; i++) {
            pairs.add(readPair(in));
        }
        return pairs;
    }

    private static KeyValue readPair(Decoder in) {
        byte[] key = in.readSizedBytes();
        byte[] value = in.readSizedBytes();
        long createRevision = in.readLong();
        long modRevision = in.readLong();
        long version = in.readLong();
        return version >= 0
                ? new KeyValue(key, value, createRevision, modRevision, version)
                : new KeyValue(key, value, createRevision, modRevision, -version, in.readLeaseId());
    }
}
