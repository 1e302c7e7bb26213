package dev.seaworthy.service.http;

import io.netty.buffer.ByteBuf;

/**
 * Finds where gRPC's messages end in a stream of bytes. Each follows a flag and its length as 32 bits. Not thread-safe.
 */
final class GrpcMessageBoundaries {
    private static final int PREFIX_BYTES = 1 + Integer.BYTES;

    private int prefixBytes;
    private long contentBytesLeft;

    /**
     * Follows the next bytes without consuming them. Returns how many come after the last end in them; -1 if there is
     * none.
     */
    int bytesAfterLastEnd(ByteBuf data) {
        int after = -1;
        for (int at = data.readerIndex(); at < data.writerIndex(); ) {
            if (prefixBytes < PREFIX_BYTES) {
                contentBytesLeft = prefixBytes++ == 0 ? 0 : contentBytesLeft << Byte.SIZE | data.getUnsignedByte(at);
                at++;
            } else {
                int content = (int) Math.min(contentBytesLeft, data.writerIndex() - at);
                contentBytesLeft -= content;
                at += content;
            }
            if (prefixBytes == PREFIX_BYTES && contentBytesLeft == 0) {
                prefixBytes = 0;
                after = data.writerIndex() - at;
            }
        }
        return after;
    }
}
