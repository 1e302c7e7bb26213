package dev.seaworthy.node.transport;

import dev.seaworthy.engine.core.Member;
import java.util.List;

/**
 * The state of a transport at one moment. All counters start when it is opened.
 *
 * @param accepted incoming connections that were accepted
 * @param refused handshakes refused by this node or by the other side
 * @param hostile connections closed because of bytes that no member sends
 * @param timedOut connections closed because nothing arrived
 * @param crowdedOut connections closed because there were too many
 * @param connected outgoing connections that were accepted
 * @param connectFailed failed connection attempts, including refused ones
 * @param framesSent frames handed to the operating system, for all peers
 * @param bytesSent their bytes
 * @param framesReceived complete frames received
 * @param bytesReceived their bytes
 * @param framesDropped frames dropped before they were sent
 * @param inbound the members with an open connection to this node
 * @param peers the peers to which this node sends
 */
public record TransportStatus(
        long accepted,
        long refused,
        long hostile,
        long timedOut,
        long crowdedOut,
        long connected,
        long connectFailed,
        long framesSent,
        long bytesSent,
        long framesReceived,
        long bytesReceived,
        long framesDropped,
        List<Member> inbound,
        List<Peer> peers) {

    /**
     * A peer to which this node sends.
     *
     * @param member the peer
     * @param address its known address, or null
     * @param connected whether frames can be sent
     * @param queuedBytes how many bytes wait for the connection
     * @param trouble why the last connection or attempt ended; empty if none has
     */
    public record Peer(Member member, HostPort address, boolean connected, long queuedBytes, String trouble) {}
}
