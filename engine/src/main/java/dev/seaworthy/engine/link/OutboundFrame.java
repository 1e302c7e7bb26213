package dev.seaworthy.engine.link;

import java.nio.ByteBuffer;

/** A whole frame for a peer. */
@FunctionalInterface
public interface OutboundFrame {
    /** Its buffers, to be written in order and not to be changed. */
    ByteBuffer[] parts();

    /** Its size. */
    default int bytes() {
        int bytes = 0;
        for (ByteBuffer part : parts()) {
            bytes += part.remaining();
        }
        return bytes;
    }
}
