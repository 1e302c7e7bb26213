package dev.seaworthy.node.transport;

import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.io.IOException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles failures of a listening channel to accept connections, for example because the process has no file
 * descriptors left: connections wait in the operating system, and are tried again after a pause, because an immediate
 * attempt would fail the same way. Used only by the channel's thread.
 */
final class AcceptPause extends ChannelInboundHandlerAdapter {
    private static final Logger LOG = LoggerFactory.getLogger(AcceptPause.class);
    private static final long PAUSE_MILLIS = 100;
    private static final long WARNING_NANOS = TimeUnit.MINUTES.toNanos(1);

    private long warnedNanos = System.nanoTime() - WARNING_NANOS;

    @Override
    public void exceptionCaught(ChannelHandlerContext listening, Throwable cause) {
        if (!(cause instanceof IOException)) {
            listening.fireExceptionCaught(cause);
            return;
        }
        ChannelConfig config = listening.channel().config();
        config.setAutoRead(false);
        ScheduledFuture<?> _ =
                listening.executor().schedule(() -> config.setAutoRead(true), PAUSE_MILLIS, TimeUnit.MILLISECONDS);
        long now = System.nanoTime();
        if (now - warnedNanos >= WARNING_NANOS) {
            warnedNanos = now;
            LOG.warn(
                    "connections to {} have to wait, because none can be accepted now: {}",
                    listening.channel().localAddress(),
                    Diagnosis.wordsOf(cause));
        }
    }
}
