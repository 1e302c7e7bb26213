package dev.seaworthy.sim.client;

import dev.seaworthy.checker.Keyword;
import dev.seaworthy.kv.Compact;
import dev.seaworthy.kv.Compare;
import dev.seaworthy.kv.DeleteRange;
import dev.seaworthy.kv.Identity;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.KvCommand;
import dev.seaworthy.kv.KvQuery;
import dev.seaworthy.kv.KvReply;
import dev.seaworthy.kv.Put;
import dev.seaworthy.kv.Range;
import dev.seaworthy.kv.Transaction;
import dev.seaworthy.kv.UserCommand;
import dev.seaworthy.kv.UserQuery;
import dev.seaworthy.kv.codec.KvCodec;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * One operation of one client of the key-value store.
 *
 * <p>Transactions write keys of their own, which no other kind of operation writes, so the history of every other key
 * consists of its gets, puts, deletes and cas operations.
 *
 * @param client the number of the client, from 1
 * @param number the number of the operation among the client's, from 0
 * @param kind what it does
 * @param key the key; for an operation on many keys, the one that it writes or starts at
 * @param value what a put, a cas or a transaction writes; else null
 * @param expected what a cas expects; null for "absent", and for all other kinds
 * @param revision the revision that a range reads, 0 for the current one; the one at which a compact compacts; the one
 *     with which a transaction compares; otherwise 0
 * @param by the user who sends it; null if there are no users
 */
record StoreOperation(
        int client,
        long number,
        StoreOperationKind kind,
        String key,
        String value,
        String expected,
        long revision,
        Identity by)
        implements ClientOperation {
    private static final KeyRange TRANSACTION_KEYS = KeyRange.prefix(bytes("t"));
    private static final Keyword ACTUAL = new Keyword("actual");
    private static final int OLD_PAIRS_MAX = 2;

    /** The same operation, sent by a user. */
    StoreOperation by(Identity user) {
        return user == null ? this : new StoreOperation(client, number, kind, key, value, expected, revision, user);
    }

    @Override
    public ClientRequest.Kind request() {
        return switch (kind) {
            case GET, RANGE -> ClientRequest.Kind.READ;
            case LOCAL_GET -> ClientRequest.Kind.LOCAL_READ;
            case PUT, DELETE, CAS, TRANSACTION, COMPACT -> ClientRequest.Kind.PROPOSAL;
        };
    }

    @Override
    public boolean isRecorded() {
        return kind != StoreOperationKind.LOCAL_GET;
    }

    @Override
    public boolean isAboutAll() {
        return kind == StoreOperationKind.RANGE
                || kind == StoreOperationKind.TRANSACTION
                || kind == StoreOperationKind.COMPACT;
    }

    @Override
    public byte[] encode() {
        if (isRead()) {
            return KvCodec.encodeQuery(query());
        }
        return KvCodec.encode(by == null ? command() : new UserCommand(by, command()));
    }

    @Override
    public String function() {
        return switch (kind) {
            case GET, LOCAL_GET -> "get";
            case PUT -> "put";
            case DELETE -> "delete";
            case CAS -> "cas";
            case RANGE, TRANSACTION, COMPACT -> throw new IllegalStateException(kind + " is not part of the history");
        };
    }

    @Override
    public Object input() {
        return switch (kind) {
            case GET, LOCAL_GET, DELETE, RANGE, TRANSACTION, COMPACT -> null;
            case PUT -> value;
            case CAS -> List.of(Keyword.absentIfNull(expected), value);
        };
    }

    @Override
    public Object output(Object answer) {
        KvReply reply = (KvReply) answer;
        Object held = Keyword.absentIfNull(KeyReplies.previousValue(this, reply));
        return switch (kind) {
            case PUT -> null;
            case CAS -> KeyReplies.succeeded(reply) ? Boolean.TRUE : List.of(ACTUAL, held);
            default -> held;
        };
    }

    /** The query of a read. */
    KvQuery query() {
        Range range = kind == StoreOperationKind.RANGE
                ? Range.at(KeyRange.from(bytes(key)), revision)
                : Range.of(KeyRange.single(bytes(key)));
        return by == null ? range : new UserQuery(by, range);
    }

    private KvCommand command() {
        return switch (kind) {
            case PUT -> new Put(bytes(key), bytes(value), false);
            case DELETE -> new DeleteRange(KeyRange.single(bytes(key)), true);
            case CAS -> KvCommand.compareAndSet(bytes(key), bytes(expected), bytes(value));
            case TRANSACTION -> transaction();
            case COMPACT -> new Compact(revision);
            case GET, LOCAL_GET, RANGE -> throw new IllegalStateException(kind + " is no command of the store");
        };
    }

    /**
     * If the key has not been changed since the revision, sets it and reads everything. Otherwise deletes the key, or
     * all transaction keys if all their versions are below 3, and reads the newest pairs.
     */
    private Transaction transaction() {
        KeyRange one = KeyRange.single(bytes(key));
        Range.Order newestFirst = new Range.Order(Range.Target.MOD_REVISION, true);
        Range newest = new Range(KeyRange.all(), 0, OLD_PAIRS_MAX, Range.Form.PAIRS, Range.Filter.NONE, newestFirst);
        Transaction clearing = new Transaction(
                List.of(Compare.number(TRANSACTION_KEYS, Compare.Target.VERSION, Compare.Relation.LESS, 3)),
                List.of(new DeleteRange(TRANSACTION_KEYS, true)),
                List.of(new DeleteRange(one, true)));
        return new Transaction(
                List.of(Compare.number(one, Compare.Target.MOD_REVISION, Compare.Relation.LESS, revision)),
                List.of(new Put(bytes(key), bytes(value), true), Range.of(KeyRange.all())),
                List.of(clearing, newest));
    }

    @Override
    public String describe() {
        return switch (kind) {
            case GET -> "get " + key;
            case LOCAL_GET -> "local get " + key;
            case PUT -> "put " + key + " " + value;
            case DELETE -> "delete " + key;
            case CAS -> "cas " + key + " " + (expected == null ? "absent" : expected) + " " + value;
            case RANGE -> "range from " + key + (revision == 0 ? "" : " at " + revision);
            case TRANSACTION -> "transaction " + key + " " + value + " if unchanged since " + revision;
            case COMPACT -> "compact at " + revision;
        };
    }

    @Override
    public String toString() {
        return name() + " " + describe();
    }

    private static byte[] bytes(String text) {
        return text == null ? null : text.getBytes(StandardCharsets.US_ASCII);
    }
}
