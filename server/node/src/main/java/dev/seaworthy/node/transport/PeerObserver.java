package dev.seaworthy.node.transport;

import java.time.Instant;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/** Observes the traffic with other nodes, on the transport's thread. Not part of the supported API. */
@ApiStatus.Internal
public interface PeerObserver {
    /** Ignores all events. */
    PeerObserver NONE = new PeerObserver() {};

    /**
     * The transport uses TLS. Called once, by the thread that starts it.
     *
     * @param expiry tells any thread when the certificates that are then in use expire
     */
    default void onEncrypted(Supplier<Instant> expiry) {}

    /** A frame was written. */
    default void onSent(long nodeId, long bytes) {}

    /** A frame has arrived. */
    default void onReceived(long nodeId, long bytes) {}

    /** The connection to a member was lost, or could not be made. */
    default void onSendFailed(long nodeId) {}

    /** A keep-alive probe was answered. */
    default void onRoundTrip(long nodeId, long nanos) {}
}
