package dev.seaworthy.engine.host;

import java.io.IOException;
import java.util.function.Consumer;

/**
 * A custom network between members. It may lose, duplicate, delay and reorder messages, but delivers each one whole,
 * and delivers again once a member is reachable, also after that has restarted.
 *
 * <p>The node checks checksums, cluster ids, disk ids and releases. Addressing, authentication and encryption are up to
 * the transport: any sender can act as a member. An object serves one start of one node. Test an implementation with
 * {@code PeerTransportContract} from {@code seaworthy-junit}.
 */
public interface PeerTransport extends AutoCloseable {
    /**
     * Begins to receive. Called once, before {@link #send}.
     *
     * @param receiver takes each message for this node, on any threads, and does not block. The array must not be
     *     changed afterwards
     */
    void start(Consumer<byte[]> receiver) throws IOException;

    /**
     * Sends a message, or drops it if the node is unknown, unreachable or too slow. Called on the replica's thread, so
     * it must not block; an exception halts the member.
     *
     * @param message belongs to the transport. It may exceed the largest command or snapshot chunk by its headers
     */
    void send(long nodeId, byte[] message);

    /** Frees all resources. Called once after the last {@link #send}, also if {@link #start} has failed. */
    @Override
    void close();
}
