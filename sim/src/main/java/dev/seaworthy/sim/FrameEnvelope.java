package dev.seaworthy.sim;

import dev.seaworthy.engine.core.Capabilities;
import java.nio.ByteBuffer;

/**
 * A frame in flight, with what a transport in production knows about its sender from the handshake or the envelope.
 *
 * @param capabilities those that the sender announces
 * @param required those that the sender required of its peers when it sent the frame
 */
record FrameEnvelope(ByteBuffer frame, int capabilities, int required) {
    boolean isCompatibleWith(NodeProcess receiver) {
        return Capabilities.areCompatible(
                receiver.capabilities(), receiver.requiredCapabilities(), capabilities, required);
    }
}
