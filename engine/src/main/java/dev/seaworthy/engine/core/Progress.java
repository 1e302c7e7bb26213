package dev.seaworthy.engine.core;

/**
 * What a leader knows about another member's log, and how it brings the member up to date:
 *
 * <ul>
 *   <li>While <b>probing</b>, it sends one message at a time, to find where the logs agree.
 *   <li>Once it knows, it <b>replicates</b>: many messages are in flight at once, each sent on the assumption that the
 *       previous ones arrive (thesis §10.2.1).
 *   <li>If the member needs compacted entries, it sends a <b>snapshot</b>, chunk by chunk (§7).
 * </ul>
 *
 * <p>Invariant: {@code matchIndex < nextIndex}.
 */
final class Progress {
    /** The incarnation of a member that has not been heard from yet. */
    static final long UNKNOWN = -1;

    private static final int PROBE = 0;
    private static final int REPLICATE = 1;
    private static final int SNAPSHOT = 2;
    private static final int AWAIT_SNAPSHOT = 3;

    private final Member member;
    private int mode = PROBE;
    private long matchIndex;
    private long nextIndex;
    /** Whether a probe or a snapshot chunk awaits its reply. */
    private boolean awaitsReply;

    private long contactNanos;
    private long readSequence;
    private long roundLeftNanos = Long.MIN_VALUE;
    private long incarnation = UNKNOWN;
    /** The index up to which the member must match for its incarnation to count as recovered. */
    private long recoveryIndex;
    /** Messages with a higher read sequence have notified the member that it has recovered. */
    private long recoveryReadSequence = Long.MAX_VALUE;
    /** Whether the newest round was answered from a log without an acknowledged entry, as after a rollback. */
    private boolean mayBeRolledBack;

    private long catchUpIndex;
    private long catchUpSinceNanos;
    private boolean caughtUp;
    private CommitLag commitLag = CommitLag.UNKNOWN;

    /** When the member was last seen in a catch-up round that took more than half of {@code diskStallNanos}. */
    private long slowNanos = Long.MIN_VALUE;

    private Fitness fitness = Fitness.FIT;
    private long fitnessExpiryNanos;
    private long commitIndexSent;
    private SnapshotMeta snapshot;
    private long snapshotOffset;
    /** The snapshot offset in the member's newest reply; lower than the recorded one if the member has started over. */
    private long reportedSnapshotOffset;

    private final Inflight inflight;

    Progress(Member member, long nextIndex, long nowNanos) {
        this(member, nextIndex, nowNanos, new Inflight());
    }

    private Progress(Member member, long nextIndex, long nowNanos, Inflight inflight) {
        this.member = member;
        this.nextIndex = nextIndex;
        this.contactNanos = nowNanos;
        this.catchUpIndex = nextIndex - 1;
        this.catchUpSinceNanos = nowNanos;
        this.inflight = inflight;
    }

    Member member() {
        return member;
    }

    /** The last index known to be durable in the member's log and to match the leader's. */
    long matchIndex() {
        return matchIndex;
    }

    /** The index of the next entry to send. */
    long nextIndex() {
        return nextIndex;
    }

    /** When the leader last heard from the member, on the leader's clock. */
    long contactNanos() {
        return contactNanos;
    }

    /** The newest read that the member has confirmed. */
    long readSequence() {
        return readSequence;
    }

    /** When the leader sent the newest round that the member has confirmed; {@link Long#MIN_VALUE} if there is none. */
    long roundLeftNanos() {
        return roundLeftNanos;
    }

    boolean isProbing() {
        return mode == PROBE;
    }

    boolean isInstalling() {
        return mode == SNAPSHOT;
    }

    /** Whether it gets nothing but heartbeats until the leader has a snapshot with the entry at nextIndex. */
    boolean awaitsSnapshot() {
        return mode == AWAIT_SNAPSHOT;
    }

    /** The snapshot being sent to the member; null if there is none. */
    SnapshotMeta snapshot() {
        return snapshot;
    }

    /** How many bytes of the snapshot the member has received. */
    long snapshotOffset() {
        return snapshotOffset;
    }

    /** The member's incarnation if it has recovered; {@link #UNKNOWN} if not. */
    long recovered() {
        return matchIndex >= recoveryIndex ? incarnation : UNKNOWN;
    }

    /** Whether the member has yet to confirm that it knows of its recovery. */
    boolean isToLearnOfRecovery() {
        return incarnation > 0 && recovered() == incarnation && readSequence <= recoveryReadSequence;
    }

    /** False also after a reply that suggests a rollback, until a later one shows that it was only delayed. */
    boolean mayVote() {
        return !mayBeRolledBack && hasRecovered();
    }

    /** Whether the member knows that it has recovered, if it ever had to. Until then it refuses every vote. */
    private boolean hasRecovered() {
        return incarnation == 0 || incarnation > 0 && readSequence > recoveryReadSequence;
    }

    /** Whether the member is known to lack entries that its disk has lost. */
    boolean isRecovering() {
        return incarnation > 0 && recovered() != incarnation;
    }

    void onFitness(Fitness reported, long expiryNanos) {
        fitness = reported;
        fitnessExpiryNanos = expiryNanos;
    }

    /** What the member has reported recently. A fit one reports nothing. */
    Fitness fitness(long nowNanos) {
        return nowNanos < fitnessExpiryNanos ? fitness : Fitness.FIT;
    }

    /** Whether the member may become a voter: its rounds are short (thesis §4.2.1), or it is as fast as the quorum. */
    boolean isCaughtUp(long lastIndex, long nowNanos, long roundMaxNanos) {
        // The current round must not have taken too long already.
        boolean hasShortRounds = caughtUp && (matchIndex >= lastIndex || nowNanos - catchUpSinceNanos <= roundMaxNanos);
        return hasRecovered() && !awaitsSnapshot() && (hasShortRounds || commitLag.isAtMost(roundMaxNanos, nowNanos));
    }

    /** Whether a reply comes from an earlier incarnation than the member's current one. */
    boolean isOfEarlierIncarnation(long reported) {
        return reported < incarnation;
    }

    /**
     * Records the incarnation from which a reply comes. If it is new, nothing that an earlier one acknowledged counts
     * any more, and the member has recovered once it matches up to {@code lastIndex}, the end of the leader's log.
     */
    void speaksAs(long reported, long lastIndex) {
        if (reported == incarnation) {
            return;
        }
        if (incarnation != UNKNOWN) {
            matchIndex = 0;
            caughtUp = false;
            commitLag = CommitLag.UNKNOWN;
            backUpTo(nextIndex);
        }
        incarnation = reported;
        recoveryIndex = lastIndex;
        recoveryReadSequence = Long.MAX_VALUE;
    }

    /** If the member has recovered, records that messages notify it of its recovery from now on. */
    void recordRecoveryNotice(long lastReadSequence) {
        if (recovered() == incarnation) {
            recoveryReadSequence = Math.min(recoveryReadSequence, lastReadSequence);
        }
    }

    /** To be called before {@link #onReply}. */
    void checkForRollback(Message.AppendEntriesReply reply) {
        if (reply.readSequence() > readSequence || reply.readSequence() == readSequence && reply.success()) {
            mayBeRolledBack = !reply.success()
                    && (reply.index() <= matchIndex || reply.hint().index() < matchIndex);
        }
    }

    /** Records that the member has just answered, and has confirmed the round sent at {@code leftNanos}. */
    void onReply(long nowNanos, long confirmedRead, long leftNanos) {
        contactNanos = Math.max(contactNanos, nowNanos);
        if (confirmedRead > readSequence) {
            readSequence = confirmedRead;
            roundLeftNanos = Math.max(roundLeftNanos, leftNanos);
        }
    }

    /** Records that the member's host was heard. While the member lacks nothing, no catch-up round is under way. */
    void onHostContact(long nanos, long lastIndex) {
        contactNanos = Math.max(contactNanos, nanos);
        if (matchIndex >= lastIndex) {
            catchUpSinceNanos = Math.max(catchUpSinceNanos, nanos);
        }
    }

    /** Whether entries may be sent now. */
    boolean maySend(Limits limits) {
        return switch (mode) {
            case PROBE -> !awaitsReply;
            case REPLICATE -> inflight.hasCapacity(limits);
            default -> false;
        };
    }

    /** Whether a snapshot chunk may be sent now. */
    boolean maySendChunk() {
        return mode == SNAPSHOT && !awaitsReply;
    }

    /** Records that entries up to {@code lastIndex} (inclusive) have been sent; none if it is before nextIndex. */
    void onSent(long lastIndex, long bytes) {
        if (mode == PROBE) {
            awaitsReply = true;
        } else if (lastIndex >= nextIndex) {
            inflight.add(lastIndex, bytes);
            nextIndex = lastIndex + 1;
        }
    }

    void sentChunk() {
        awaitsReply = true;
    }

    /**
     * Allows a probe or a chunk to be sent again, because the last one may be lost.
     *
     * <p>If the member's newest reply names a lower snapshot offset than the recorded one, sending now resumes from the
     * lower offset: the member has started over, and a late reply from before that had raised the recorded offset.
     * {@link #onSnapshotProgress} does not go back immediately, because the reply with the lower offset may itself be
     * the late one. In that case, one chunk is sent needlessly.
     */
    void retry() {
        awaitsReply = false;
        snapshotOffset = Math.min(snapshotOffset, reportedSnapshotOffset);
    }

    /**
     * Records that the member's log matches up to {@code index} (inclusive). While probing, this answers the probe only
     * if {@code index} reaches as far as the probe did.
     */
    void onMatched(long index) {
        long probed = nextIndex;
        matchIndex = Math.max(matchIndex, index);
        inflight.acknowledge(matchIndex);
        nextIndex = Math.max(nextIndex, matchIndex + 1);
        if (mode == SNAPSHOT && matchIndex >= snapshot.last().index() || mode == PROBE && index + 1 >= probed) {
            mode = REPLICATE;
            awaitsReply = false;
            snapshot = null;
            nextIndex = matchIndex + 1;
        }
    }

    /**
     * Thesis §4.2.1: a member catches up in rounds, each up to where the leader's log ended when the round began. A
     * round shorter than an election timeout shows that the member keeps up.
     */
    void measureCatchUp(long lastIndex, long nowNanos, long roundMaxNanos) {
        if (matchIndex >= catchUpIndex) {
            caughtUp = nowNanos - catchUpSinceNanos <= roundMaxNanos || matchIndex >= lastIndex;
            catchUpIndex = lastIndex;
            catchUpSinceNanos = nowNanos;
        }
    }

    /** Called while commits are slow, because then even a member that keeps up may have no short round. */
    void measureCommitLag(long commitIndex, long nowNanos) {
        commitLag = commitLag.afterReply(matchIndex, commitIndex, nowNanos);
    }

    /** Records whether the current catch-up round is slow. Called for every reply, before it can end the round. */
    void measureLatency(long nowNanos, Limits limits) {
        if (isInSlowRound(nowNanos, limits)) {
            slowNanos = nowNanos;
        }
    }

    /** Whether the member has recently taken long to make entries durable, or is taking long now. */
    boolean wasSlowWithin(long nanos, long nowNanos, Limits limits) {
        return slowNanos >= nowNanos - nanos || isInSlowRound(nowNanos, limits);
    }

    private boolean isInSlowRound(long nowNanos, Limits limits) {
        // The first reply waits for the sync of the term, if the member has not voted.
        boolean awaited = matchIndex < catchUpIndex || incarnation == UNKNOWN;
        return awaited && nowNanos - catchUpSinceNanos > limits.diskStallNanos() / 2;
    }

    /** Probes again from {@code index}, because the member lacks the entry before nextIndex. */
    void backUpTo(long index) {
        mode = PROBE;
        awaitsReply = false;
        snapshot = null;
        inflight.clear();
        nextIndex = Math.max(index, matchIndex + 1);
    }

    /** See {@link #awaitsSnapshot}. The entry at this index must not have been sent yet. */
    void awaitSnapshot(long index) {
        backUpTo(index);
        mode = AWAIT_SNAPSHOT;
    }

    /** Switches to sending this snapshot, because the member needs compacted entries. */
    void beginSnapshot(SnapshotMeta meta) {
        mode = SNAPSHOT;
        awaitsReply = false;
        inflight.clear();
        snapshot = meta;
        snapshotOffset = 0;
        reportedSnapshotOffset = 0;
    }

    /**
     * Records that the member has received the snapshot up to {@code offset}. A reply without progress does not trigger
     * the next chunk; otherwise, a duplicate reply would start a second stream of chunks beside the first. If the
     * member has less than recorded, sending resumes from there: immediately for 0, otherwise at the next
     * {@link #retry}.
     */
    void onSnapshotProgress(long offset) {
        reportedSnapshotOffset = offset;
        if (offset > snapshotOffset || offset == 0 && snapshotOffset > 0) {
            snapshotOffset = offset;
            // Once everything has arrived, there is nothing more to send: the next heartbeat asks whether it is
            // installed.
            awaitsReply = offset == snapshot.bytes();
        }
    }

    PeerStatus status(long lastIndex, long nowNanos, long roundMaxNanos, int capabilities) {
        PeerStatus.Replication replication = switch (mode) {
            case PROBE -> PeerStatus.Replication.PROBE;
            case REPLICATE -> PeerStatus.Replication.REPLICATE;
            default -> PeerStatus.Replication.SNAPSHOT;
        };
        return new PeerStatus(
                member,
                replication,
                matchIndex,
                nextIndex,
                inflight.count(),
                inflight.bytes(),
                contactNanos,
                isCaughtUp(lastIndex, nowNanos, roundMaxNanos),
                Math.max(0, incarnation),
                mode == SNAPSHOT ? snapshotOffset : 0,
                capabilities);
    }

    /** Notes the commitIndex in a message to the member. */
    void commitIndexSent(long index) {
        commitIndexSent = index;
    }

    /** The commitIndex in the last message to the member, which may have been lost. */
    long commitIndexSent() {
        return commitIndexSent;
    }

    /** See {@link ClocklessCore#elapse}. */
    void elapse() {
        roundLeftNanos = Long.MIN_VALUE;
    }

    /** See {@link ClocklessCore#forgetBookkeeping}. */
    void forgetBookkeeping(boolean isLearner) {
        commitIndexSent = 0;
        recoveryIndex = 0;
        recoveryReadSequence = Long.MAX_VALUE;
        mayBeRolledBack = false;
        if (!isLearner) {
            catchUpIndex = 0;
            caughtUp = false;
        }
    }

    void encode(StateWriter out) {
        out.writeMember(member)
                .writeLong(nextIndex)
                .writeLong(contactNanos)
                .writeLong(mode)
                .writeLong(matchIndex);
        out.writeBoolean(awaitsReply).writeLong(readSequence).writeLong(roundLeftNanos);
        out.writeLong(incarnation).writeLong(recoveryIndex).writeLong(recoveryReadSequence);
        out.writeBoolean(mayBeRolledBack);
        out.writeLong(catchUpIndex)
                .writeLong(catchUpSinceNanos)
                .writeBoolean(caughtUp)
                .writeLong(commitIndexSent);
        commitLag.encode(out);
        out.writeLong(slowNanos).writeLong(fitness.code()).writeLong(fitnessExpiryNanos);
        out.writeBoolean(snapshot != null);
        if (snapshot != null) {
            snapshot.encode(out);
            out.writeLong(snapshotOffset).writeLong(reportedSnapshotOffset);
        }
        inflight.encode(out);
    }

    static Progress decode(StateReader in) {
        Member member = in.readMember();
        long nextIndex = in.readLong();
        long contactNanos = in.readLong();
        Progress progress = new Progress(member, nextIndex, contactNanos, new Inflight());
        progress.mode = (int) in.readLong();
        progress.matchIndex = in.readLong();
        progress.awaitsReply = in.readBoolean();
        progress.readSequence = in.readLong();
        progress.roundLeftNanos = in.readLong();
        progress.incarnation = in.readLong();
        progress.recoveryIndex = in.readLong();
        progress.recoveryReadSequence = in.readLong();
        progress.mayBeRolledBack = in.readBoolean();
        progress.catchUpIndex = in.readLong();
        progress.catchUpSinceNanos = in.readLong();
        progress.caughtUp = in.readBoolean();
        progress.commitIndexSent = in.readLong();
        progress.commitLag = CommitLag.decode(in);
        progress.slowNanos = in.readLong();
        progress.onFitness(Fitness.of(in.readLong()), in.readLong());
        if (in.readBoolean()) {
            progress.snapshot = SnapshotMeta.decode(in);
            progress.snapshotOffset = in.readLong();
            progress.reportedSnapshotOffset = in.readLong();
        }
        progress.inflight.decode(in);
        return progress;
    }
}
