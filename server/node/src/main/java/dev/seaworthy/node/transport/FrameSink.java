package dev.seaworthy.node.transport;

import java.nio.ByteBuffer;
import org.jetbrains.annotations.ApiStatus;

/** Receives frames. */
@ApiStatus.Internal
public interface FrameSink {
    /**
     * Takes a complete frame whose checksum is correct. Called by the transport's thread; must not block.
     *
     * @return false if the frame was accepted, but no more should be read until {@link NettyTransport#resume}
     */
    boolean accept(ByteBuffer frame);
}
