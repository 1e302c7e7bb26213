package dev.seaworthy.server.lock;

import dev.seaworthy.kv.Compare;
import dev.seaworthy.kv.DeleteRange;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.KvOperation;
import dev.seaworthy.kv.KvReply;
import dev.seaworthy.kv.Put;
import dev.seaworthy.kv.Range;
import dev.seaworthy.kv.Transaction;
import dev.seaworthy.server.api.LockRequest.QueueEntry;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The keys, transactions and queries of a queue. They are those that etcd's clients use, so both can share a queue. */
final class LockQueue {
    private LockQueue() {}

    /** All keys of a queue. */
    static KeyRange keys(byte[] name) {
        return KeyRange.prefix(append(name, "/"));
    }

    static byte[] key(byte[] name, long lease) {
        return append(name, "/" + Long.toHexString(lease));
    }

    private static byte[] append(byte[] name, String suffix) {
        byte[] end = suffix.getBytes(StandardCharsets.US_ASCII);
        return ByteBuffer.allocate(name.length + end.length).put(name).put(end).array();
    }

    /**
     * Creates the key, or reads it if this lease has one. Writes it in any case, so that it belongs to the latest call;
     * see {@link #abandon}.
     *
     * @param nonce a positive number that makes the command unique, and has no effect
     */
    static Transaction join(byte[] key, long lease, byte[] value, long nonce) {
        Compare unique = Compare.number(KeyRange.single(key), Compare.Target.VERSION, Compare.Relation.LESS, nonce);
        Put put = new Put(key, value, false, lease, false);
        Range existing = new Range(KeyRange.single(key), 0, 0, Range.Form.KEYS, Range.Filter.NONE, Range.Order.BY_KEY);
        return new Transaction(List.of(isCreatedAt(key, 0), unique), List.of(put), List.of(existing, put));
    }

    /** The entry that a {@link #join} has written. */
    static QueueEntry entryOf(byte[] name, long lease, KvReply.TransactionReply joined) {
        long createRevision = joined.succeeded()
                ? joined.revision()
                : ((KvReply.RangeReply) joined.replies().get(0)).pairs().get(0).createRevision();
        return new QueueEntry(name, key(name, lease), lease, createRevision);
    }

    /** Executes an operation if an entry is still there. */
    static Transaction ifPresent(QueueEntry entry, KvOperation operation) {
        return new Transaction(
                List.of(isCreatedAt(entry.key(), entry.createRevision())), List.of(operation), List.of());
    }

    /**
     * Deletes the entry of a call that has ended without success. Does nothing if the client has called again since,
     * maybe through another member: a connection can be lost long before this member notices. A call that found an
     * existing entry does not delete it either once it is the head of the queue: another call may have reported to the
     * client that it holds the lock.
     *
     * @param joinedRevision the revision in which the call has written the entry
     */
    static Transaction abandon(QueueEntry entry, long joinedRevision) {
        KvOperation removal = delete(entry);
        if (joinedRevision != entry.createRevision()) {
            Compare noneOlder = Compare.number(
                    keys(entry.name()),
                    Compare.Target.CREATE_REVISION,
                    Compare.Relation.GREATER,
                    entry.createRevision() - 1);
            removal = new Transaction(List.of(noneOlder), List.of(), List.of(removal));
        }
        Compare unchanged = Compare.number(
                KeyRange.single(entry.key()), Compare.Target.MOD_REVISION, Compare.Relation.EQUAL, joinedRevision);
        return new Transaction(List.of(unchanged), List.of(removal), List.of());
    }

    static DeleteRange delete(QueueEntry entry) {
        return new DeleteRange(KeyRange.single(entry.key()), false);
    }

    /** Reads the first pair. */
    static Range first(byte[] name) {
        Range.Order oldestFirst = new Range.Order(Range.Target.CREATE_REVISION, false);
        return new Range(keys(name), 0, 1, Range.Form.PAIRS, Range.Filter.NONE, oldestFirst);
    }

    /** Reads the key before an entry, if the entry is still there. */
    static Transaction predecessor(QueueEntry entry) {
        Range.Filter older = new Range.Filter(0, 0, 0, entry.createRevision() - 1);
        Range.Order newestFirst = new Range.Order(Range.Target.CREATE_REVISION, true);
        return ifPresent(entry, new Range(keys(entry.name()), 0, 1, Range.Form.KEYS, older, newestFirst));
    }

    /** A negative revision, which a client may send, becomes one that no key has. */
    private static Compare isCreatedAt(byte[] key, long revision) {
        return Compare.number(
                KeyRange.single(key),
                Compare.Target.CREATE_REVISION,
                Compare.Relation.EQUAL,
                revision < 0 ? Long.MAX_VALUE : revision);
    }
}
