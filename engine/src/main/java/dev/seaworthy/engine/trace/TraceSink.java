package dev.seaworthy.engine.trace;

import org.jetbrains.annotations.ApiStatus;

/** Receives the events of one replica in order, on the replica's thread. */
@ApiStatus.Internal
public interface TraceSink {
    /** Receives the next event. Must not block. */
    void accept(TraceEvent event);
}
