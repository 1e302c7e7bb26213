package dev.seaworthy.engine.wire;

import java.nio.ByteBuffer;

/** Makes the beginnings of frames. */
public final class RankedFrames {
    private RankedFrames() {}

    /** One of this rank, which differs from those with other numbers. Data is a snapshot chunk. */
    public static ByteBuffer[] of(FrameRank rank, long number) {
        byte type = switch (rank) {
            case SERVICE -> FrameCodec.SERVICE;
            case HEARTBEAT -> FrameCodec.APPEND_ENTRIES;
            case ACKNOWLEDGEMENT -> FrameCodec.APPEND_ENTRIES_REPLY;
            case DATA -> FrameCodec.INSTALL_SNAPSHOT;
            case ONCE -> FrameCodec.REQUEST_VOTE;
        };
        return new ByteBuffer[] {
            ByteBuffer.allocate(FrameCodec.HEAD_BYTES + FrameCodec.APPEND_BODY_BYTES)
                    .putLong(0, number)
                    .put(FrameCodec.TYPE_AT, type)
        };
    }
}
