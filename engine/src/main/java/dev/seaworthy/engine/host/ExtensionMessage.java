package dev.seaworthy.engine.host;

import dev.seaworthy.engine.wire.ServiceFrame;
import java.nio.ByteBuffer;
import java.util.List;

/** The types of messages between {@link ReplicaExtension}s. Their order is part of the wire format. */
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
    LEVEL_REPLY;

    private static final List<ExtensionMessage> BY_CODE = List.of(values());

    /** The first byte of the message. */
    int code() {
        return BY_CODE.indexOf(this);
    }

    /** Whether a whole frame says that it holds such a message. It may still be damaged. */
    public boolean isTypeOf(ByteBuffer frame) {
        return ServiceFrame.isForExtension(frame) && ServiceFrame.firstByteOf(frame) == code();
    }

    /** The same for the result of {@link ServiceFrame#encode}, or a whole frame in one buffer. */
    public boolean isTypeOf(ByteBuffer[] parts) {
        return parts.length == 1
                ? isTypeOf(parts[0])
                : ServiceFrame.isForExtension(parts[0]) && parts[1].get(parts[1].position()) == code();
    }

    /** @throws IllegalArgumentException if no message begins with this byte */
    public static ExtensionMessage of(int code) {
        if (code < 0 || code >= BY_CODE.size()) {
            throw new IllegalArgumentException("unknown type of message: " + code);
        }
        return BY_CODE.get(code);
    }
}
