package dev.seaworthy.engine.core;

/**
 * A message between replicas, named as in the paper (figure 2; PreVote: thesis §9.6; TimeoutNow: thesis §3.10). Every
 * message carries its sender's current term, and identifies sender and receiver by node and disk, so that a message
 * from or to a lost disk is never attributed to its replacement.
 */
public sealed interface Message {
    /** The member that sent it. */
    Member from();

    /** The member to which it is addressed. */
    Member to();

    /** The sender's current term when it sent this. */
    long term();

    /**
     * Asks whether the receiver would vote for the sender in term {@code term + 1} (thesis §9.6). The reply promises
     * nothing, and no durable state changes.
     *
     * @param last the last entry of the sender's log
     */
    record PreVote(Member from, Member to, long term, EntryId last) implements Message {}

    /** Answers {@link PreVote}. */
    record PreVoteReply(Member from, Member to, long term, boolean granted) implements Message {}

    /**
     * Asks for the receiver's vote in {@code term} (§5.2).
     *
     * @param last the last entry of the candidate's log
     * @param transfer whether the current leader requested this election (thesis §4.2.3); if so, having heard from a
     *     leader is no reason to withhold the vote
     */
    record RequestVote(Member from, Member to, long term, EntryId last, boolean transfer) implements Message {}

    /** Answers {@link RequestVote}. A vote is sent only once it is durable. */
    record RequestVoteReply(Member from, Member to, long term, boolean granted) implements Message {}

    /**
     * Replicates entries. Without entries, it serves as a heartbeat (§5.3).
     *
     * @param prev the entry right before the first one carried
     * @param leaderCommit the leader's commitIndex
     * @param readSequence the number of the newest read or heartbeat round in the leader's term when the leader sent
     *     this message; 0 if there is none (thesis §6.4)
     * @param recovered the receiver's incarnation if that has recovered: it again holds, durably, everything that the
     *     leader's log held when the leader first heard from it; otherwise -1
     * @param entries the entries from {@code prev.index() + 1} on
     */
    record AppendEntries(
            Member from,
            Member to,
            long term,
            EntryId prev,
            long leaderCommit,
            long readSequence,
            long recovered,
            Entries entries)
            implements Message {
        /** A copy with the entries filled in; the core specifies only their range. */
        public AppendEntries withEntries(Entries carried) {
            return new AppendEntries(from, to, term, prev, leaderCommit, readSequence, recovered, carried);
        }
    }

    /**
     * Answers {@link AppendEntries}. A success is sent only once everything that it acknowledges is durable.
     *
     * @param success whether the follower's log contains {@code prev}
     * @param index on success, an index up to which the follower's log is durable and matches the leader's: the last
     *     one in the message or, if the message carried no entries, the lower of {@code prev}'s and the last durable
     *     one; on rejection, the index of the rejected {@code prev}; 0 if the request was of an earlier term
     * @param hint on rejection, the newest entry of the follower that may still match: the last one whose index and
     *     term are at most those of {@code prev}; {@link EntryId#ZERO} on success, and if the request was of an earlier
     *     term
     * @param readSequence copied from the request; 0 if that was of an earlier term
     * @param incarnation the incarnation of the follower; what an earlier one acknowledged may be lost
     */
    record AppendEntriesReply(
            Member from,
            Member to,
            long term,
            boolean success,
            long index,
            EntryId hint,
            long readSequence,
            long incarnation)
            implements Message {}

    /**
     * Sends a snapshot chunk to a member whose next entry is no longer in the leader's log (§7).
     *
     * @param snapshot the snapshot to which the chunk belongs
     * @param offset where in the snapshot the chunk begins, in bytes
     * @param chunk the chunk; the last one if {@code offset + chunk.bytes() == snapshot.bytes()}
     */
    record InstallSnapshot(Member from, Member to, long term, SnapshotMeta snapshot, long offset, Chunk chunk)
            implements Message {
        /** A copy with the chunk filled in; the core specifies only its size. */
        public InstallSnapshot withChunk(Chunk carried) {
            return new InstallSnapshot(from, to, term, snapshot, offset, carried);
        }
    }

    /**
     * Answers {@link InstallSnapshot}.
     *
     * @param last the last entry that the snapshot covers; {@link EntryId#ZERO} if the request was of an earlier term
     * @param offset how many bytes of the snapshot have arrived without gaps; the next chunk must begin there
     * @param installed whether the follower's log durably holds everything that the snapshot covers
     * @param incarnation the incarnation of the follower, as in {@link AppendEntriesReply}
     */
    record InstallSnapshotReply(
            Member from, Member to, long term, EntryId last, long offset, boolean installed, long incarnation)
            implements Message {}

    /**
     * Instructs the receiver to campaign immediately, because the leader hands over to it (thesis §3.10).
     *
     * @param last the last entry of the leader's log; a receiver that does not hold it could not win
     */
    record TimeoutNow(Member from, Member to, long term, EntryId last) implements Message {}

    /**
     * Asks the leader, on behalf of a follower or learner, for an index from which a read is linearizable (thesis
     * §6.4).
     *
     * @param boot identifies the sender's process; drawn at each start, when sequence numbers start over
     * @param sequence the number of the sender's newest read; the reply is valid for all its reads up to this one
     */
    record ReadIndex(Member from, Member to, long term, long boot, long sequence) implements Message {}

    /**
     * Answers {@link ReadIndex}.
     *
     * @param boot copied from the request
     * @param sequence copied from the request
     * @param readIndex reads up to {@code sequence} are linearizable once this index is applied
     */
    record ReadIndexReply(Member from, Member to, long term, long boot, long sequence, long readIndex)
            implements Message {}
}
