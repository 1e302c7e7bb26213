package dev.seaworthy.node.transport;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.wire.FrameCodec;
import org.jetbrains.annotations.ApiStatus;

/**
 * The identity that a node presents to others.
 *
 * @param clusterId the cluster id; members of different clusters never communicate
 * @param member the node id and disk id
 * @param capabilities the features its release supports, as {@link dev.seaworthy.engine.core.Capabilities} bits
 */
@ApiStatus.Internal
public record Identity(long clusterId, Member member, int capabilities) {
    public Identity {
        if ((capabilities & ~FrameCodec.CAPABILITIES_MAX) != 0) {
            throw new IllegalArgumentException("capabilities are 16 bits, not " + Integer.toHexString(capabilities));
        }
    }
}
