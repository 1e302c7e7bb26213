package dev.seaworthy.server.write;

import dev.seaworthy.engine.host.ReadOutcome;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.call.RetryPolicy;
import dev.seaworthy.server.call.Scope;
import dev.seaworthy.server.forward.ForwardedTask;
import dev.seaworthy.server.leader.LeaderTask;
import dev.seaworthy.server.port.ServerProbe;
import dev.seaworthy.server.read.ReplicaRead;
import dev.seaworthy.server.state.ServerContext;
import java.util.function.Consumer;

/**
 * One write, through all its attempts. It is tried again if it was certainly not executed, and never if it may have
 * been.
 *
 * <pre>
 *             ┌───── no leader: after a pause ─────┐
 *             ▼                                    │
 *   start ─► WAITING ──► EXECUTING here or on the leader ──► APPLYING, unless here ──► ENDED
 * </pre>
 */
final class WriteOperation<R> {
    private enum Phase {
        /** Nothing is under way, so the write is certainly not executed. */
        WAITING,
        EXECUTING,
        /** The write was executed, and this member has yet to apply it. */
        APPLYING,
        ENDED
    }

    private final ServerContext server;
    private final Writer writer;
    private final Scope scope;
    private final Write<R> write;
    private final Consumer<Outcome<R>> listener;
    private Phase phase = Phase.WAITING;

    /** The current attempt if it is forwarded; otherwise null. */
    private ForwardedTask forwarded;

    /** The entry that this member has to apply; 0 if it waits for none. */
    private long awaitedIndex;

    WriteOperation(ServerContext server, Writer writer, Scope scope, Write<R> write, Consumer<Outcome<R>> listener) {
        this.server = server;
        this.writer = writer;
        this.scope = scope;
        this.write = write;
        this.listener = listener;
    }

    void start() {
        scope.onAbort(this::onAbort);
        attempt();
    }

    private void attempt() {
        if (phase != Phase.WAITING) {
            return;
        }
        long leaderId = server.raft().leaderId();
        if (server.isLeader()) {
            phase = Phase.EXECUTING;
            writer.routes()
                    .local()
                    .execute(
                            write.task(),
                            server.raft().term(),
                            () -> scope.aborted() != null,
                            it -> onResult(it, leaderId));
        } else if (!server.hasLeader()) {
            onFailure(new Outcome.Rejected<>(Cause.NO_LEADER));
        } else if (write.task() instanceof LeaderTask.MemberChange) {
            // If the leader is dead, the log will not show that a member change was not executed. So find out first.
            server.replica().read(ReplicaRead.BARRIER, this::onLeaderConfirmed);
        } else {
            forward();
        }
    }

    private void onLeaderConfirmed(ReadOutcome outcome) {
        if (phase != Phase.WAITING) {
            return;
        }
        if (outcome instanceof ReadOutcome.Answered && server.hasLeader()) {
            forward();
        } else {
            onFailure(new Outcome.Rejected<>(Cause.NO_LEADER));
        }
    }

    private void forward() {
        long leaderId = server.raft().leaderId();
        phase = Phase.EXECUTING;
        forwarded = writer.routes().forwarding().forward(write.task(), it -> onResult(it, leaderId));
    }

    private void onResult(Outcome<byte[]> outcome, long leaderId) {
        forwarded = null;
        if (phase == Phase.ENDED) {
            return;
        }
        if (!(outcome instanceof Outcome.Done<byte[]> result)) {
            onFailure(outcome.asFailure());
        } else if (write.readsOwn()
                && result.index() > server.replica().appliedIndex()
                && leaderId != server.nodeId()) {
            phase = Phase.APPLYING;
            awaitedIndex = result.index();
            writer.awaitApplied(awaitedIndex, () -> complete(decode(result, leaderId)));
        } else {
            complete(decode(result, leaderId));
        }
    }

    /** Another member's bytes must not halt this one. */
    private Outcome<R> decode(Outcome.Done<byte[]> result, long leaderId) {
        try {
            return write.decode().decode(result, leaderId);
        } catch (IllegalArgumentException | ClassCastException malformed) {
            server.observer().onBug(malformed);
            return new Outcome.Unknown<>(Cause.INTERNAL_ERROR);
        }
    }

    private void onFailure(Outcome<R> failure) {
        phase = Phase.WAITING;
        if (!RetryPolicy.retriesAny(failure)) {
            complete(failure);
        } else if (scope.aborted() != null) {
            server.observer().onProbe(ServerProbe.ABORTED_WRITE_REJECTED);
            complete(new Outcome.Rejected<>(scope.aborted()));
        } else if (!server.retryLater(scope, this::attempt)) {
            complete(new Outcome.Rejected<>(Cause.NO_LEADER));
        }
    }

    private void onAbort(Cause cause) {
        if (phase == Phase.WAITING) {
            complete(new Outcome.Rejected<>(cause == Cause.TIMED_OUT ? Cause.NO_LEADER : cause));
        } else if (forwarded != null && !forwarded.isSent()) {
            server.observer().onProbe(ServerProbe.WRITE_ABORTED_BEFORE_FORWARDING);
            complete(new Outcome.Rejected<>(cause == Cause.TIMED_OUT ? Cause.TOO_MANY_REQUESTS : cause));
        } else if (cause != Cause.CANCELLED) {
            // A cancelled write stays counted until its outcome, because it occupies memory until then.
            complete(new Outcome.Unknown<>(Cause.OUTCOME_UNKNOWN));
        }
    }

    private void complete(Outcome<R> outcome) {
        if (phase == Phase.ENDED) {
            return;
        }
        phase = Phase.ENDED;
        if (forwarded != null) {
            forwarded.abandon();
        }
        if (awaitedIndex != 0) {
            writer.stopAwaiting(awaitedIndex);
        }
        listener.accept(outcome);
    }
}
