package dev.seaworthy.server.api;

import dev.seaworthy.kv.DeleteRange;
import dev.seaworthy.kv.Identity;
import dev.seaworthy.kv.KvCommand;
import dev.seaworthy.kv.KvOperation;
import dev.seaworthy.kv.KvQuery;
import dev.seaworthy.kv.KvReply;
import dev.seaworthy.kv.Put;
import dev.seaworthy.kv.Transaction;
import dev.seaworthy.kv.mvcc.StoreView;

/** Requests about keys. A refusal by the store is a {@linkplain Outcome.Rejected rejection}. */
public sealed interface KvRequest<R> extends Request<R> {
    /** Executes a {@link Put}, a {@link DeleteRange} or a {@link Transaction}. */
    record Write(KvOperation operation) implements KvRequest<KvReply> {
        public Write {
            if (!(operation instanceof KvCommand)) {
                throw new IllegalArgumentException(operation + " is not a command");
            }
        }

        /** The operation as a command. */
        public KvCommand command() {
            return (KvCommand) operation;
        }
    }

    /** Compacts the history at a revision. As in etcd, 0 removes nothing, and succeeds before the first compaction. */
    record CompactAt(long revision) implements KvRequest<Void> {}

    /**
     * Reads from this member's state.
     *
     * @param serializable whether the state may be stale
     */
    record Read<R>(KvQuery query, boolean serializable, Reader<R> reader) implements KvRequest<R> {
        /** A read whose value is the store's reply. */
        public static Read<KvReply> of(KvQuery query, boolean serializable) {
            return new Read<>(query, serializable, (state, by) -> {
                KvReply reply = state.answer(by, query);
                return new Result<>(reply, reply.footprint(), reply);
            });
        }
    }

    /** Evaluates a query in the form that the adapter needs. May be called several times, on any thread. */
    @FunctionalInterface
    interface Reader<R> {
        /** @param by the user whose permissions apply; null if anonymous */
        Result<R> read(StoreView state, Identity by);
    }

    /**
     * An evaluated query.
     *
     * @param reply the store's reply; if it is a refusal, the call is rejected
     * @param bytes the memory that the response will take
     */
    record Result<R>(KvReply reply, long bytes, R value) {}
}
