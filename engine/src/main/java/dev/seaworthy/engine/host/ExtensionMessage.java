package dev.seaworthy.engine.host;

import dev.seaworthy.engine.wire.ServiceFrame;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * The types of messages between {@link ReplicaExtension}s. A type's position is its code, and the first byte of the
 * message.
 *
 * <p>The types from {@link #LEVEL_REQUEST} on are sent as a {@link #VERSION_REPLY} whose round, 64 bits, is the negated
 * code.
 */
@ApiStatus.Internal
public enum ExtensionMessage {
    /** The leader asks which version of the application a member supports. */
    VERSION_REQUEST,
    /** The answer to that. */
    VERSION_REPLY,
    /** A member asks the leader for a checkpoint, or to keep it. */
    MANIFEST_REQUEST,
    /** The list of a checkpoint's files. */
    MANIFEST_REPLY,
    /** A member asks for a block of one of them. */
    BLOCK_REQUEST,
    /** The block's hash and, unless the member has it, its content. */
    BLOCK_REPLY,
    /** A follower reports whether its disk is full. */
    DISK_NOTICE,
    /** The answer of a leader that appends only entries that lead to free space. */
    WRITES_RESTRICTED,
    /** A leader's work is delayed, so the voters that it lists should measure whether the cause is the leader. */
    LEADER_DELAYED,
    /** A follower asks for an answer as soon as the receiver has applied an entry. */
    LATENCY_PROBE,
    /** That answer, and whether its sender finds the leader slow. */
    LATENCY_REPLY,
    /** A follower ends the term, because a quorum finds the leader slow. */
    LEADER_REPLACED,
    /** A leader asks whether a voter has a better election priority, and could lead. */
    LEADERSHIP_OFFER,
    /** The answer of one that has, and could. */
    LEADERSHIP_ACCEPTANCE,
    /** A replica asks for another's protocol level. */
    LEVEL_REQUEST,
    /** That level. */
    LEVEL_REPLY,
    /** What the receiver has once acknowledged to the sender, and seems to lack now. */
    ACKNOWLEDGMENT_CHECK,
    /** A member sends its leader the digests of what it has applied. */
    DIGEST_REPORT,
    /** The leader acknowledges those, and lists the members that differ. */
    DIGEST_VERDICT,
    /** A follower reports how well it could lead. */
    FITNESS_REPORT,
    /** A replica whose election timeout is doubled asks whether an election is under way. */
    ELECTION_PROBE,
    /** The answer of a voter that neither knows a leader nor waits for its disk. */
    ELECTION_PROBE_REPLY,
    /** A leader's state machine is stalled. The message says whether those of a quorum are. */
    STALL_PROBE,
    /** The answer of a member whose state machine is stalled, too. */
    STALL_PROBE_REPLY,
    /** The sender has halted, because the members do not share one history. */
    SPLIT_BRAIN_NOTICE,
    /** A leader whose commits are slow reports how long they take. */
    COMMIT_LATENCY,
    /** A follower whose process is at a limit for the state of services reports what is left. */
    STATE_HEADROOM,
    /** Stands for every message of a newer release. It is never sent, and stays last. */
    UNKNOWN;

    private static final List<ExtensionMessage> BY_CODE = List.of(values());

    /** Whether it is dropped unless its sender and its receiver are in the same term. */
    boolean needsSameTerm() {
        return this != ELECTION_PROBE && this != ELECTION_PROBE_REPLY && this != SPLIT_BRAIN_NOTICE;
    }

    /** Writes the bytes with which the message begins. */
    void writeTo(DataOutputStream out) throws IOException {
        if (compareTo(LEVEL_REQUEST) < 0) {
            out.writeByte(BY_CODE.indexOf(this));
        } else {
            VERSION_REPLY.writeTo(out);
            out.writeLong(-BY_CODE.indexOf(this));
        }
    }

    /** Consumes the bytes with which a message begins. Returns null if they are malformed. */
    public static ExtensionMessage read(ByteBuffer body) {
        ExtensionMessage type = body.hasRemaining() ? byCode(body.get(), null) : null;
        boolean isWrapped =
                type == VERSION_REPLY && body.remaining() >= Long.BYTES && body.getLong(body.position()) < 0;
        return isWrapped ? byCode(-body.getLong(), UNKNOWN) : type;
    }

    private static ExtensionMessage byCode(long code, ExtensionMessage otherwise) {
        return code >= 0 && code < BY_CODE.size() - 1 ? BY_CODE.get((int) code) : otherwise;
    }

    /** Whether a whole frame says that it holds such a message. It may still be damaged. */
    public boolean isTypeOf(ByteBuffer frame) {
        return ServiceFrame.isForExtension(frame) && read(ServiceFrame.bodyOf(frame)) == this;
    }

    /** The same for the result of {@link ServiceFrame#encode}, or a whole frame in one buffer. */
    public boolean isTypeOf(ByteBuffer[] parts) {
        return parts.length == 1
                ? isTypeOf(parts[0])
                : ServiceFrame.isForExtension(parts[0]) && read(parts[1].duplicate()) == this;
    }
}
