package dev.seaworthy.service.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufInputStream;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.handler.stream.ChunkedStream;

/**
 * Passes large answers on as streams, from which a {@link io.netty.handler.stream.ChunkedWriteHandler} takes only as
 * much as the client reads. A socket would copy each of them as a whole to direct memory, of which there is less.
 */
final class ChunkedResponseEncoder extends ChannelOutboundHandlerAdapter {
    private static final int PIECE_BYTES = 64 << 10;

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        boolean large = message instanceof ByteBuf bytes && bytes.readableBytes() > PIECE_BYTES;
        var _ = context.write(
                large ? new ChunkedStream(new ByteBufInputStream((ByteBuf) message, true), PIECE_BYTES) : message,
                promise);
    }
}
