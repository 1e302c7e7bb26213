package dev.seaworthy.server.forward;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.leader.LeaderTask;
import dev.seaworthy.server.port.ServerProbe;
import dev.seaworthy.server.state.ServerContext;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** A follower's tasks for the leader of one term. */
final class LeaderLink {
    /** A former leader that still runs reports its outcomes at about the time at which followers apply them. */
    private static final int LATE_POLLS_MAX = 3;

    /** A lost task up to this size is repeated until it is answered. A larger one could saturate a slow link. */
    private static final int REPEATED_BYTES_MAX = 1 << 10;

    private final ServerContext server;
    private final FrameSender sender;
    private final Member leader;
    private final long term;

    /** The tasks that wait for capacity in the window, by number. */
    private final TreeMap<Long, ForwardedTask> queued = new TreeMap<>();

    /** By number, the tasks that were sent and have no outcome. */
    private final TreeMap<Long, ForwardedTask> sent = new TreeMap<>();

    /** By checksum, those of them that no applied command has matched yet. */
    private final Map<Long, List<ForwardedTask>> unmatched = new LinkedHashMap<>();

    private final List<ForwardMessage> outbox = new ArrayList<>();
    private long nextNumber = 1;
    private long sentBytes;
    private boolean polling;

    /** Whether this member has applied everything that the term has committed. */
    private boolean termApplied;

    LeaderLink(ServerContext server, FrameSender sender, Member leader, long term) {
        this.server = server;
        this.sender = sender;
        this.leader = leader;
        this.term = term;
    }

    int count() {
        return queued.size() + sent.size();
    }

    ForwardedTask add(LeaderTask task, Consumer<Outcome<byte[]>> listener) {
        ForwardedTask forwarded = new ForwardedTask(this, new ForwardMessage.Submit(nextNumber++, task), listener);
        queued.put(forwarded.number(), forwarded);
        return forwarded;
    }

    boolean isSent(ForwardedTask task) {
        return !queued.containsKey(task.number());
    }

    void remove(ForwardedTask task) {
        queued.remove(task.number());
        if (sent.remove(task.number()) != null) {
            sentBytes -= task.submit.bytes();
            unmatched.computeIfPresent(task.checksum, (checksum, same) -> {
                same.remove(task);
                return same.isEmpty() ? null : same;
            });
        }
    }

    private void complete(ForwardedTask task, Outcome<byte[]> outcome) {
        remove(task);
        task.listener.accept(outcome);
    }

    void flush() {
        while (!queued.isEmpty() && sentBytes < server.limits().forwarding().windowBytes()) {
            ForwardedTask task = queued.pollFirstEntry().getValue();
            sent.put(task.number(), task);
            sentBytes += task.submit.bytes();
            unmatched
                    .computeIfAbsent(task.checksum, first -> new ArrayList<>(1))
                    .add(task);
            outbox.add(task.submit);
        }
        if (!sent.isEmpty()) {
            sender.send(leader, term, server.options().seed(), sent.firstKey(), outbox);
            if (!polling) {
                polling = true;
                server.timers().scheduleAfter(server.limits().forwarding().resendNanos(), this::poll);
            }
        }
        outbox.clear();
    }

    private void poll() {
        polling = false;
        for (ForwardedTask task : List.copyOf(sent.values())) {
            if (task.active) {
                task.active = false;
            } else if (termApplied && ++task.latePolls > LATE_POLLS_MAX) {
                server.observer().onProbe(ServerProbe.FORMER_LEADER_SILENT);
                complete(task, new Outcome.Unknown<>(Cause.OUTCOME_UNKNOWN));
            } else if (isRepeated(task)) {
                outbox.add(task.submit);
            } else {
                outbox.add(new ForwardMessage.Poll(task.number(), task.receivedBytes));
            }
        }
    }

    /** On a lossy link, one message gets through much sooner than a poll, its reply and the task in a row. */
    private static boolean isRepeated(ForwardedTask task) {
        return task.wasLost && task.result == null && task.submit.bytes() <= REPEATED_BYTES_MAX;
    }

    void onReply(ForwardMessage reply) {
        ForwardedTask task = sent.get(reply.number());
        if (task == null) {
            return;
        }
        if (reply instanceof ForwardMessage.Chunk chunk) {
            onChunk(task, chunk);
        } else if (reply instanceof ForwardMessage.Failure failure) {
            // Even if the leader cannot determine the outcome, this member's log may still show that there was no
            // effect.
            if (failure.outcome() instanceof Outcome.Rejected || task.mayBeInLog) {
                complete(task, failure.outcome());
            }
        } else {
            task.wasLost = true;
            task.active = !isRepeated(task);
            outbox.add(task.submit);
        }
    }

    private void onChunk(ForwardedTask task, ForwardMessage.Chunk chunk) {
        if (chunk.offset() != task.receivedBytes || task.result != null && task.result.length != chunk.resultBytes()) {
            return;
        }
        if (task.result == null) {
            task.result = new byte[chunk.resultBytes()];
        }
        System.arraycopy(chunk.content(), 0, task.result, chunk.offset(), chunk.content().length);
        task.receivedBytes += chunk.content().length;
        task.active = true;
        if (task.receivedBytes == task.result.length) {
            complete(task, new Outcome.Done<>(task.result, chunk.revision(), chunk.index()));
        } else {
            outbox.add(new ForwardMessage.Poll(task.number(), task.receivedBytes));
        }
    }

    void onApplied(byte[] command) {
        List<ForwardedTask> same = unmatched.isEmpty() ? null : unmatched.remove(ForwardedTask.checksum(command));
        if (same != null) {
            same.forEach(task -> task.mayBeInLog = true);
        }
    }

    void onRestored() {
        sent.values().forEach(task -> task.mayBeInLog = true);
    }

    /**
     * Called after every run in a later term.
     *
     * @param appliedTerm the term of the last entry that this member has applied
     */
    void onLaterTerm(long appliedTerm) {
        List<ForwardedTask> notExecuted = new ArrayList<>(queued.values());
        if (appliedTerm > term && !termApplied) {
            termApplied = true;
            sent.values().stream().filter(task -> !task.mayBeInLog).forEach(notExecuted::add);
        }
        notExecuted.forEach(task -> complete(task, new Outcome.Rejected<>(Cause.NO_LEADER)));
    }
}
