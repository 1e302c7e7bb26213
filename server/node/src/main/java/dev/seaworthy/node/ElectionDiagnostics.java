package dev.seaworthy.node;

import dev.seaworthy.engine.core.Effect;
import dev.seaworthy.engine.core.Message;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.core.RoleName;
import dev.seaworthy.node.transport.Complaints;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Follows this node's campaigns, and describes those that fail or that a slow disk delays. Not thread-safe. */
final class ElectionDiagnostics {
    private static final long SLOW_SYNC_MILLIS = 100;

    private enum Reply {
        GRANTED,
        REFUSED,
        NONE
    }

    private final LongSupplier nanos;
    private final Consumer<String> log;

    /** A node that is cut off repeats its pre-vote every election timeout. */
    private final Complaints preVoteFailures;

    /** By node id; empty until the requests have left. */
    private final Map<Long, Reply> replies = new TreeMap<>();

    private RoleName role = RoleName.FOLLOWER;
    private long term;
    private long startedNanos;
    private long syncMillis;

    /** @param nanos the monotonic time */
    ElectionDiagnostics(LongSupplier nanos, Consumer<String> log) {
        this.nanos = nanos;
        this.log = log;
        preVoteFailures = new Complaints(nanos, log);
    }

    void onRoleChange(Effect.ChangeRole change) {
        boolean failed = change.reason() == Reason.ELECTION_TIMEOUT || change.reason() == Reason.ELECTION_LOST;
        String election = "the election for term " + term;
        if (role == RoleName.CANDIDATE && failed) {
            log.accept(election + " failed after " + elapsedMillis() + " ms: "
                    + describeCauses(
                            "voted for another candidate, has a newer log, or is recovering", "has a slow disk"));
        } else if (role == RoleName.PRE_CANDIDATE && failed) {
            String causes = describeCauses("has a newer log, or is recovering", "still hears a leader");
            preVoteFailures.say("pre-vote", "no quorum supports an election: " + causes);
        } else if (change.role() == RoleName.LEADER && syncMillis >= SLOW_SYNC_MILLIS) {
            log.accept(election + " took " + elapsedMillis() + " ms: " + ownSync());
        }
        role = change.role();
        term = change.term();
        startedNanos = nanos.getAsLong();
        syncMillis = 0;
        replies.clear();
    }

    void onSent(Message message) {
        boolean asks = role == RoleName.CANDIDATE
                ? message instanceof Message.RequestVote
                : message instanceof Message.PreVote;
        if (asks && message.term() == term) {
            // Requests leave only when the term and the vote are durable.
            syncMillis = elapsedMillis();
            replies.putIfAbsent(message.to().nodeId(), Reply.NONE);
        }
    }

    void onReceived(Message message) {
        if (role == RoleName.CANDIDATE && message instanceof Message.RequestVoteReply reply) {
            onReply(reply, reply.granted());
        } else if (role == RoleName.PRE_CANDIDATE && message instanceof Message.PreVoteReply reply) {
            onReply(reply, reply.granted());
        }
    }

    private void onReply(Message reply, boolean granted) {
        if (reply.term() == term) {
            replies.replace(reply.from().nodeId(), granted ? Reply.GRANTED : Reply.REFUSED);
        }
    }

    private String describeCauses(String whyRefused, String whySilent) {
        if (replies.isEmpty()) {
            return "its disk has not synced its own vote";
        }
        StringJoiner causes = new StringJoiner("; ");
        if (syncMillis >= SLOW_SYNC_MILLIS) {
            causes.add(ownSync());
        }
        replies.forEach((node, reply) -> causes.add("node " + node
                + switch (reply) {
                    case GRANTED -> " agreed";
                    case REFUSED -> " refused (it " + whyRefused + ")";
                    case NONE -> " did not reply in time (it is down, unreachable, or " + whySilent + ")";
                }));
        return causes.toString();
    }

    private String ownSync() {
        return "its disk took " + syncMillis + " ms to sync its own vote";
    }

    private long elapsedMillis() {
        return TimeUnit.NANOSECONDS.toMillis(nanos.getAsLong() - startedNanos);
    }
}
