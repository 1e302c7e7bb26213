package dev.seaworthy.sim.client;

/** A client as its run sees it. Times are virtual nanoseconds. */
public sealed interface SimClient permits Client, LibraryClient {
    /** Schedules the client's first operation. */
    void start(long now);

    /** A node's reply arrives; it may be late, duplicated, or for an operation given up long ago. */
    void onReply(long now, int node, ClientReply reply);

    /** A wake-up that the client requested is due; false if it is obsolete. */
    boolean onWake(long now, long token);

    /** Since when the client has been waiting for an answer; -1 if it is not waiting. */
    long waitsSince();

    /** Whether the client has completed all its operations. */
    boolean isDone();
}
