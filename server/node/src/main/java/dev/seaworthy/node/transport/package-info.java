/**
 * Carries frames between members over TCP, using Netty.
 *
 * <p>Each node opens a connection to every other member and writes only frames on it, so two nodes are linked by two
 * connections, one for each direction. A connection begins with a handshake
 * ({@link dev.seaworthy.node.transport.Handshake}): both sides state their cluster, node and disk, and the connecting
 * side also states which member it expects. Any mismatch is refused with a verdict and a line in the log. The engine's
 * frames follow, each with its own length. Four zero bytes in place of a length are a keep-alive probe, and also its
 * reply.
 *
 * <ul>
 *   <li>Delivery is not guaranteed. Frames are dropped if they do not fit into a peer's queue or have waited through a
 *       failed connection attempt; {@link dev.seaworthy.engine.wire.FrameRank} defines which are dropped first, and
 *       why.
 *   <li>A delivered frame is complete, has a correct checksum, comes from the member that owns the connection, and is
 *       addressed to this one.
 *   <li>Callers are not checked against the configuration or against the addresses known here: a member that lags does
 *       not know which members have joined or been replaced. The core judges each message instead. The hello contains
 *       the address on which the caller listens, so that this node can answer.
 *   <li>Memory is bounded: a frame by its length field, before any of it is stored; connections in their handshake by
 *       number, time and the size of a hello; peers by one connection each; queues by frames and bytes. If the replica
 *       does not keep up, connections are not read.
 *   <li>With TLS, only peers with a certificate of the authorities can connect. Without it, anyone who can reach the
 *       port and knows the cluster id can, so the port is on the loopback interface by default.
 *       {@link dev.seaworthy.node.transport.PeerPortOptions#tlsOptional} protects no more than plaintext.
 * </ul>
 *
 * <p>Start reading at {@link dev.seaworthy.node.transport.NettyTransport}.
 */
package dev.seaworthy.node.transport;
