package dev.seaworthy.engine.core;

import java.util.ArrayDeque;

/**
 * The reads for which a follower or learner asks its leader (thesis §6.4). This node numbers them. A reply names the
 * boot id and the newest read of the request that it answers, and confirms all reads up to that one, because the leader
 * read its commitIndex after they had been accepted here. The boot id is drawn at each start, so that a late reply to
 * an earlier process does not count.
 */
final class ForwardedReads {
    private record Pending(long sequence, long deadlineNanos) {}

    private final ArrayDeque<Pending> pending = new ArrayDeque<>();
    private final long boot;
    private long lastSequence;
    private boolean askDue;

    /** When the last request is repeated, if reads still wait. */
    private long resendNanos;

    /** The newest read that has timed out; 0 if none has. */
    private long timedOutSequence;

    private long timedOutNanos;

    ForwardedReads(long boot) {
        this.boot = boot;
    }

    long boot() {
        return boot;
    }

    long lastSequence() {
        return lastSequence;
    }

    int pending() {
        return pending.size();
    }

    /** Whether the leader has yet to be asked about some reads. */
    boolean isAskDue() {
        return askDue;
    }

    void asked(long nextResendNanos) {
        askDue = false;
        resendNanos = nextResendNanos;
    }

    /** The leader is heard, so a reply that is overdue was probably lost, or its request. */
    void onLeaderHeard(long nowNanos) {
        askDue |= !pending.isEmpty() && nowNanos >= resendNanos;
    }

    long accept(long deadlineNanos) {
        lastSequence++;
        pending.add(new Pending(lastSequence, deadlineNanos));
        askDue = true;
        return lastSequence;
    }

    /** When the oldest read times out; {@link Long#MAX_VALUE} if there is none. */
    long deadlineNanos() {
        return pending.isEmpty() ? Long.MAX_VALUE : pending.peek().deadlineNanos();
    }

    /** Whether the reply to this request comes too late for its reads. */
    boolean hasTimedOut(long sequence) {
        return sequence <= timedOutSequence;
    }

    /** The deadline of the newest read that has timed out. */
    long timedOutNanos() {
        return timedOutNanos;
    }

    void onReply(long sequence, long readIndex, Effects effects) {
        while (!pending.isEmpty() && pending.peek().sequence() <= sequence) {
            effects.add(new Effect.ReadReady(pending.remove().sequence(), readIndex));
        }
    }

    /** Fails the reads that have timed out, because their request or reply may be lost. */
    void expire(long nowNanos, Effects effects) {
        while (deadlineNanos() <= nowNanos) {
            timedOutNanos = deadlineNanos();
            timedOutSequence = pending.remove().sequence();
            effects.add(new Effect.ReadFailed(timedOutSequence, Reason.READ_TIMED_OUT));
        }
        askDue &= !pending.isEmpty();
    }

    void failAll(Reason reason, Effects effects) {
        while (!pending.isEmpty()) {
            effects.add(new Effect.ReadFailed(pending.remove().sequence(), reason));
        }
        askDue = false;
    }

    void encode(StateWriter out) {
        out.writeLong(boot)
                .writeLong(lastSequence)
                .writeLong(timedOutSequence)
                .writeLong(timedOutNanos)
                .writeBoolean(askDue)
                // A time that is left over from an earlier request has no effect.
                .writeLong(pending.isEmpty() || askDue ? 0 : resendNanos)
                .writeLong(pending.size());
        for (Pending read : pending) {
            out.writeLong(read.sequence()).writeLong(read.deadlineNanos());
        }
    }

    static ForwardedReads decode(StateReader in) {
        ForwardedReads reads = new ForwardedReads(in.readLong());
        reads.lastSequence = in.readLong();
        reads.timedOutSequence = in.readLong();
        reads.timedOutNanos = in.readLong();
        reads.askDue = in.readBoolean();
        reads.resendNanos = in.readLong();
        int count = in.count();
        for (int i = 0; i < count; i++) {
            reads.pending.add(new Pending(in.readLong(), in.readLong()));
        }
        return reads;
    }
}
