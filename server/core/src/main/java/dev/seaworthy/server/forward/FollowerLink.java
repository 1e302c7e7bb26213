package dev.seaworthy.server.forward;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.leader.LeaderTask;
import dev.seaworthy.server.leader.TaskExecutor;
import dev.seaworthy.server.port.ServerProbe;
import dev.seaworthy.server.state.ServerContext;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** What the leader of one term remembers of the tasks of one follower's process. */
final class FollowerLink {
    /** A follower waits for one timeout at most; twice that allows for its clock. */
    private static final int RETAINED_TIMEOUTS = 2;

    /** A follower's process, in a term. */
    record Id(Member follower, long boot, long term) {}

    /** A task that has arrived. */
    private static final class Execution {
        private final long expiresNanos;

        /** Null while the task is being executed. */
        private Outcome<byte[]> outcome;

        Execution(long expiresNanos) {
            this.expiresNanos = expiresNanos;
        }
    }

    private final ServerContext server;
    private final Id id;
    private final TaskExecutor executor;
    private final Consumer<FollowerLink> hasReplies;
    private final TreeMap<Long, Execution> executions = new TreeMap<>();
    private final List<ForwardMessage> outbox = new ArrayList<>();

    /** Lower numbers are no longer wanted, and may have been executed. */
    private long floor;

    private boolean expiring;

    /** @param hasReplies called with this link when it needs a {@link #flush} */
    FollowerLink(ServerContext server, Id id, TaskExecutor executor, Consumer<FollowerLink> hasReplies) {
        this.server = server;
        this.id = id;
        this.executor = executor;
        this.hasReplies = hasReplies;
    }

    int count() {
        return executions.size();
    }

    void onRequests(ForwardMessage.Batch batch) {
        raiseFloor(batch.floor());
        for (ForwardMessage request : batch.messages()) {
            if (request.number() >= floor) {
                onRequest(request);
            }
        }
        scheduleExpiry();
    }

    private void onRequest(ForwardMessage request) {
        long number = request.number();
        Execution known = executions.get(number);
        if (known != null) {
            if (known.outcome != null) {
                reply(number, known.outcome, request instanceof ForwardMessage.Poll poll ? poll.offset() : 0);
            }
        } else if (!server.leads(id.term())) {
            server.observer().onProbe(ServerProbe.FORWARDED_TO_FORMER_LEADER);
            reply(number, new Outcome.Rejected<>(Cause.NO_LEADER), 0);
        } else if (request instanceof ForwardMessage.Submit submit) {
            execute(number, submit.task());
        } else {
            server.observer().onProbe(ServerProbe.FORWARDED_WRITE_LOST);
            send(new ForwardMessage.Missing(number));
        }
    }

    private void execute(long number, LeaderTask task) {
        Execution execution = new Execution(server.scopes().monotonicTimeoutClockNanos()
                + RETAINED_TIMEOUTS * server.limits().calls().timeoutNanos());
        executions.put(number, execution);
        long timeoutNanos = execution.expiresNanos - server.limits().calls().timeoutNanos();
        BooleanSupplier abandoned = () -> number < floor || server.scopes().monotonicTimeoutClockNanos() > timeoutNanos;
        executor.execute(task, id.term(), abandoned, outcome -> {
            execution.outcome = outcome;
            reply(number, outcome, 0);
        });
    }

    private void reply(long number, Outcome<byte[]> outcome, int wantedOffset) {
        if (outcome instanceof Outcome.Done<byte[]> done) {
            byte[] result = done.value();
            int offset = Math.min(wantedOffset, result.length);
            int size = Math.min(
                    result.length - offset, server.limits().forwarding().chunkBytes());
            byte[] content = Arrays.copyOfRange(result, offset, offset + size);
            send(new ForwardMessage.Chunk(number, done.revision(), done.index(), result.length, offset, content));
        } else {
            send(new ForwardMessage.Failure(number, outcome));
        }
    }

    private void send(ForwardMessage reply) {
        outbox.add(reply);
        hasReplies.accept(this);
    }

    void flush(FrameSender sender) {
        sender.send(id.follower(), id.term(), id.boot(), 0, outbox);
        outbox.clear();
    }

    private void raiseFloor(long number) {
        floor = Math.max(floor, number);
        executions.headMap(floor).clear();
    }

    /** A follower that has nothing more to forward does not raise its floor. */
    private void scheduleExpiry() {
        if (!expiring && !executions.isEmpty()) {
            expiring = true;
            server.timers()
                    .scheduleAfter(
                            executions.firstEntry().getValue().expiresNanos
                                    - server.scopes().monotonicTimeoutClockNanos(),
                            this::expire);
        }
    }

    private void expire() {
        expiring = false;
        while (!executions.isEmpty()
                && executions.firstEntry().getValue().expiresNanos
                        <= server.scopes().monotonicTimeoutClockNanos()) {
            // The floor, and not mere removal: a late duplicate must not be executed again.
            raiseFloor(executions.firstKey() + 1);
        }
        scheduleExpiry();
    }
}
