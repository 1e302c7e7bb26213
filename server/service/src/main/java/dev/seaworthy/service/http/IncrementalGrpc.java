package dev.seaworthy.service.http;

import dev.seaworthy.etcd.KVGrpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Stream;
import java.nio.channels.ClosedChannelException;
import java.util.concurrent.CompletableFuture;

/**
 * Sends the incremental responses of one gRPC connection. gRPC's framer would copy a whole message to direct memory, so
 * gRPC sends only the call's headers and trailers, and the DATA frames between them go directly to its HTTP/2 encoder.
 *
 * <p>gRPC does not flush the headers of a unary call, and does not end one without a message. The methods that can have
 * such responses are therefore registered as server-streaming, which is the same on the wire. Thread-safe.
 */
public record IncrementalGrpc(Http2ConnectionHandler grpc, Channel channel) implements IncrementalResponse.Factory {
    private static final String RANGE = KVGrpc.getRangeMethod().getFullMethodName();
    private static final String TXN = KVGrpc.getTxnMethod().getFullMethodName();

    /** Whether this is a unary method whose response may be incremental. */
    public static boolean supports(MethodDescriptor<?, ?> method) {
        return method.getFullMethodName().equals(RANGE)
                || method.getFullMethodName().equals(TXN);
    }

    /** The type with which a method has to be registered with the gRPC server. */
    public static MethodDescriptor.MethodType registeredType(MethodDescriptor<?, ?> method) {
        return supports(method) ? MethodDescriptor.MethodType.SERVER_STREAMING : method.getType();
    }

    @Override
    public IncrementalResponse open(ServerCall<?, ?> call, Metadata headers, int bytes) {
        int streamId = StreamIds.of(headers);
        call.sendHeaders(new Metadata());
        return new IncrementalProtobuf(bytes, part -> {
            CompletableFuture<Void> sent = new CompletableFuture<>();
            channel.eventLoop().execute(() -> write(streamId, part, sent));
            return sent;
        });
    }

    private void write(int streamId, ByteBuf part, CompletableFuture<Void> sent) {
        Http2Stream stream = grpc.connection().stream(streamId);
        ChannelHandlerContext context = channel.pipeline().context(grpc);
        if (stream == null || context == null) {
            sent.completeExceptionally(new ClosedChannelException());
        } else if (!stream.isHeadersSent()) {
            // They are in gRPC's write queue, whose task has been scheduled behind this one.
            channel.eventLoop().execute(() -> write(streamId, part, sent));
        } else {
            ChannelFuture _ = grpc.encoder()
                    .writeData(context, streamId, part, 0, false, context.newPromise())
                    .addListener(done -> {
                        if (done.isSuccess()) {
                            sent.complete(null);
                        } else {
                            sent.completeExceptionally(done.cause());
                        }
                    });
            channel.flush();
        }
    }
}
