package dev.seaworthy.service.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpRequestDecoder;
import java.util.List;

/**
 * Decodes one request at a time. What a client sends ahead waits as the bytes that it is, and reading never pauses, so
 * that a client that leaves is noticed. One that sends too much ahead is disconnected.
 */
final class OneRequest extends HttpRequestDecoder {
    /** Clients should send nothing behind a request that changes something, so this is ample. */
    private static final int AHEAD_BYTES_MAX = 64 << 10;

    private static final int LINE_BYTES_MAX = 4_096;

    private ChannelHandlerContext context;
    private boolean paused;

    OneRequest() {
        super(new HttpDecoderConfig()
                .setMaxInitialLineLength(LINE_BYTES_MAX)
                .setMaxHeaderSize(HttpDoor.HEADERS_BYTES_MAX));
    }

    @Override
    public void handlerAdded(ChannelHandlerContext added) {
        context = added;
    }

    /** The current request is complete; the next one waits. */
    void pause() {
        paused = true;
    }

    /** The current request is answered. */
    void resume() {
        paused = false;
        // What has arrived already is decoded now, or by the caller of the caller, if that is decode() itself.
        context.executor().execute(() -> {
            try {
                channelRead(context, Unpooled.EMPTY_BUFFER);
            } catch (Exception e) {
                context.fireExceptionCaught(e);
            }
        });
    }

    @Override
    protected void decode(ChannelHandlerContext same, ByteBuf arrived, List<Object> out) throws Exception {
        if (!paused) {
            super.decode(same, arrived, out);
        } else if (arrived.readableBytes() > AHEAD_BYTES_MAX) {
            arrived.skipBytes(arrived.readableBytes());
            ChannelFuture unused = context.close();
        }
    }
}
