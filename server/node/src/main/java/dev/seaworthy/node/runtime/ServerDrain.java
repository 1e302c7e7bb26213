package dev.seaworthy.node.runtime;

import dev.seaworthy.engine.host.ShutdownSequence;

/** The phases of a {@link ShutdownSequence} that the server around a node performs. Not part of the supported API. */
public interface ServerDrain {
    /** For a node without a server. */
    ServerDrain NONE = new ServerDrain() {};

    /** Accepts no more calls, and waits until none is running or the time is over. */
    default void awaitCalls(long nanos) throws InterruptedException {}

    /** Waits until no forwarded write is pending, or the time is over. */
    default void awaitForwardedWrites(long nanos) throws InterruptedException {}
}
