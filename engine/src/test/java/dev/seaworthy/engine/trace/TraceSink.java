package dev.seaworthy.engine.trace;

/** Receives the events of one replica in order, on the replica's thread. */
public interface TraceSink {
    /** Receives the next event. Must not block. */
    void accept(TraceEvent event);
}
