package dev.seaworthy.service.http;

import io.grpc.Metadata;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Stream;
import java.util.concurrent.RejectedExecutionException;

/** Resets the calls of one gRPC connection. */
record GrpcCallReset(Http2ConnectionHandler grpc, Channel channel) implements CallReset {
    @Override
    public void reset(Metadata headers) {
        int streamId = StreamIds.of(headers);
        try {
            channel.eventLoop().execute(() -> reset(streamId));
        } catch (RejectedExecutionException stopped) {
            // The connection has ended with its thread.
        }
    }

    private void reset(int streamId) {
        Http2Stream stream = grpc.connection().stream(streamId);
        ChannelHandlerContext context = channel.pipeline().context(grpc);
        if (stream == null || context == null) {
            return;
        }
        try {
            grpc.decoder().frameListener().onRstStreamRead(context, streamId, Http2Error.CANCEL.code());
        } catch (Http2Exception e) {
            grpc.onError(context, false, e);
        }
        // etcd's clients resume a watch after this code, but not after CANCEL or ENHANCE_YOUR_CALM.
        var _ = grpc.resetStream(context, streamId, Http2Error.INTERNAL_ERROR.code(), context.newPromise());
        // Netty would keep the queued frames until the socket has taken the reset.
        stream.close();
        channel.flush();
    }
}
