package dev.seaworthy.engine.core;

/**
 * An action that the core requests from its host. The host carries out effects in the order in which they were emitted.
 *
 * <p>Effects with an {@code ioSeq} are writes. They become durable in that order, and all writes of one flush form one
 * atomic batch. When a sync has covered them, the host reports it with {@link RaftCore#onPersisted}. A {@link Send}
 * waits for the write named by its {@code afterIo}.
 */
public sealed interface Effect {

    /** Make term, vote and incarnation durable. */
    record SaveHardState(HardState state, long ioSeq) implements Effect {}

    /**
     * Remove every entry from {@code fromIndex} (inclusive) on.
     *
     * @param leaderTerm the term of the leader that caused it
     */
    record TruncateLog(long fromIndex, long leaderTerm, long ioSeq) implements Effect {}

    /**
     * Append entries {@code firstIndex} to {@code lastIndex}, both inclusive. The host received their payloads with the
     * event being handled.
     *
     * @param leaderTerm the term of the leader that caused it
     */
    record AppendLog(long firstIndex, long lastIndex, long leaderTerm, long ioSeq) implements Effect {}

    /**
     * Append an entry that the leader itself created in its current term.
     *
     * @param kind {@link EntryKind#NOOP} or {@link EntryKind#CONFIGURATION}
     * @param configuration the content of the entry; null for a NOOP
     */
    record AppendOwn(long index, EntryKind kind, Configuration configuration, long ioSeq) implements Effect {}

    /**
     * Record that this durable snapshot is now the newest, and remove entries up to {@code base.index()} (inclusive).
     * Both become durable together.
     *
     * @param base the last compacted entry; never after the snapshot's last entry
     */
    record CompactLog(SnapshotMeta snapshot, EntryId base, long ioSeq) implements Effect {}

    /**
     * Replace the entire log with a received snapshot, which is durable. The next entry follows the snapshot's last
     * one, and the state machine must be restored from the snapshot before anything else is applied.
     */
    record InstallSnapshot(SnapshotMeta snapshot, long ioSeq) implements Effect {}

    /** Store the snapshot chunk that came with the event being handled. Offset 0 starts the snapshot anew. */
    record ReceiveChunk(SnapshotMeta snapshot, long offset) implements Effect {}

    /** Verify and sync a snapshot whose chunks have all arrived, then call {@link RaftCore#onSnapshotReceived}. */
    record FinishSnapshot(SnapshotMeta snapshot) implements Effect {}

    /**
     * Send a snapshot chunk. The host reads its bytes without delaying anything else.
     *
     * @param header the message without the chunk
     * @param bytes the size of the chunk
     */
    record SendChunk(Message.InstallSnapshot header, int bytes) implements Effect {}

    /** Delete this snapshot: the log no longer depends on it, and it is not being sent to any member. */
    record DropSnapshot(SnapshotMeta snapshot) implements Effect {}

    /**
     * Send a message once every write up to {@code afterIo} (inclusive) is durable; 0 means immediately. If the process
     * ends before that, the message is lost, as it might be on the network.
     */
    record Send(Message message, long afterIo) implements Effect {}

    /**
     * Send the entries {@code header.prev().index() + 1} to {@code lastIndex} (inclusive) immediately, in parallel with
     * the leader's own disk write (thesis §10.2.1). The host fills in the payloads.
     *
     * @param header the message without entries
     */
    record SendEntries(Message.AppendEntries header, long lastIndex) implements Effect {}

    /** Entries up to {@code commitIndex} (inclusive) are committed and may be applied. */
    record AdvanceCommit(long commitIndex) implements Effect {}

    /** The read is linearizable once the state machine has applied {@code readIndex}. */
    record ReadReady(long sequence, long readIndex) implements Effect {}

    /** The read was not confirmed and never will be. */
    record ReadFailed(long sequence, Reason reason) implements Effect {}

    /**
     * The role, the term or the known leader changed.
     *
     * @param leaderId the node that leads the term; {@link HardState#NOBODY} if unknown
     */
    record ChangeRole(RoleName role, long term, long leaderId, Reason reason) implements Effect {}

    /**
     * The configuration of the entry at {@code index} is now in force: it was appended, a truncation fell back to it,
     * or it came with a snapshot.
     */
    record ActivateConfiguration(long index, Configuration configuration) implements Effect {}

    /**
     * A leadership transfer has ended, successfully or not.
     *
     * @param target the member that was to take over
     * @param reason {@link Reason#TRANSFERRED} if the target was asked to campaign and this node has since learned of a
     *     new term; otherwise, why the transfer ended
     */
    record EndTransfer(Member target, Reason reason) implements Effect {}

    /** A message was ignored. */
    record Ignore(Message message, Reason reason) implements Effect {}

    /** Stop this replica and keep the evidence. */
    record Halt(HaltCode code, String evidence) implements Effect {}
}
