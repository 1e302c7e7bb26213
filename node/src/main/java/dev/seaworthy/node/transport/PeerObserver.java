package dev.seaworthy.node.transport;

/** Observes the traffic with other nodes, on the transport's thread. Not part of the supported API. */
public interface PeerObserver {
    /** Ignores all events. */
    PeerObserver NONE = new PeerObserver() {};

    /** A frame was written. */
    default void onSent(long nodeId, long bytes) {}

    /** A frame has arrived. */
    default void onReceived(long nodeId, long bytes) {}

    /** The connection to a member was lost, or could not be made. */
    default void onSendFailed(long nodeId) {}

    /** A keep-alive probe was answered. */
    default void onRoundTrip(long nodeId, long nanos) {}
}
