package dev.seaworthy.node.transport;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoEventLoop;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.util.concurrent.RejectedExecutionHandlers;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;

/** An event loop group with one thread, which alternates between connections and tasks. Loads only on Netty 4.2. */
final class TimeSlicedLoop extends MultiThreadIoEventLoopGroup {
    /**
     * How long a busy task queue may keep the loop from reading connections. Netty's default of one second is long
     * enough to trigger an election.
     */
    private static final long TASKS_MILLIS = 1;

    private TimeSlicedLoop(ThreadFactory threads) {
        super(1, threads, Sockets.handlers());
    }

    static EventLoopGroup create(ThreadFactory threads) {
        return new TimeSlicedLoop(threads);
    }

    @Override
    protected IoEventLoop newChild(Executor executor, IoHandlerFactory handlers, Object... nothing) {
        return new SingleThreadIoEventLoop(
                this, executor, handlers, Integer.MAX_VALUE, RejectedExecutionHandlers.reject(), TASKS_MILLIS);
    }
}
