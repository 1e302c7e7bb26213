package dev.seaworthy.service;

import com.google.protobuf.Message;
import dev.seaworthy.client.Certainty;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.engine.host.ReadOutcome;
import dev.seaworthy.kv.members.MemberCodec;
import dev.seaworthy.kv.members.MemberDirectory;
import dev.seaworthy.node.Backlog;
import dev.seaworthy.node.RaftNode;
import dev.seaworthy.service.ops.Leaderless;
import dev.seaworthy.service.ops.Meters;
import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Executes requests on this member or on the leader, within a time limit. A request waits while there is no leader. It
 * is tried again if it was certainly not executed, and never if it may have been. Thread-safe.
 */
final class Requests {
    /** How long before a client's deadline a member answers that there is no leader, so that the answer arrives. */
    static final long ANSWER_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private static final byte[] NOTHING = {};
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /** Refusals due to another membership change, which pass when that change is complete. */
    private static final Set<Reason> CHANGING = EnumSet.of(Reason.CHANGE_PENDING, Reason.CONFIGURATION_CHANGED);

    /** Reads that fail for any other reason have met a change of leader or role, and are retried. */
    private static final Set<Reason> FINAL_FOR_READS =
            EnumSet.of(Reason.OVERLOADED, Reason.PAYLOAD_TOO_LARGE, Reason.QUERY_FAILED, Reason.STOPPED, Reason.HALTED);

    private final RaftNode node;
    private final Forwarding forwarding;
    private final AppliedRevisions applied;
    private final Supplier<ScheduledExecutorService> timers;
    private final long timeoutNanos;

    /** With less time left, no attempt is begun: a certain refusal is better than an unknown outcome. */
    private final long attemptNanosMin;

    private final Meters meters;
    private final Backlog mutations;
    private final Backlog reads;

    /** @param timers returns the timer for requests started by the calling thread */
    Requests(
            RaftNode node,
            Forwarding forwarding,
            AppliedRevisions applied,
            Supplier<ScheduledExecutorService> timers,
            RequestLimits limits,
            Meters meters) {
        this.meters = meters;
        mutations = new Backlog(limits.waitingMax(), limits.waitingBytesMax());
        reads = new Backlog(limits.waitingMax(), limits.waitingBytesMax());
        this.node = node;
        this.forwarding = forwarding;
        this.applied = applied;
        this.timers = timers;
        timeoutNanos = limits.timeout().toNanos();
        attemptNanosMin = timeoutNanos / 10;
    }

    /**
     * Starts a read of this member's state. Calls {@code next} when that includes everything acknowledged before, or at
     * once if {@code serializable}; {@code next} has to answer.
     *
     * @param bytes the size of the request, which is kept until it is answered
     */
    <T> CompletableFuture<T> read(long bytes, boolean serializable, Consumer<Attempt<T>> next) {
        return read(NOTHING, bytes, serializable, (attempt, result) -> next.accept(attempt));
    }

    /** Reads the members' records. */
    CompletableFuture<MemberDirectory> readMembers(boolean serializable) {
        return read(
                MemberCodec.query(),
                0,
                serializable,
                (attempt, result) -> attempt.succeed(MemberCodec.decodeDirectory(result)));
    }

    /** Queries the replica's state machine. */
    CompletableFuture<byte[]> query(byte[] query, boolean serializable) {
        return read(query, query.length, serializable, Attempt::succeed);
    }

    private <T> CompletableFuture<T> read(
            byte[] query, long bytes, boolean serializable, BiConsumer<Attempt<T>, byte[]> next) {
        if (!reads.enter(bytes)) {
            return CompletableFuture.failedFuture(Certainty.notExecuted(EtcdErrors.TOO_MANY));
        }
        Attempt<T> attempt = new Attempt<>(reads, bytes, EtcdErrors.TIMED_OUT);
        tryRead(query, serializable, next, attempt);
        return attempt.answer;
    }

    private <T> void tryRead(
            byte[] query, boolean serializable, BiConsumer<Attempt<T>, byte[]> next, Attempt<T> attempt) {
        attempt.follow(() -> serializable ? node.readLocal(query) : node.read(query), it -> {
            if (it instanceof ReadOutcome.Answered answered) {
                next.accept(attempt, answered.result());
            } else if (it instanceof ReadOutcome.Failed failed && !FINAL_FOR_READS.contains(failed.reason())) {
                attempt.again(() -> tryRead(query, serializable, next, attempt));
            } else if (it instanceof ReadOutcome.Failed failed) {
                attempt.fail(EtcdErrors.of(failed.reason()).asRuntimeException());
            }
        });
    }

    /**
     * Executes a mutation here or on the leader, when there is room for its answer. Refused immediately if too many are
     * waiting.
     */
    <Q extends Message, R extends Message> CompletableFuture<R> carryOut(Mutation<Q, R> mutation) {
        long bytes = mutation.request().getSerializedSize();
        if (!mutations.enter(bytes)) {
            return CompletableFuture.failedFuture(Certainty.notExecuted(EtcdErrors.TOO_MANY));
        }
        AnswerMemory.Place room = UnreadAnswers.place();
        Attempt<R> attempt = new Attempt<>(mutations, bytes, EtcdErrors.TOO_MANY);
        Runnable begin = () -> attempt.begin(() -> tryMutation(mutation, attempt));
        attempt.follow(mutation.answerBytes(), answerBytes -> {
            if (answerBytes <= AnswerMemory.SMALL_BYTES) {
                begin.run();
            } else {
                room.await(answerBytes, () -> {
                    if (attempt.leftNanos() > attemptNanosMin) {
                        begin.run();
                    }
                });
            }
        });
        return attempt.answer;
    }

    /** The time limit of a request. */
    long timeoutNanos() {
        return timeoutNanos;
    }

    /** The mutations that are waiting for their outcome. */
    Backlog mutations() {
        return mutations;
    }

    /** Called when the node has stopped: waits briefly until the remaining requests have been answered. */
    void awaitAnswers() {
        try {
            mutations.awaitAnswers(2 * PAUSE_NANOS);
            reads.awaitAnswers(2 * PAUSE_NANOS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Proposes a command on this member. */
    CompletableFuture<ProposalOutcome> propose(byte[] command) {
        long begun = System.nanoTime();
        return node.propose(command).thenApply(outcome -> {
            meters.proposed(outcome, System.nanoTime() - begun);
            return outcome;
        });
    }

    private <Q extends Message, R extends Message> void tryMutation(Mutation<Q, R> mutation, Attempt<R> attempt) {
        attempt.follow(mutation.attempt(), outcome -> {
            if (outcome instanceof ProposalOutcome.Committed committed) {
                attempt.succeed(mutation.answer().apply(committed.result()));
            } else if (outcome instanceof ProposalOutcome.Refused refused) {
                refused(mutation, attempt, refused);
            } else {
                attempt.fail(EtcdErrors.OUTCOME_UNKNOWN.asRuntimeException());
            }
        });
    }

    private <Q extends Message, R extends Message> void refused(
            Mutation<Q, R> mutation, Attempt<R> attempt, ProposalOutcome.Refused refused) {
        if (CHANGING.contains(refused.reason())) {
            attempt.again(() -> tryMutation(mutation, attempt));
        } else if (!Leaderless.is(refused.reason())) {
            attempt.fail(Certainty.notExecuted(EtcdErrors.of(refused.reason())));
        } else if (mutation.forwarded()) {
            // The member that forwarded the request looks for the leader again, so requests never circulate.
            attempt.fail(Certainty.notExecuted(EtcdErrors.NOT_LEADER));
        } else if (refused.leaderId() != node.self().nodeId() && forwarding.knows(refused.leaderId())) {
            forward(refused.leaderId(), mutation, attempt);
        } else {
            attempt.again(() -> tryMutation(mutation, attempt));
        }
    }

    private <Q extends Message, R extends Message> void forward(
            long leaderId, Mutation<Q, R> mutation, Attempt<R> attempt) {
        CompletableFuture<R> unused = forwarding
                .send(leaderId, mutation.method(), mutation.request(), attempt.call, attempt.leftNanos())
                .whenComplete((response, failure) -> {
                    if (failure == null) {
                        passOn(mutation, attempt, Headers.answeredBy(node.self().nodeId(), response));
                    } else if (isWorthAnotherAttempt(failure)) {
                        attempt.again(() -> tryMutation(mutation, attempt));
                    } else {
                        attempt.fail(failure);
                    }
                });
    }

    /** Gives the client the leader's answer when this member has applied the mutation, too. */
    private <R extends Message> void passOn(Mutation<?, R> mutation, Attempt<R> attempt, R answer) {
        if (!mutation.changesStateWithoutRevision()) {
            applied.whenReached(mutation.seenAt(answer), attempt.answer, () -> attempt.succeed(answer));
            return;
        }
        CompletableFuture<byte[]> unused = query(NOTHING, false).whenComplete((nothing, failure) -> {
            if (failure == null) {
                attempt.succeed(answer);
            } else {
                // The failure of the read may say "not executed", which is not true of the mutation.
                attempt.fail(EtcdErrors.OUTCOME_UNKNOWN.asRuntimeException());
            }
        });
    }

    /**
     * Whether the request was certainly not executed, for a transient reason: the member was unreachable or no longer
     * leads.
     */
    private static boolean isWorthAnotherAttempt(Throwable failure) {
        if (!(failure instanceof StatusRuntimeException refusal)
                || refusal.getTrailers() == null
                || !refusal.getTrailers().containsKey(Certainty.NOT_EXECUTED)) {
            return false;
        }
        Status status = refusal.getStatus();
        boolean aboutOtherMembers = EtcdErrors.says(status, EtcdErrors.UNHEALTHY) || EtcdErrors.isMemberUnheard(status);
        return status.getCode() == Status.Code.UNAVAILABLE && !aboutOtherMembers
                || status.getCode() == Status.Code.DEADLINE_EXCEEDED
                || EtcdErrors.says(status, EtcdErrors.NOT_LEADER);
    }

    /** A client's request, which may be tried several times but is answered once, and in time. */
    final class Attempt<T> {
        private final CompletableFuture<T> answer = new CompletableFuture<>();
        private final long deadline = System.nanoTime() + timeoutNanos;
        /** Shows whether the client has cancelled the call, and how long it waits. */
        private final Context call = Context.current();

        private final AtomicBoolean ended = new AtomicBoolean();
        private final Backlog place;
        private final long bytes;
        /** The failure if the time is over now; null once it is. */
        private final AtomicReference<Status> timedOut;

        /**
         * @param place where the request is counted until it is answered
         * @param bytes the size with which it is counted
         * @param timedOut the failure if the time is over before the outcome is known
         */
        private Attempt(Backlog place, long bytes, Status timedOut) {
            this.place = place;
            this.bytes = bytes;
            this.timedOut = new AtomicReference<>(timedOut);
            try {
                ScheduledFuture<?> end = timers.get().schedule(this::timeOut, timeoutNanos, TimeUnit.NANOSECONDS);
                CompletableFuture<T> unused = answer.whenComplete((value, failure) -> end.cancel(false));
            } catch (RejectedExecutionException stopping) {
                fail(Certainty.notExecuted(EtcdErrors.STOPPED));
            }
        }

        long leftNanos() {
            return Math.max(1, deadline - System.nanoTime());
        }

        /** Whether another attempt would end too late, for this member or for the client to hear of it. */
        private boolean isLate() {
            Deadline ofClient = call.getDeadline();
            return leftNanos() <= PAUSE_NANOS + attemptNanosMin
                    || ofClient != null && ofClient.timeRemaining(TimeUnit.NANOSECONDS) <= PAUSE_NANOS + ANSWER_NANOS;
        }

        private void timeOut() {
            Status failure = timedOut.getAndSet(null);
            fail(failure.equals(EtcdErrors.TOO_MANY) ? Certainty.notExecuted(failure) : failure.asRuntimeException());
        }

        /**
         * Notes that a read waits until others have been served. If its time is over before that, it is refused as one
         * too many.
         */
        void waitsForOthers() {
            timedOut.compareAndSet(EtcdErrors.TIMED_OUT, EtcdErrors.TOO_MANY);
        }

        /**
         * Executes a mutation that has waited until others were served. From now on its outcome is unknown if the time
         * is over. If it was over before, the mutation has been refused and is not executed.
         */
        private void begin(Runnable execution) {
            if (!isOver() && timedOut.compareAndSet(EtcdErrors.TOO_MANY, EtcdErrors.OUTCOME_UNKNOWN)) {
                execution.run();
            }
        }

        /**
         * Whether nobody waits for the outcome any more. Ends the request if its client has gone, so it must not be
         * called while a mutation is being executed.
         */
        boolean isOver() {
            if (call.isCancelled()) {
                fail(Certainty.notExecuted(Status.CANCELLED));
            }
            return answer.isDone();
        }

        void succeed(T value) {
            end(() -> answer.complete(value));
        }

        void fail(Throwable failure) {
            end(() -> answer.completeExceptionally(failure));
        }

        private void end(Runnable tell) {
            if (ended.compareAndSet(false, true)) {
                // The client may send its next request as soon as it has the answer.
                place.leave(bytes);
                tell.run();
                place.answered();
            }
        }

        /** Starts a step and passes its outcome to the next one. A failure of either becomes the answer. */
        <O> void follow(Supplier<CompletableFuture<O>> step, Consumer<O> next) {
            CompletableFuture<O> outcome;
            try {
                outcome = step.get();
            } catch (RuntimeException e) {
                fail(e);
                return;
            }
            CompletableFuture<O> unused = outcome.whenComplete((value, failure) -> {
                try {
                    if (failure != null) {
                        fail(failure);
                    } else {
                        next.accept(value);
                    }
                } catch (RuntimeException e) {
                    fail(e);
                }
            });
        }

        /** Tries again after a pause, if there is enough time. Only for requests that were certainly not executed. */
        void again(Runnable next) {
            if (answer.isDone()) {
                return;
            }
            if (isLate()) {
                fail(Certainty.notExecuted(EtcdErrors.NO_LEADER));
                return;
            }
            try {
                ScheduledFuture<?> unused = timers.get()
                        .schedule(
                                () -> {
                                    if (!isOver()) {
                                        next.run();
                                    }
                                },
                                PAUSE_NANOS,
                                TimeUnit.NANOSECONDS);
            } catch (RejectedExecutionException stopping) {
                fail(Certainty.notExecuted(EtcdErrors.STOPPED));
            }
        }
    }
}
