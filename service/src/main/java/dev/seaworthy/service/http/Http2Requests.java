package dev.seaworthy.service.http;

import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.netty.handler.codec.http2.Http2Headers;

/** Sees the frames of an HTTP/2 connection before gRPC does. Used only by the connection's thread. */
final class Http2Requests extends Http2FrameListenerDecorator {
    private Http2Requests(Http2ConnectionHandler grpc) {
        super(grpc.decoder().frameListener());
    }

    static void install(Http2ConnectionHandler grpc) {
        grpc.decoder().frameListener(new Http2Requests(grpc));
    }

    @Override
    public void onHeadersRead(
            ChannelHandlerContext context,
            int streamId,
            Http2Headers headers,
            int dependency,
            short weight,
            boolean exclusive,
            int padding,
            boolean endStream)
            throws Http2Exception {
        IncrementalGrpc.addStreamId(headers, streamId);
        super.onHeadersRead(context, streamId, headers, dependency, weight, exclusive, padding, endStream);
    }
}
