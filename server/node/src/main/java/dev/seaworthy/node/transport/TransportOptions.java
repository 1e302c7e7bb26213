package dev.seaworthy.node.transport;

import dev.seaworthy.engine.wire.FrameCodec;
import java.time.Duration;

/**
 * Limits and timeouts of a transport.
 *
 * @param handshakeTimeout how long a connection may take from its first packet to the end of the handshake
 * @param keepAlive how often the connecting side probes the other
 * @param idleTimeout how long a connection may be silent before it counts as dead
 * @param backOffMin the pause after the first failed connection attempt; doubles with each further failure
 * @param backOffMax the longest such pause
 * @param queuedFramesMax how many frames may wait for one peer
 * @param queuedBytesMax how many bytes may wait for one peer; a single frame may exceed it. A host of many groups has
 *     that much for entries and chunks, as much again for all else, and no limit on the number of frames
 * @param frameBytesMax the largest frame accepted; the limits of all members must keep their frames within it
 * @param strangersMax how many incoming connections may be in their handshake; beyond that, the oldest are closed
 * @param connectionsMax how many incoming connections may be open after their handshake
 */
public record TransportOptions(
        Duration handshakeTimeout,
        Duration keepAlive,
        Duration idleTimeout,
        Duration backOffMin,
        Duration backOffMax,
        int queuedFramesMax,
        long queuedBytesMax,
        int frameBytesMax,
        int strangersMax,
        int connectionsMax) {

    /**
     * Handshakes within 5 s, a probe every second, dead after 5 s, pauses of 50 ms to 2 s, 4,096 frames or 16 MiB
     * queued for each peer, frames of any size the format allows, 64 connections in their handshake, 256 peers.
     */
    public static final TransportOptions DEFAULT = new TransportOptions(
            Duration.ofSeconds(5),
            Duration.ofSeconds(1),
            Duration.ofSeconds(5),
            Duration.ofMillis(50),
            Duration.ofSeconds(2),
            4096,
            16L << 20,
            FrameCodec.FRAME_BYTES_MAX,
            64,
            256);

    public TransportOptions {
        if (keepAlive.isNegative() || keepAlive.isZero() || idleTimeout.compareTo(keepAlive) <= 0) {
            throw new IllegalArgumentException(
                    "need 0 < keepAlive < idleTimeout, got " + keepAlive + " and " + idleTimeout);
        }
        if (backOffMin.isNegative() || backOffMin.isZero() || backOffMax.compareTo(backOffMin) < 0) {
            throw new IllegalArgumentException(
                    "need 0 < backOffMin <= backOffMax, got " + backOffMin + " and " + backOffMax);
        }
        if (handshakeTimeout.isNegative() || handshakeTimeout.isZero()) {
            throw new IllegalArgumentException("handshakeTimeout is positive, not " + handshakeTimeout);
        }
        if (frameBytesMax < 1 || frameBytesMax > FrameCodec.FRAME_BYTES_MAX) {
            throw new IllegalArgumentException(
                    "frameBytesMax lies between 1 and " + FrameCodec.FRAME_BYTES_MAX + ", not at " + frameBytesMax);
        }
        if (queuedFramesMax < 1 || queuedBytesMax < 1 || strangersMax < 1 || connectionsMax < 1) {
            throw new IllegalArgumentException("bounds of queues and connections are at least 1");
        }
    }
}
