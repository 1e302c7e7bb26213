package dev.seaworthy.engine.host;

import dev.seaworthy.engine.core.Member;
import java.nio.ByteBuffer;

/**
 * Sends frames to other replicas. It may lose, duplicate, delay and reorder frames, but delivers each one whole. Frames
 * to an unknown member are dropped. Called on the replica's thread, so it must not block.
 */
public interface Transport {
    /**
     * Sends one frame.
     *
     * @param to the receiving member; a node whose disk has since been replaced ignores the frame
     * @param frame the parts of the frame, in order, each from its position to its limit. They must not be changed and
     *     should be written without copying
     */
    void send(Member to, ByteBuffer[] frame);

    /**
     * Whether a snapshot chunk of so many bytes may be read and sent now, for rate limiting. After a refusal, the
     * replica asks again with its next heartbeat.
     */
    default boolean admitsChunk(Member to, int bytes) {
        return true;
    }
}
