package dev.seaworthy.engine.core;

/**
 * How far a member is behind its leader's commits, in time. It is measured in rounds, each up to the commitIndex at
 * which the round began.
 *
 * @param roundIndex the index that ends the current round
 * @param roundNanos when that round began
 * @param coveredNanos the member holds every entry that was committed at this time
 */
record CommitLag(long roundIndex, long roundNanos, long coveredNanos) {
    static final CommitLag UNKNOWN = new CommitLag(0, Long.MIN_VALUE, Long.MIN_VALUE);

    CommitLag afterReply(long matchIndex, long commitIndex, long nowNanos) {
        if (matchIndex < roundIndex) {
            return this;
        }
        return new CommitLag(commitIndex, nowNanos, matchIndex >= commitIndex ? nowNanos : roundNanos);
    }

    boolean isAtMost(long nanos, long nowNanos) {
        return coveredNanos >= nowNanos - nanos;
    }

    void encode(StateWriter out) {
        out.writeLong(roundIndex).writeLong(roundNanos).writeLong(coveredNanos);
    }

    static CommitLag decode(StateReader in) {
        return new CommitLag(in.readLong(), in.readLong(), in.readLong());
    }
}
