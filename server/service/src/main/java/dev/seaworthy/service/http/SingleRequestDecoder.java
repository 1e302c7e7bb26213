package dev.seaworthy.service.http;

import dev.seaworthy.service.ops.HttpConventions;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.http.HttpRequestDecoder;
import java.util.List;

/**
 * Decodes one request at a time. What a client sends ahead waits as the bytes that it is, and reading never pauses, so
 * that a client that leaves is noticed. One that sends too much ahead is disconnected.
 */
final class SingleRequestDecoder extends HttpRequestDecoder {
    /** Clients should send nothing behind a request that changes something, so this is ample. */
    private static final int AHEAD_BYTES_MAX = 64 << 10;

    private static final int LINE_BYTES_MAX = 4_096;

    private ChannelHandlerContext context;
    private boolean paused;

    SingleRequestDecoder() {
        super(HttpConventions.decoderConfig(LINE_BYTES_MAX, HttpGateway.HEADERS_BYTES_MAX));
    }

    @Override
    public void handlerAdded(ChannelHandlerContext added) {
        context = added;
    }

    /** The current request is complete; the next one waits. */
    void pause() {
        paused = true;
    }

    /**
     * The current request is answered.
     *
     * @param decoded runs when what has arrived so far has been decoded, up to the end of the next request
     */
    void resume(Runnable decoded) {
        paused = false;
        // What has arrived already is decoded now, or by the caller of the caller, if that is decode() itself.
        context.executor().execute(() -> {
            try {
                channelRead(context, Unpooled.EMPTY_BUFFER);
                decoded.run();
            } catch (Exception e) {
                context.fireExceptionCaught(e);
            }
        });
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext same, Object event) throws Exception {
        if (event instanceof ChannelInputShutdownEvent) {
            // Netty's decoder would discard the requests that wait.
            same.fireUserEventTriggered(event);
        } else {
            super.userEventTriggered(same, event);
        }
    }

    @Override
    protected void decode(ChannelHandlerContext same, ByteBuf arrived, List<Object> out) throws Exception {
        if (!paused) {
            super.decode(same, arrived, out);
        } else if (arrived.readableBytes() > AHEAD_BYTES_MAX) {
            arrived.skipBytes(arrived.readableBytes());
            var _ = context.close();
        }
    }
}
