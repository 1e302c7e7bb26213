package dev.seaworthy.server.watch;

/**
 * The transport of one client's watches. The watch core identifies a stream by this object, and calls it on the core's
 * thread until the stream has ended. No method may block or call the core.
 */
public interface WatchStream {
    /**
     * Whether flow control allows more replies. That means that little is left in memory of those that were flushed.
     * After a false result, {@link WatchCore#onCredit} must follow.
     */
    boolean hasCredit();

    /** Queues a reply, with or without credit. The core overdraws by at most one batch or one answer to a request. */
    void send(WatchReply reply);

    /**
     * Whether the protocol can carry a large reply in one message.
     *
     * @param bytesMax an upper bound on the size of its events
     */
    default boolean canCarry(WatchReply.Events reply, long bytesMax) {
        return true;
    }

    /** Passes the queued replies, if any, to the network. */
    void flush();

    /** Allows one more call of {@link WatchCore#onCommand}. */
    void readNext();

    /**
     * Ends the stream without an error: the client has half-closed it, and it has no watch left.
     * {@link WatchCore#removeStream} must follow when the client has read the rest, or has gone.
     */
    void complete();

    /** Ends the stream with an error after which clients resume, and discards the replies that were not read. */
    void abort();
}
