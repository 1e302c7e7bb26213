package dev.seaworthy.service;

import dev.seaworthy.client.Certainty;
import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.kv.Identity;
import dev.seaworthy.kv.KvOperation;
import dev.seaworthy.kv.KvQuery;
import dev.seaworthy.kv.KvReply;
import dev.seaworthy.kv.StoreView;
import io.grpc.Context;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Answers queries from this member's state. The replica only says when the state has come far enough; reading it takes
 * none of its time. Small queries are answered by the thread that hears from the replica, all others by threads of
 * their own, and each only when there is {@link AnswerMemory} for its answer. Thread-safe.
 */
final class Queries {
    /** How many pairs a query may concern to be answered at once. */
    private static final int SHORT_PAIRS = 256;

    private final Requests requests;
    private final Supplier<StoreView> store;
    private final Executor threads;

    /**
     * @param store returns the latest state that the replica has reached
     * @param threads run long queries
     */
    Queries(Requests requests, Supplier<StoreView> store, Executor threads) {
        this.requests = requests;
        this.store = store;
        this.threads = threads;
    }

    /** Returns this member's state; unless {@code serializable}, one that includes everything acknowledged before. */
    CompletableFuture<StoreView> state(boolean serializable) {
        return requests.read(0, serializable, read -> read.succeed(store.get()));
    }

    /** The revision that this member has reached. Unlike a read, asking is never refused. */
    long revision() {
        return store.get().revision();
    }

    /** Returns this member's state as {@link #state} does, if a user may do everything. */
    CompletableFuture<StoreView> stateForRoot(Identity caller, boolean serializable) {
        return state(serializable).thenApply(state -> {
            Callers.require(state.auth(), caller, user -> false);
            return state;
        });
    }

    /**
     * An answer that has been read from the store, and is built when there is memory for it.
     *
     * @param bytes the memory that it will take
     */
    record Prepared<R>(long bytes, Supplier<R> build) {}

    /**
     * Answers a client's query.
     *
     * @param bytes the size of the client's request
     * @param serializable whether this member's possibly stale state is sufficient
     * @param form converts the reply to the client's answer; throws if the reply is a refusal
     */
    <R> CompletableFuture<R> answer(KvQuery query, long bytes, boolean serializable, Function<KvReply, R> form) {
        Identity caller = Callers.current();
        return read(query, bytes, serializable, state -> {
            KvReply reply = state.answer(caller, query);
            return new Prepared<>(reply.footprint(), () -> form.apply(reply));
        });
    }

    /**
     * Like {@link #answer}, with a reader that checks permissions and reads the query from a state. It may be called
     * several times, and throws to refuse the query.
     */
    <R> CompletableFuture<R> read(
            KvQuery query, long bytes, boolean serializable, Function<StoreView, Prepared<R>> reader) {
        AnswerMemory.Place room = UnreadAnswers.place();
        return requests.read(bytes, serializable, read -> {
            StoreView now = store.get();
            if (query instanceof KvOperation operation && now.isShort(operation, SHORT_PAIRS)) {
                Prepared<R> answer = reader.apply(now);
                if (answer.bytes() <= AnswerMemory.SMALL_BYTES && room.take(answer.bytes())) {
                    read.succeed(answer.build().get());
                    return;
                }
            }
            read.waitsForOthers();
            later(reader, read, room);
        });
    }

    private <R> void later(Function<StoreView, Prepared<R>> reader, Requests.Attempt<R> read, AnswerMemory.Place room) {
        try {
            threads.execute(() -> answerLong(reader, read, room));
        } catch (RejectedExecutionException stopping) {
            read.fail(Certainty.notExecuted(EtcdErrors.STOPPED));
        }
    }

    private <R> void answerLong(
            Function<StoreView, Prepared<R>> reader, Requests.Attempt<R> read, AnswerMemory.Place room) {
        if (read.isOver()) {
            // Otherwise the threads would be busy with answers that are too late, and all later ones would be, too.
            return;
        }
        try {
            Prepared<R> answer = reader.apply(store.get());
            if (room.take(answer.bytes())) {
                read.succeed(answer.build().get());
            } else {
                // Nothing is kept while the answer waits. Whatever state it is read from then also includes everything
                // that this one does.
                room.await(answer.bytes(), () -> later(reader, read, room));
            }
        } catch (RuntimeException e) {
            read.fail(e);
        }
    }

    /** Returns this member's state at once, without a read. */
    StoreView latest() {
        return store.get();
    }

    /** The threads for long queries. */
    Executor threads() {
        return threads;
    }

    /**
     * Returns about how much memory the answer to a mutation will take, which is 0 if it contains no pairs. Where many
     * pairs have to be looked at for that, another thread does it.
     */
    CompletableFuture<Long> answerBytes(KvOperation mutation) {
        StoreView now = store.get();
        if (now.isShort(mutation, SHORT_PAIRS)) {
            return CompletableFuture.completedFuture(answerBytes(now, mutation));
        }
        Context call = Context.current();
        return CompletableFuture.supplyAsync(
                () -> call.isCancelled() ? 0 : answerBytes(store.get(), mutation), threads);
    }

    /** The result comes as bytes, from which the answer is then built. */
    private static long answerBytes(StoreView state, KvOperation mutation) {
        return 2 * state.footprint(mutation);
    }

    /** Passes a large result on to the threads for long queries, where an answer can be built from it. */
    CompletableFuture<ProposalOutcome> aside(CompletableFuture<ProposalOutcome> result) {
        return result.thenCompose(outcome -> outcome instanceof ProposalOutcome.Committed committed
                        && committed.result().length > AnswerMemory.SMALL_BYTES
                ? CompletableFuture.supplyAsync(() -> outcome, threads)
                : result);
    }
}
