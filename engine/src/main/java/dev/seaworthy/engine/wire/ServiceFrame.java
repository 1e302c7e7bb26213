package dev.seaworthy.engine.wire;

import dev.seaworthy.engine.core.Member;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * A frame between the services of two replicas, which the consensus core never sees. It may be sent only to a member
 * that has announced a capability for its content: any other refuses it as malformed.
 *
 * @param body from its position to its limit; at least one byte
 * @param forExtension whether it is for an extension of the replica, instead of the service around it
 */
public record ServiceFrame(Member from, Member to, long term, ByteBuffer body, boolean forExtension) {
    /** A frame for the service around a replica. */
    public ServiceFrame(Member from, Member to, long term, ByteBuffer body) {
        this(from, to, term, body, false);
    }

    /** Whether a frame, or its first buffer, says that it is of this type. It may still be damaged. */
    public static boolean is(ByteBuffer frame) {
        return hasType(frame, FrameCodec.SERVICE) || isForExtension(frame);
    }

    /** Whether it also says that it is for an extension. */
    public static boolean isForExtension(ByteBuffer frame) {
        return hasType(frame, FrameCodec.EXTENSION);
    }

    /** The body of a whole frame that may be damaged; empty if it has none. */
    public static ByteBuffer bodyOf(ByteBuffer frame) {
        return frame.duplicate().position(Math.min(frame.limit(), frame.position() + FrameCodec.HEAD_BYTES));
    }

    /** The capabilities that a frame announces, which has been decoded without an error. */
    public static int capabilitiesOf(ByteBuffer frame) {
        return Short.toUnsignedInt(frame.getShort(frame.position() + FrameCodec.TYPE_AT + 1));
    }

    private static boolean hasType(ByteBuffer frame, byte type) {
        return frame.remaining() > FrameCodec.TYPE_AT && frame.get(frame.position() + FrameCodec.TYPE_AT) == type;
    }

    /**
     * Decodes a frame without moving its position. The body shares its bytes.
     *
     * @throws FrameException if the frame is damaged or of another type
     */
    public static ServiceFrame decode(ByteBuffer frame) throws FrameException {
        FrameHead head = FrameHead.decode(frame);
        if (!is(frame)) {
            throw new FrameException(FrameCodec.TYPE_AT, "type " + FrameCodec.SERVICE, Byte.toString(head.type()));
        }
        int bodyAt = frame.position() + FrameCodec.HEAD_BYTES;
        return new ServiceFrame(
                head.from(),
                head.to(),
                head.term(),
                frame.slice(bodyAt, frame.limit() - bodyAt),
                isForExtension(frame));
    }

    /**
     * Encodes this frame in buffers to be written in order. The body is not copied.
     *
     * @param capabilities the sender's capabilities
     * @throws IllegalArgumentException if the body is empty, or the frame exceeds {@link FrameCodec#FRAME_BYTES_MAX}
     */
    public ByteBuffer[] encode(int capabilities) {
        if (!body.hasRemaining() || body.remaining() > FrameCodec.FRAME_BYTES_MAX - FrameCodec.HEAD_BYTES) {
            throw new IllegalArgumentException("no frame has a body of " + body.remaining() + " bytes");
        }
        ByteBuffer head = ByteBuffer.allocate(FrameCodec.HEAD_BYTES)
                .putInt(FrameCodec.HEAD_BYTES - FrameCodec.LENGTH_BYTES + body.remaining())
                .putInt(0)
                .put(FrameCodec.VERSION)
                .put(forExtension ? FrameCodec.EXTENSION : FrameCodec.SERVICE)
                .putShort((short) capabilities)
                .putLong(from.nodeId())
                .putLong(from.diskId())
                .putLong(to.nodeId())
                .putLong(to.diskId())
                .putLong(term);
        CRC32C checksum = new CRC32C();
        checksum.update(head.position(FrameCodec.CHECKED_FROM));
        checksum.update(body.duplicate());
        head.rewind().putInt(FrameCodec.CHECKSUM_AT, (int) checksum.getValue());
        return new ByteBuffer[] {head, body.slice()};
    }
}
