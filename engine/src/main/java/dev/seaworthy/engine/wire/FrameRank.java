package dev.seaworthy.engine.wire;

import java.nio.ByteBuffer;

/**
 * How expendable a frame is when a queue is full; lower ranks are dropped first. Every message may be lost, but some
 * losses cost more than others.
 */
public enum FrameRank {
    /** A {@link ServiceFrame}: its sender repeats it, and it must not displace the messages of the consensus. */
    SERVICE,
    /** An AppendEntries without entries: the next one, at most a heartbeat later, conveys the same or more. */
    HEARTBEAT,
    /** A reply to AppendEntries or InstallSnapshot: the next one acknowledges everything that this one does. */
    ACKNOWLEDGEMENT,
    /**
     * Entries or a snapshot chunk: the leader resends them once it notices the loss. Frames sent after a lost one are
     * useless until then, so the newest of these are dropped, not the oldest.
     */
    DATA,
    /** Votes, transfers and reads: they are sent once, and a loss can cost an election timeout. */
    ONCE;

    /** The last field before the entries. */
    private static final int ENTRY_COUNT_AT = FrameCodec.HEAD_BYTES + FrameCodec.APPEND_BODY_BYTES - Integer.BYTES;

    /** Returns the rank of a frame, given the first of the buffers from {@link FrameCodec#encode}. */
    public static FrameRank of(ByteBuffer first) {
        int at = first.position();
        return switch (first.get(at + FrameCodec.TYPE_AT)) {
            case FrameCodec.APPEND_ENTRIES -> first.getInt(at + ENTRY_COUNT_AT) == 0 ? HEARTBEAT : DATA;
            case FrameCodec.INSTALL_SNAPSHOT -> DATA;
            case FrameCodec.APPEND_ENTRIES_REPLY, FrameCodec.INSTALL_SNAPSHOT_REPLY -> ACKNOWLEDGEMENT;
            case FrameCodec.SERVICE, FrameCodec.EXTENSION -> SERVICE;
            default -> ONCE;
        };
    }
}
