package dev.seaworthy.engine.core;

/**
 * Lengthens timeouts that have proved too short, so that a cluster makes progress at any finite latency.
 *
 * <p>Only evidence of latency counts, never silence. Election timeouts grow with the terms that begin and commit
 * nothing. Because of PreVote, no term begins without a reachable quorum, so a replica that was cut off for a day
 * returns with its usual timeouts. Read timeouts grow with confirmations that arrive late.
 *
 * <p>Lost messages end terms, too. While its timeout is doubled, a campaigning replica therefore retransmits its
 * request as often as it would otherwise campaign, so that loss neither doubles it much further nor delays the
 * election.
 */
final class Backoff {
    /** One election and its repetition after a split vote are normal. */
    private static final int FREE_TERMS = 2;

    /** After this many read timeouts without a late confirmation, the read timeout is halved. */
    private static final int READ_DECAY_TIMEOUTS = 16;

    /** A leader that has lasted for this many election timeouts ends the backoff, even if nothing is committed. */
    private static final int STABLE_TIMEOUTS = 4;

    /** An election takes a sync of the candidate, and up to two of each voter. One more is for variation. */
    private static final int ELECTION_SYNCS = 4;

    private final Limits limits;

    /** How many terms count against the timeout since this process last saw an entry of its current term committed. */
    private int termsWithoutCommit;

    /** When this process entered the current term. */
    private long termSinceNanos;
    /** Since when the current term has had a leader; {@link Long#MAX_VALUE} if it has none. */
    private long leaderSinceNanos = Long.MAX_VALUE;

    private long retransmitNanos = Long.MAX_VALUE;

    private long usualDeadlineNanos = Long.MAX_VALUE;
    private int readDoublings;
    private long readChangedNanos;

    Backoff(Limits limits) {
        this.limits = limits;
    }

    void onNewTerm(long nowNanos) {
        // A shorter term was not ended by a timeout of this length. Counting it would let a peer that wins an election
        // and crashes, again and again, double the timeouts of the others without bound.
        boolean outlastedTimeout = nowNanos - termSinceNanos >= limits.electionTimeoutMinNanos() * electionFactor();
        if (termsWithoutCommit < FREE_TERMS || outlastedTimeout) {
            termsWithoutCommit = Math.min(termsWithoutCommit + 1, FREE_TERMS + doublingsMax());
        }
        termSinceNanos = nowNanos;
        leaderSinceNanos = Long.MAX_VALUE;
    }

    /** The leader of this term is active. A replica whose disk is full sees that, but no commit. */
    void onLeaderActive(long nowNanos) {
        leaderSinceNanos = Math.min(leaderSinceNanos, nowNanos);
        if (nowNanos - leaderSinceNanos > STABLE_TIMEOUTS * limits.electionTimeoutMaxNanos() * electionFactor()) {
            termsWithoutCommit = 0;
        }
    }

    void onCommitInTerm() {
        termsWithoutCommit = 0;
    }

    /** The factor of election timeouts, and of the time for which a new leader waits for a quorum; at least 1. */
    long electionFactor() {
        return 1L << Math.max(0, termsWithoutCommit - FREE_TERMS);
    }

    /** A replica without a leader has drawn this election timeout. Its last sync has taken so long. */
    void onTimeoutBegun(long nowNanos, long timeoutNanos, long syncNanos) {
        // Slow disks keep their part of the factor. Otherwise, two candidates could overtake each other forever.
        long neededFactor = 1 + ELECTION_SYNCS * syncNanos / limits.electionTimeoutMinNanos();
        usualDeadlineNanos = neededFactor < electionFactor()
                ? nowNanos + timeoutNanos / electionFactor() * neededFactor
                : Long.MAX_VALUE;
    }

    void onLeaderKnown() {
        usualDeadlineNanos = Long.MAX_VALUE;
    }

    /** When a doubled election timeout may end if the links are fast; {@link Long#MAX_VALUE} if no sooner. */
    long usualDeadlineNanos() {
        return usualDeadlineNanos;
    }

    void onVotesRequested(long nowNanos) {
        retransmitNanos = electionFactor() == 1 ? Long.MAX_VALUE : nowNanos + limits.electionTimeoutMinNanos();
    }

    void onRoleChanged() {
        retransmitNanos = Long.MAX_VALUE;
    }

    /** When the request for votes or pre-votes is sent again; {@link Long#MAX_VALUE} for never. */
    long retransmitNanos() {
        return retransmitNanos;
    }

    /** A read has timed out at this deadline, although the leader and its quorum were reachable. */
    void onLateRead(long deadlineNanos, long nowNanos) {
        // Reads that were accepted before the last doubling say nothing about the current timeout.
        if (readDoublings == 0 || deadlineNanos - readChangedNanos >= readTimeoutNanos()) {
            readDoublings = Math.min(readDoublings + 1, doublingsMax());
            readChangedNanos = nowNanos;
        }
    }

    /** When a read that is accepted now times out. */
    long readDeadlineNanos(long nowNanos) {
        while (readDoublings > 0 && nowNanos - readChangedNanos > READ_DECAY_TIMEOUTS * readTimeoutNanos()) {
            readChangedNanos += READ_DECAY_TIMEOUTS * readTimeoutNanos();
            readDoublings--;
        }
        return nowNanos + readTimeoutNanos();
    }

    /**
     * How much longer a forwarded read may take: its request and the reply may each be as slow as the confirmation. A
     * retry would only queue behind that reply, and a read also fails as soon as its leader is lost.
     */
    long forwardingNanos() {
        return 2 * readTimeoutNanos();
    }

    private long readTimeoutNanos() {
        return limits.electionTimeoutMaxNanos() << readDoublings;
    }

    /** Keeps every timeout within {@link Limits#TIME_MAX_NANOS}. */
    private int doublingsMax() {
        return Long.SIZE - 1 - Long.numberOfLeadingZeros(Limits.TIME_MAX_NANOS / limits.electionTimeoutMaxNanos());
    }

    void encode(StateWriter out) {
        out.writeLong(termsWithoutCommit)
                .writeLong(termSinceNanos)
                .writeLong(leaderSinceNanos)
                .writeLong(retransmitNanos)
                .writeLong(usualDeadlineNanos)
                .writeLong(readDoublings)
                .writeLong(readChangedNanos);
    }

    static Backoff decode(Limits limits, StateReader in) {
        Backoff backoff = new Backoff(limits);
        backoff.termsWithoutCommit = (int) in.readLong();
        backoff.termSinceNanos = in.readLong();
        backoff.leaderSinceNanos = in.readLong();
        backoff.retransmitNanos = in.readLong();
        backoff.usualDeadlineNanos = in.readLong();
        backoff.readDoublings = (int) in.readLong();
        backoff.readChangedNanos = in.readLong();
        return backoff;
    }
}
