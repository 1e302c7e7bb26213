package dev.seaworthy.kv.codec;

import dev.seaworthy.kv.AuthCodec;
import dev.seaworthy.kv.AuthCommand;
import dev.seaworthy.kv.Compact;
import dev.seaworthy.kv.Compare;
import dev.seaworthy.kv.Decoder;
import dev.seaworthy.kv.DeleteRange;
import dev.seaworthy.kv.Encoder;
import dev.seaworthy.kv.HashAt;
import dev.seaworthy.kv.Identity;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.KvCommand;
import dev.seaworthy.kv.KvLimits;
import dev.seaworthy.kv.KvOperation;
import dev.seaworthy.kv.KvQuery;
import dev.seaworthy.kv.KvReply;
import dev.seaworthy.kv.LeaseCommand;
import dev.seaworthy.kv.Put;
import dev.seaworthy.kv.Range;
import dev.seaworthy.kv.Transaction;
import dev.seaworthy.kv.UserCommand;
import dev.seaworthy.kv.UserQuery;
import java.util.ArrayList;
import java.util.List;

/**
 * The binary format of commands, queries and replies. Each begins with version 2. Numbers are 64-bit big-endian.
 * "Counted" byte strings are preceded by their size, and lists by the number of their elements, as 32 bits. Enum
 * constants and flags are single bytes. Every value has exactly one encoding, and every other byte string is refused.
 *
 * <pre>
 *  Put          1, flags (1 previous, 2 keeps its value, 4 lease, 8 keeps its lease), key counted, value counted
 *               unless kept, lease if flagged
 *  DeleteRange  2, flag previous, range
 *  Transaction  3, list of conditions, list of operations, list of operations
 *  Compact      4, revision
 *  Range        5, form, flags (1 revision, 2 limit, 4 filter, 8 order), range, then the flagged fields:
 *               revision; limit; minMod, maxMod, minCreate, maxCreate; target, flag descending
 *  HashAt       6, revision
 *  Enable       7
 *  Grant        8, id, ttlSeconds
 *  Revoke       9, id
 *  Renew       10, list of ids
 *  Expire      11
 *  enable large transactions  13
 *  range        first counted, end counted
 *  condition    target, relation, range, number or value counted
 * </pre>
 *
 * <p>Decoding throws an {@link IllegalArgumentException} if the bytes are not valid, and checks every size against the
 * bytes available before it allocates memory. Stateless and thread safe.
 */
public final class KvCodec {
    public static final int VERSION = 2;

    private static final int PUT = 1;
    private static final int DELETE_RANGE = 2;
    private static final int TRANSACTION = 3;
    private static final int COMPACT = 4;
    private static final int RANGE = 5;
    private static final int HASH_AT = 6;
    private static final int ENABLE = 7;
    private static final int GRANT = 8;
    private static final int REVOKE = 9;
    private static final int RENEW = 10;
    private static final int EXPIRE = 11;
    private static final int BY_USER = 12;
    private static final int ENABLE_LARGE_TRANSACTIONS = 13;

    private static final int PREVIOUS = 1;
    private static final int KEEPS_VALUE = 2;
    private static final int HAS_LEASE = 4;
    private static final int KEEPS_LEASE = 8;
    private static final int HAS_REVISION = 1;
    private static final int HAS_LIMIT = 2;
    private static final int HAS_FILTER = 4;
    private static final int HAS_ORDER = 8;

    // The position of a constant is its code in the format.
    private static final List<Range.Form> FORMS = List.of(Range.Form.PAIRS, Range.Form.KEYS, Range.Form.COUNT);
    private static final List<Range.Target> SORT_TARGETS = List.of(
            Range.Target.KEY,
            Range.Target.VERSION,
            Range.Target.CREATE_REVISION,
            Range.Target.MOD_REVISION,
            Range.Target.VALUE);
    private static final List<Compare.Target> TARGETS = List.of(
            Compare.Target.VERSION,
            Compare.Target.CREATE_REVISION,
            Compare.Target.MOD_REVISION,
            Compare.Target.VALUE,
            Compare.Target.LEASE);
    private static final List<Compare.Relation> RELATIONS = List.of(
            Compare.Relation.EQUAL, Compare.Relation.GREATER, Compare.Relation.LESS, Compare.Relation.NOT_EQUAL);

    private KvCodec() {}

    /** Encodes a command. */
    public static byte[] encode(KvCommand command) {
        return write(new Encoder().writeByte(VERSION), command).bytes();
    }

    /**
     * Encodes the command that allows {@linkplain Transaction#isLarge large} transactions from now on. Its reply is
     * that of an empty transaction. To be proposed only when every member runs a release that knows it: an earlier one
     * refuses large transactions, and would from then on have another state than the others.
     */
    public static byte[] encodeEnableLargeTransactions() {
        return new byte[] {VERSION, ENABLE_LARGE_TRANSACTIONS};
    }

    public static boolean enablesLargeTransactions(byte[] command) {
        return command.length == 2 && command[0] == VERSION && command[1] == ENABLE_LARGE_TRANSACTIONS;
    }

    private static Encoder write(Encoder out, KvCommand command) {
        return switch (command) {
            case UserCommand users -> write(write(out.writeByte(BY_USER), users.by()), users.command());
            case Compact compact -> out.writeByte(COMPACT).writeLong(compact.revision());
            case LeaseCommand lease -> write(out, lease);
            case AuthCommand auth -> AuthCodec.write(out, auth);
            case KvOperation operation -> write(out, operation);
        };
    }

    private static Encoder write(Encoder out, Identity by) {
        return out.writeText(by.user()).writeLong(by.since());
    }

    /** Encodes a query. */
    public static byte[] encodeQuery(KvQuery query) {
        return write(new Encoder().writeByte(VERSION), query).bytes();
    }

    private static Encoder write(Encoder out, KvQuery query) {
        if (query instanceof UserQuery users) {
            return write(write(out.writeByte(BY_USER), users.by()), users.query());
        } else if (query instanceof HashAt hash) {
            return out.writeByte(HASH_AT).writeLong(hash.revision());
        }
        return write(out, (KvOperation) query);
    }

    /** Encodes a reply. */
    public static byte[] encode(KvReply reply) {
        return ReplyCodec.encode(reply);
    }

    /** Decodes a command. */
    public static KvCommand decodeCommand(byte[] bytes) {
        Decoder in = new Decoder(bytes);
        in.readVersion(VERSION);
        int kind = in.readByte();
        KvCommand command = kind == BY_USER
                ? new UserCommand(readIdentity(in), readCommand(in, in.readByte()))
                : readCommand(in, kind);
        in.requireEnd();
        return command;
    }

    private static Identity readIdentity(Decoder in) {
        return new Identity(in.readText(), in.readLong());
    }

    private static KvCommand readCommand(Decoder in, int kind) {
        Object command = switch (kind) {
            case COMPACT -> new Compact(in.readLong());
            case ENABLE -> new LeaseCommand.Enable();
            case GRANT -> new LeaseCommand.Grant(in.readLong(), in.readLong());
            case REVOKE -> new LeaseCommand.Revoke(in.readLong());
            case RENEW -> new LeaseCommand.Renew(in.readLongs());
            case EXPIRE -> new LeaseCommand.Expire();
            default -> {
                AuthCommand auth = AuthCodec.read(in, kind);
                yield auth == null ? readOperation(in, kind, 1) : auth;
            }
        };
        if (command instanceof KvCommand known) {
            return known;
        }
        throw new IllegalArgumentException("no command is of kind " + kind);
    }

    /** Decodes a query. Accepts a transaction even if it writes. */
    public static KvQuery decodeQuery(byte[] bytes) {
        Decoder in = new Decoder(bytes);
        in.readVersion(VERSION);
        int kind = in.readByte();
        KvQuery query =
                kind == BY_USER ? new UserQuery(readIdentity(in), readQuery(in, in.readByte())) : readQuery(in, kind);
        in.requireEnd();
        return query;
    }

    private static KvQuery readQuery(Decoder in, int kind) {
        Object query = kind == HASH_AT ? new HashAt(in.readLong()) : readOperation(in, kind, 1);
        if (query instanceof KvQuery known) {
            return known;
        }
        throw new IllegalArgumentException("no query is of kind " + kind);
    }

    /** Decodes a reply. */
    public static KvReply decodeReply(byte[] bytes) {
        return ReplyCodec.decode(bytes);
    }

    private static Encoder write(Encoder out, KvOperation operation) {
        switch (operation) {
            case Put put -> {
                boolean keeps = put.value() == null;
                int lease = put.lease() == 0 ? 0 : HAS_LEASE;
                int flags = (put.previous() ? PREVIOUS : 0) | (keeps ? KEEPS_VALUE : 0) | lease;
                out.writeByte(PUT)
                        .writeByte(flags | (put.keepsLease() ? KEEPS_LEASE : 0))
                        .writeSizedBytes(put.key());
                if (!keeps) {
                    out.writeSizedBytes(put.value());
                }
                if (lease != 0) {
                    out.writeLong(put.lease());
                }
            }
            case DeleteRange delete ->
                out.writeByte(DELETE_RANGE).writeBoolean(delete.previous()).writeRange(delete.keys());
            case Range range -> write(out, range);
            case Transaction transaction -> write(out, transaction);
        }
        return out;
    }

    private static void write(Encoder out, Range range) {
        Range.Filter filter = range.filter();
        Range.Order order = range.order();
        boolean filters = !filter.equals(Range.Filter.NONE);
        boolean sorts = !order.isByKey();
        int flags = (range.revision() > 0 ? HAS_REVISION : 0)
                | (range.limit() > 0 ? HAS_LIMIT : 0)
                | (filters ? HAS_FILTER : 0)
                | (sorts ? HAS_ORDER : 0);
        out.writeByte(RANGE)
                .writeByte(FORMS.indexOf(range.form()))
                .writeByte(flags)
                .writeRange(range.keys());
        if (range.revision() > 0) {
            out.writeLong(range.revision());
        }
        if (range.limit() > 0) {
            out.writeLong(range.limit());
        }
        if (filters) {
            out.writeLong(filter.minMod()).writeLong(filter.maxMod());
            out.writeLong(filter.minCreate()).writeLong(filter.maxCreate());
        }
        if (sorts) {
            out.writeByte(SORT_TARGETS.indexOf(order.target())).writeBoolean(order.descending());
        }
    }

    private static Encoder write(Encoder out, LeaseCommand command) {
        return switch (command) {
            case LeaseCommand.Grant grant ->
                out.writeByte(GRANT).writeLong(grant.id()).writeLong(grant.ttlSeconds());
            case LeaseCommand.Revoke revoke -> out.writeByte(REVOKE).writeLong(revoke.id());
            case LeaseCommand.Renew renew -> out.writeByte(RENEW).writeLongs(renew.ids());
            case LeaseCommand.Enable _ -> out.writeByte(ENABLE);
            case LeaseCommand.Expire _ -> out.writeByte(EXPIRE);
        };
    }

    private static void write(Encoder out, Transaction transaction) {
        out.writeByte(TRANSACTION).writeSize(transaction.conditions());
        for (Compare condition : transaction.conditions()) {
            out.writeByte(TARGETS.indexOf(condition.target())).writeByte(RELATIONS.indexOf(condition.relation()));
            out.writeRange(condition.keys());
            if (condition.target() == Compare.Target.VALUE) {
                out.writeSizedBytes(condition.value());
            } else {
                out.writeLong(condition.number());
            }
        }
        write(out, transaction.then());
        write(out, transaction.otherwise());
    }

    private static void write(Encoder out, List<KvOperation> operations) {
        out.writeSize(operations);
        for (KvOperation operation : operations) {
            write(out, operation);
        }
    }

    private static KvOperation readOperation(Decoder in, int kind, int depth) {
        return switch (kind) {
            case PUT -> readPut(in);
            case DELETE_RANGE -> {
                boolean previous = in.readBoolean();
                yield new DeleteRange(in.readRange(), previous);
            }
            case TRANSACTION -> readTransaction(in, depth);
            case RANGE -> readRange(in);
            default -> throw new IllegalArgumentException("no operation is of kind " + kind);
        };
    }

    private static Put readPut(Decoder in) {
        int flags = in.readByte();
        checkFlags(flags, PREVIOUS | KEEPS_VALUE | HAS_LEASE | KEEPS_LEASE);
        byte[] key = in.readSizedBytes();
        byte[] value = (flags & KEEPS_VALUE) != 0 ? null : in.readSizedBytes();
        long lease = (flags & HAS_LEASE) != 0 ? in.readLeaseId() : 0;
        return new Put(key, value, (flags & PREVIOUS) != 0, lease, (flags & KEEPS_LEASE) != 0);
    }

    private static Range readRange(Decoder in) {
        Range.Form form = in.readOneOf(FORMS);
        int flags = in.readByte();
        checkFlags(flags, HAS_REVISION | HAS_LIMIT | HAS_FILTER | HAS_ORDER);
        KeyRange keys = in.readRange();
        long revision = (flags & HAS_REVISION) != 0 ? in.readPositiveLong() : 0;
        long limit = (flags & HAS_LIMIT) != 0 ? in.readPositiveLong() : 0;
        Range.Filter filter = (flags & HAS_FILTER) != 0
                ? new Range.Filter(in.readLong(), in.readLong(), in.readLong(), in.readLong())
                : Range.Filter.NONE;
        Range.Order order = (flags & HAS_ORDER) != 0
                ? new Range.Order(in.readOneOf(SORT_TARGETS), in.readBoolean())
                : Range.Order.BY_KEY;
        boolean idle = (flags & HAS_FILTER) != 0 && filter.equals(Range.Filter.NONE)
                || (flags & HAS_ORDER) != 0 && order.isByKey();
        if (idle) {
            throw new IllegalArgumentException("a filter or an order that makes no difference");
        }
        return new Range(keys, revision, limit, form, filter, order);
    }

    private static Transaction readTransaction(Decoder in, int depth) {
        if (depth > KvLimits.LARGE_DEPTH_MAX) {
            throw new IllegalArgumentException("transactions more than " + KvLimits.LARGE_DEPTH_MAX + " deep");
        }
        int conditions = operationCount(in);
        List<Compare> compares = new ArrayList<>(Math.min(conditions, KvLimits.OPERATIONS_MAX));
        for (int i = 0; i < conditions; i++) {
            Compare.Target target = in.readOneOf(TARGETS);
            Compare.Relation relation = in.readOneOf(RELATIONS);
            KeyRange keys = in.readRange();
            boolean value = target == Compare.Target.VALUE;
            compares.add(
                    new Compare(keys, target, relation, value ? 0 : in.readLong(), value ? in.readSizedBytes() : null));
        }
        List<KvOperation> then = readOperations(in, depth);
        return new Transaction(compares, then, readOperations(in, depth));
    }

    private static List<KvOperation> readOperations(Decoder in, int depth) {
        int count = operationCount(in);
        List<KvOperation> operations = new ArrayList<>(Math.min(count, KvLimits.OPERATIONS_MAX));
        for (int i = 0; i < count; i++) {
            operations.add(readOperation(in, in.readByte(), depth + 1));
        }
        return operations;
    }

    private static int operationCount(Decoder in) {
        int count = in.readSize();
        if (count > KvLimits.LARGE_OPERATIONS_IN_ALL_MAX) {
            throw new IllegalArgumentException(count + " in one list, at most " + KvLimits.LARGE_OPERATIONS_IN_ALL_MAX);
        }
        return count;
    }

    private static void checkFlags(int flags, int known) {
        if ((flags & ~known) != 0) {
            throw new IllegalArgumentException("unknown flags: " + flags);
        }
    }
}
