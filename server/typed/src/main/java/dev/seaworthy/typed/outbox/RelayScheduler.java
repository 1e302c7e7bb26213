package dev.seaworthy.typed.outbox;

import java.util.concurrent.Executor;

/** Runs the work of a server's relays: on {@link RelayThreads}, or in a simulation. */
public interface RelayScheduler extends Executor {
    /** Runs a step soon. Steps run one at a time, and never block. */
    @Override
    void execute(Runnable step);

    /** The same after so many milliseconds. */
    void schedule(long millis, Runnable step);

    /** Runs the handler of an outbox, which may block without delaying those of other outboxes. */
    void runHandler(String outbox, Runnable handler);

    /** Logs a failed delivery. The cause may be null. */
    void warn(String line, Throwable cause);
}
