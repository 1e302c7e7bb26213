package dev.seaworthy.service.ops;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/**
 * The open connections of one {@link OpsServer}: at most {@value #CONNECTIONS_MAX}, each for at most
 * {@value #LIFE_SECONDS} s. If another one arrives, the oldest connection without a request is closed; if there is
 * none, the new one is. Used only by the server's thread.
 */
final class OpsConnections {
    static final int CONNECTIONS_MAX = 32;
    /** The time from connecting to the last byte of the response, however slow the caller is. */
    static final int LIFE_SECONDS = 20;

    /** The connections, oldest first, and whether each has sent its request. */
    private final Map<Channel, Boolean> hasRequest = new LinkedHashMap<>();

    void onOpened(Channel channel) {
        if (hasRequest.size() >= CONNECTIONS_MAX && !closeOldestIdle()) {
            close(channel);
            return;
        }
        hasRequest.put(channel, false);
        // This is the only timeout; neither a slow request nor a slow reader extends it.
        ScheduledFuture<?> end = channel.eventLoop().schedule(() -> close(channel), LIFE_SECONDS, TimeUnit.SECONDS);
        ChannelFuture _ = channel.closeFuture().addListener(closed -> {
            end.cancel(false);
            hasRequest.remove(channel);
        });
    }

    void onRequest(Channel channel) {
        hasRequest.computeIfPresent(channel, (same, before) -> true);
    }

    private static void close(Channel channel) {
        var _ = channel.close();
    }

    private boolean closeOldestIdle() {
        Iterator<Map.Entry<Channel, Boolean>> oldest = hasRequest.entrySet().iterator();
        while (oldest.hasNext()) {
            Map.Entry<Channel, Boolean> next = oldest.next();
            if (!next.getValue()) {
                oldest.remove();
                close(next.getKey());
                return true;
            }
        }
        return false;
    }
}
