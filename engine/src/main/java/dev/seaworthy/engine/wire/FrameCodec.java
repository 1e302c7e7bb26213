package dev.seaworthy.engine.wire;

import dev.seaworthy.engine.core.Message;
import java.nio.ByteBuffer;

/**
 * Encodes messages as frames and decodes them. The package description specifies the format. Stateless and thread safe.
 */
public final class FrameCodec {
    /** Size in bytes of the length field at the start of every frame. */
    public static final int LENGTH_BYTES = 4;

    /** Size in bytes of the largest frame, including its length field: 64 MiB. */
    public static final int FRAME_BYTES_MAX = 64 << 20;

    /**
     * Largest term, index, sequence, incarnation, cluster time or size in a frame. Leaves the receiver headroom to add
     * to them without overflow.
     */
    public static final long NUMBER_MAX = Long.MAX_VALUE >>> 1;

    /** All capability bits that fit into a frame. */
    public static final int CAPABILITIES_MAX = 0xFFFF;

    /** Returned by {@link #frameLength} if the length field is incomplete. */
    public static final int LENGTH_UNKNOWN = -1;

    static final byte VERSION = 1;

    static final byte PRE_VOTE = 1;
    static final byte PRE_VOTE_REPLY = 2;
    static final byte REQUEST_VOTE = 3;
    static final byte REQUEST_VOTE_REPLY = 4;
    static final byte APPEND_ENTRIES = 5;
    static final byte APPEND_ENTRIES_REPLY = 6;
    static final byte INSTALL_SNAPSHOT = 7;
    static final byte INSTALL_SNAPSHOT_REPLY = 8;
    static final byte TIMEOUT_NOW = 9;
    static final byte READ_INDEX = 10;
    static final byte READ_INDEX_REPLY = 11;
    static final byte SERVICE = 12;
    static final byte EXTENSION = 13;

    /** Encodes "no incarnation" in {@code AppendEntries.recovered}. */
    static final long NO_INCARNATION = -1;

    /** Offset of the checksum. */
    static final int CHECKSUM_AT = LENGTH_BYTES;

    /** Offset of the first byte that the checksum covers. */
    static final int CHECKED_FROM = CHECKSUM_AT + 4;

    static final int TYPE_AT = CHECKED_FROM + 1;

    static final int MEMBER_BYTES = 2 * Long.BYTES;
    static final int ENTRY_ID_BYTES = 2 * Long.BYTES;
    static final int FLAG_BYTES = 1;

    static final int HEAD_BYTES = CHECKED_FROM + 1 + 1 + 2 + 2 * MEMBER_BYTES + Long.BYTES;

    /** Only the term follows it in the head. */
    private static final int RECIPIENT_DISK_AT = HEAD_BYTES - 2 * Long.BYTES;

    static final int PRE_VOTE_BODY_BYTES = ENTRY_ID_BYTES;
    static final int REQUEST_VOTE_BODY_BYTES = ENTRY_ID_BYTES + FLAG_BYTES;
    static final int VOTE_REPLY_BODY_BYTES = FLAG_BYTES;
    static final int APPEND_REPLY_BODY_BYTES = FLAG_BYTES + Long.BYTES + ENTRY_ID_BYTES + 2 * Long.BYTES;
    static final int SNAPSHOT_REPLY_BODY_BYTES = ENTRY_ID_BYTES + Long.BYTES + FLAG_BYTES + Long.BYTES;
    static final int TIMEOUT_NOW_BODY_BYTES = ENTRY_ID_BYTES;
    static final int READ_INDEX_BODY_BYTES = 2 * Long.BYTES;
    static final int READ_INDEX_REPLY_BODY_BYTES = 3 * Long.BYTES;
    /** Size of an AppendEntries body up to its entries. */
    static final int APPEND_BODY_BYTES = ENTRY_ID_BYTES + 3 * Long.BYTES + Integer.BYTES;
    /** Size of an entry without its payload. */
    static final int ENTRY_BYTES = 2 * Long.BYTES + 1 + Integer.BYTES;
    /** Size of an InstallSnapshot body up to its configuration. */
    static final int SNAPSHOT_BODY_BYTES = ENTRY_ID_BYTES + 6 * Long.BYTES + 2 * Integer.BYTES;

    /** Size of the smallest frame, a vote reply. */
    static final int FRAME_BYTES_MIN = HEAD_BYTES + VOTE_REPLY_BODY_BYTES;

    private FrameCodec() {}

    /**
     * Encodes a message as a frame, in buffers to be written in order. The first buffer holds the head and the body.
     * Each non-empty entry payload, or the snapshot chunk, follows in a buffer of its own, wrapped rather than copied.
     * The buffers must not be modified.
     *
     * @param message its entries, if any, must be an {@link dev.seaworthy.engine.entry.EntryBatch}; its chunk, unless
     *     empty, a {@link dev.seaworthy.engine.entry.SnapshotChunk}
     * @param capabilities the capabilities of this node, as {@link dev.seaworthy.engine.core.Capabilities} bits
     * @throws IllegalArgumentException if the frame would be larger than {@link #FRAME_BYTES_MAX}, if entries lack
     *     their payloads or a chunk its bytes, or if capabilities exceed {@link #CAPABILITIES_MAX}
     */
    public static ByteBuffer[] encode(Message message, int capabilities) {
        return new FrameEncoder(capabilities).encode(message);
    }

    /**
     * Decodes a frame. Copies each payload once, keeps no reference to the buffer and does not move its position.
     *
     * @param frame exactly one frame, including its length field, between position and limit
     * @throws FrameException if the bytes are not a valid frame
     */
    public static Frame decode(ByteBuffer frame) throws FrameException {
        return new FrameDecoder(frame).decode();
    }

    /**
     * Returns the size in bytes, including the length field, of the frame that begins at the buffer's position.
     * Transports use it to split a stream into frames. Reads only the length field and does not move the position.
     *
     * @return {@link #LENGTH_UNKNOWN} if fewer than {@link #LENGTH_BYTES} bytes are available
     * @throws FrameException if the length is out of range; the stream cannot be split any further
     */
    public static int frameLength(ByteBuffer stream) throws FrameException {
        if (stream.remaining() < LENGTH_BYTES) {
            return LENGTH_UNKNOWN;
        }
        // Byte by byte, because the caller's buffer may have any byte order.
        int at = stream.position();
        int following = (stream.get(at) & 0xFF) << 24
                | (stream.get(at + 1) & 0xFF) << 16
                | (stream.get(at + 2) & 0xFF) << 8
                | stream.get(at + 3) & 0xFF;
        if (following < FRAME_BYTES_MIN - LENGTH_BYTES || following > FRAME_BYTES_MAX - LENGTH_BYTES) {
            throw new FrameException(
                    0,
                    "a length between " + (FRAME_BYTES_MIN - LENGTH_BYTES) + " and " + (FRAME_BYTES_MAX - LENGTH_BYTES),
                    Integer.toString(following));
        }
        return LENGTH_BYTES + following;
    }

    /** Whether a frame, or its first buffer, says that it is an AppendEntriesReply. */
    public static boolean isAppendReply(ByteBuffer first) {
        return first.get(first.position() + TYPE_AT) == APPEND_ENTRIES_REPLY;
    }

    /** Whether a frame, or its first buffer, says that its recipient has this disk id. */
    public static boolean isForDisk(ByteBuffer first, long diskId) {
        return first.remaining() >= HEAD_BYTES && first.getLong(first.position() + RECIPIENT_DISK_AT) == diskId;
    }

    /** Whether a frame carries a chunk of a snapshot, given the first of the buffers from {@link #encode}. */
    public static boolean isSnapshotChunk(ByteBuffer first) {
        return first.get(first.position() + TYPE_AT) == INSTALL_SNAPSHOT;
    }
}
