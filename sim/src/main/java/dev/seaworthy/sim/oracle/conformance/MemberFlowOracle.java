package dev.seaworthy.sim.oracle.conformance;

import static dev.seaworthy.sim.event.Sentence.index;

import dev.seaworthy.engine.core.Effect;
import dev.seaworthy.engine.core.Limits;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.Message;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.oracle.ghost.MemberName;
import dev.seaworthy.sim.oracle.ghost.ProcessGhostState;
import java.util.ArrayDeque;

/**
 * Checks what a leader sends to one member, by the messages alone: nothing that the member has acknowledged, nothing a
 * second time without a refusal, no more than the limits allow, and no less.
 *
 * <p>A leader that looks for the place where the logs agree may repeat itself. It is known to have found that place,
 * and to <em>stream</em>, once a message with entries begins where the previous one ended.
 */
final class MemberFlowOracle {
    private static final long NONE = -1;

    private record Unanswered(long lastIndex, long bytes) {}

    private final ProcessGhostState process;
    private final Limits limits;
    final Member member;
    final long joinedNanos;
    private final ArrayDeque<Unanswered> unanswered = new ArrayDeque<>();
    private long unansweredBytes;
    private long incarnation = NONE;
    private long acknowledgedIndex;
    private long sentIndex = NONE;
    private boolean streams;
    private long lastReplyNanos = Long.MIN_VALUE;
    private long sentNanos;

    /** The last message without entries, and when one without new information was last sent. */
    private Message.AppendEntries lastEmpty;

    private long heartbeatNanos = Long.MIN_VALUE;

    /** How many probes and chunks were sent since the member was last heard from, and when the first of them. */
    private int repeats;

    private long repeatsSinceNanos;

    /** The entry that it may have to get through a snapshot, because its state differs; 0 if there is none. */
    long correctionIndex;

    MemberFlowOracle(ProcessGhostState process, Member member) {
        this.process = process;
        this.member = member;
        limits = process.limits;
        joinedNanos = process.nowNanos;
        sentNanos = process.nowNanos;
    }

    long lastReplyNanos() {
        return lastReplyNanos;
    }

    void received(Message message) {
        if (message instanceof Message.InstallSnapshotReply reply) {
            acceptReply(reply.incarnation());
        } else if (message instanceof Message.AppendEntriesReply reply && acceptReply(reply.incarnation())) {
            if (reply.success()) {
                acknowledgedIndex = Math.max(acknowledgedIndex, reply.index());
                while (!unanswered.isEmpty() && unanswered.peek().lastIndex() <= acknowledgedIndex) {
                    unansweredBytes -= unanswered.remove().bytes();
                }
            } else if (reply.index() > acknowledgedIndex) {
                resetPipeline();
            }
        }
    }

    /** The leader's host has been sending heartbeats until now, and has heard from the member's at this time. */
    void onHostContact(long nanos) {
        sentNanos = process.nowNanos;
        lastReplyNanos = Math.max(lastReplyNanos, nanos);
    }

    /** Returns whether the reply counts: it does not if the member has lost entries since. */
    private boolean acceptReply(long itsIncarnation) {
        if (itsIncarnation < incarnation) {
            return false;
        }
        if (itsIncarnation > incarnation) {
            incarnation = itsIncarnation;
            acknowledgedIndex = 0;
            resetPipeline();
        }
        lastReplyNanos = process.nowNanos;
        repeats = 0;
        return true;
    }

    void onSend(Effect.SendEntries send) {
        sentNanos = process.nowNanos;
        long prevIndex = send.header().prev().index();
        if (send.lastIndex() == prevIndex) {
            sendsEmpty(send.header());
            return;
        }
        if (prevIndex < acknowledgedIndex) {
            report("ACKNOWLEDGED_SENT", index(prevIndex + 1), ", which it has acknowledged");
        } else if (streams && prevIndex < sentIndex) {
            report("SENT_TWICE", index(prevIndex + 1), " again although it has refused nothing");
        }
        streams |= prevIndex == sentIndex;
        if (!streams) {
            resetPipeline();
            repeat();
        }
        sentIndex = send.lastIndex();
        checkLimits(prevIndex + 1, send.lastIndex());
    }

    private void checkLimits(long first, long last) {
        long bytes = 0;
        for (long at = first; at <= last; at++) {
            bytes += process.ghost
                    .tree()
                    .entry(process.ghost.logs().at(process.node, at))
                    .payload()
                    .length;
        }
        if (last - first >= limits.appendEntriesMax() || last > first && bytes > limits.appendBytesMax()) {
            report("MESSAGE_TOO_LARGE", last - first + 1, " entries with ", bytes, " bytes at once");
        } else if (!hasCapacity()) {
            report(
                    "WINDOW_EXCEEDED",
                    index(first),
                    " while ",
                    unanswered.size(),
                    " messages with ",
                    unansweredBytes,
                    " bytes are unanswered");
        }
        unanswered.add(new Unanswered(last, bytes));
        unansweredBytes += bytes;
    }

    private void sendsEmpty(Message.AppendEntries message) {
        if (lastEmpty != null
                && lastEmpty.leaderCommit() == message.leaderCommit()
                && lastEmpty.readSequence() == message.readSequence()) {
            if (process.nowNanos < heartbeatNanos + limits.heartbeatNanos()) {
                report("NEEDLESS_HEARTBEAT", "a heartbeat that is not due and says nothing new");
            }
            heartbeatNanos = process.nowNanos;
        }
        lastEmpty = message;
    }

    void onSend(Effect.SendChunk send) {
        long covered = send.header().snapshot().last().index();
        if (covered <= acknowledgedIndex || streams && sentIndex >= process.baseIndex() && !awaitsCorrection()) {
            report("NEEDLESS_SNAPSHOT", "the snapshot of ", index(covered), ", which it does not need");
        } else if (send.bytes() > limits.chunkBytesMax()) {
            report("CHUNK_TOO_LARGE", send.bytes(), " bytes of a snapshot at once");
        }
        resetPipeline();
        repeat();
    }

    /** One probe, one chunk when the log is compacted under it, and one of either for each heartbeat. */
    private void repeat() {
        if (repeats++ == 0) {
            repeatsSinceNanos = process.nowNanos;
        }
        if (repeats > 3 + (process.nowNanos - repeatsSinceNanos) / limits.heartbeatNanos()) {
            report("IMPATIENT", "one probe or chunk after the other without waiting for an answer");
        }
    }

    void onDeadline(long deadlineNanos) {
        long next = Math.max(sentIndex, acknowledgedIndex) + 1;
        if (deadlineNanos > sentNanos + limits.heartbeatNanos()) {
            report("HEARTBEAT_LATE", "no heartbeat when the next one is due");
        } else if (streams
                && !awaitsCorrection()
                && next <= process.lastIndex()
                && next > process.baseIndex()
                && unanswered.isEmpty()) {
            report("WITHHELD", "nothing although it has answered everything and lacks ", index(next));
        }
    }

    private boolean awaitsCorrection() {
        return correctionIndex > Math.max(sentIndex, acknowledgedIndex);
    }

    private boolean hasCapacity() {
        return unanswered.size() < limits.inflightMessagesMax() && unansweredBytes < limits.inflightBytesMax();
    }

    private void resetPipeline() {
        streams = false;
        sentIndex = NONE;
        unanswered.clear();
        unansweredBytes = 0;
    }

    private void report(String code, Object... what) {
        process.report(FlowOracle.FLOW, code, " sends ", MemberName.in(member), " ", Sentence.of(what));
    }
}
