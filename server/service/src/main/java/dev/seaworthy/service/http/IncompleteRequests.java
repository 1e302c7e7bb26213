package dev.seaworthy.service.http;

import dev.seaworthy.client.ExecutionTracker;
import io.grpc.Status;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2LocalFlowController;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.util.collection.IntObjectHashMap;
import io.netty.util.collection.IntObjectMap;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Charges the incomplete requests of an HTTP/2 connection to its {@link RequestMemory}, and rejects those that do not
 * fit, have stalled, or arrive slowly while others lack memory. gRPC buffers each message whole, and limits only its
 * size. Used only by the connection's thread.
 */
final class IncompleteRequests extends Http2FrameListenerDecorator {
    /** About what a call takes beyond its headers, and a buffer beyond its content. */
    private static final int CALL_BYTES = 1024;

    private static final int BUFFER_BYTES = 128;

    private final Http2ConnectionHandler connection;
    private final Routes routes;
    private final RequestMemory.Account memory;

    /** By stream id, the requests that the client has not ended. */
    private final IntObjectMap<Request> open = new IntObjectHashMap<>();

    /**
     * The requests that began in the current read. Most also end in it, so their headers are measured only after it.
     */
    private final List<Request> arrived = new ArrayList<>();

    private int lastStreamId;

    private static final class Request {
        private final int streamId;
        private final boolean isGrpc;

        /** Null unless it is a stream of messages in gRPC. */
        private final GrpcMessageBoundaries messages;

        /** Null once they have been measured, or need not be. */
        private Http2Headers headers;

        private long heldBytes;
        private boolean advanced;
        private boolean rejected;

        /** Null unless the rest of a message is awaited. */
        private Future<?> stallCheck;

        Request(int streamId, Http2Headers headers, Routes routes) {
            this.streamId = streamId;
            this.headers = headers;
            isGrpc = Http2Requests.isForGrpc(headers);
            messages = isGrpc && routes.takesGrpcStream(headers.path()) ? new GrpcMessageBoundaries() : null;
        }
    }

    private IncompleteRequests(Http2ConnectionHandler connection, Routes routes, RequestMemory.Account memory) {
        super(connection.decoder().frameListener());
        this.connection = connection;
        this.routes = routes;
        this.memory = memory;
    }

    static void install(Http2ConnectionHandler connection, Routes routes, RequestMemory.Account memory) {
        IncompleteRequests requests = new IncompleteRequests(connection, routes, memory);
        connection.decoder().frameListener(requests);
        connection.connection().addListener(new Http2ConnectionAdapter() {
            @Override
            public void onStreamClosed(Http2Stream stream) {
                requests.end(stream.id());
            }
        });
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
        if (streamId > lastStreamId && !endStream) {
            Request request = new Request(streamId, headers, routes);
            open.put(streamId, request);
            arrived.add(request);
            if (arrived.size() == 1) {
                context.executor().execute(() -> chargeHeaders(context));
            }
        }
        if (endStream) {
            end(streamId);
        }
        lastStreamId = Math.max(lastStreamId, streamId);
        super.onHeadersRead(context, streamId, headers, dependency, weight, exclusive, padding, endStream);
    }

    private void chargeHeaders(ChannelHandlerContext context) {
        for (Request request : arrived) {
            if (request.headers != null) {
                // gRPC's implementation of the headers cannot be iterated.
                boolean fits = charge(
                        context,
                        request,
                        CALL_BYTES + request.headers.toString().length());
                request.headers = null;
                if (fits && request.isGrpc && request.messages == null) {
                    onProgress(context, request);
                }
            }
        }
        arrived.clear();
    }

    @Override
    public int onDataRead(ChannelHandlerContext context, int streamId, ByteBuf data, int padding, boolean endStream)
            throws Http2Exception {
        Request request = open.get(streamId);
        if (request != null && request.rejected) {
            return data.readableBytes() + padding;
        }
        if (endStream) {
            end(streamId);
        }
        // An exchange of HTTP charges its body itself.
        int kept = request == null || endStream || !request.isGrpc ? 0 : keptBytes(request, data);
        if (kept == 0) {
            return super.onDataRead(
                    context, streamId, data.isReadable() ? data : Unpooled.EMPTY_BUFFER, padding, endStream);
        }
        if (!charge(context, request, data.readableBytes() + BUFFER_BYTES)) {
            return data.readableBytes() + padding;
        }
        onProgress(context, request);
        // The frame would keep the whole buffer in memory that it was read into, however small it is.
        ByteBuf copy = Unpooled.wrappedBuffer(ByteBufUtil.getBytes(data));
        try {
            return super.onDataRead(context, streamId, copy, padding, false);
        } finally {
            copy.release();
        }
    }

    /** gRPC passes each message of a stream on, but keeps a single message until the request ends. */
    private int keptBytes(Request request, ByteBuf data) {
        int after = request.messages == null ? -1 : request.messages.bytesAfterLastEnd(data);
        if (after < 0) {
            return data.readableBytes();
        }
        release(request);
        return after;
    }

    private boolean charge(ChannelHandlerContext context, Request request, int bytes) {
        boolean fits = memory.tryTake(bytes);
        if (fits) {
            request.heldBytes += bytes;
        } else {
            reject(context, request, RequestBodyBuffer.TOO_MANY);
        }
        return fits;
    }

    private void onProgress(ChannelHandlerContext context, Request request) {
        request.advanced = true;
        if (request.stallCheck == null) {
            scheduleCheck(context, request);
        }
    }

    /** Whether this member's backpressure keeps the client from sending. */
    private boolean isPaused(Request request) {
        Http2Connection streams = connection.connection();
        Http2LocalFlowController flow = streams.local().flowController();
        return Math.min(flow.windowSize(streams.stream(request.streamId)), flow.windowSize(streams.connectionStream()))
                <= 0;
    }

    private void scheduleCheck(ChannelHandlerContext context, Request request) {
        long refusals = memory.refusals();
        request.advanced = false;
        request.stallCheck = context.executor()
                .schedule(() -> checkStall(context, request, refusals), Exchange.REQUEST_SECONDS, TimeUnit.SECONDS);
    }

    private void checkStall(ChannelHandlerContext context, Request request, long earlierRefusals) {
        if (isPaused(request) || request.advanced && memory.refusals() == earlierRefusals) {
            scheduleCheck(context, request);
        } else {
            String why = request.advanced ? "arrives too slowly, and others need its memory" : "has stopped arriving";
            reject(context, request, Status.UNAVAILABLE.withDescription("seaworthy: the request " + why));
        }
    }

    private void reject(ChannelHandlerContext context, Request request, Status why) {
        request.rejected = true;
        release(request);
        Http2Stream stream = connection.connection().stream(request.streamId);
        // Trailers cannot overtake responses, and a client that does not read would keep the stream open.
        boolean answers = !stream.isTrailersSent()
                && stream.state().localSideOpen()
                && (request.isGrpc || !stream.isHeadersSent())
                && !connection.encoder().flowController().hasFlowControlled(stream);
        if (answers) {
            var _ = connection
                    .encoder()
                    .writeHeaders(context, stream.id(), response(request, stream, why), 0, true, context.newPromise());
        }
        try {
            super.onRstStreamRead(context, stream.id(), Http2Error.CANCEL.code());
        } catch (Http2Exception e) {
            connection.onError(context, false, e);
        }
        Http2Error code = answers ? Http2Error.NO_ERROR : Http2Error.ENHANCE_YOUR_CALM;
        var _ = connection.encoder().writeRstStream(context, stream.id(), code.code(), context.newPromise());
        context.channel().flush();
    }

    private static Http2Headers response(Request request, Http2Stream stream, Status why) {
        Http2Headers headers = new DefaultHttp2Headers();
        if (!request.isGrpc) {
            return headers.status(Routes.statusOf(why).codeAsText());
        }
        if (!stream.isHeadersSent()) {
            headers.status(HttpResponseStatus.OK.codeAsText()).set(HttpHeaderNames.CONTENT_TYPE, Http2Requests.GRPC);
        }
        if (request.messages == null) {
            headers.set(ExecutionTracker.NOT_EXECUTED.name(), "true");
        }
        return headers.setInt("grpc-status", why.getCode().value()).set("grpc-message", why.getDescription());
    }

    private void end(int streamId) {
        Request request = open.remove(streamId);
        if (request != null) {
            release(request);
        }
    }

    private void release(Request request) {
        memory.release(request.heldBytes);
        request.heldBytes = 0;
        request.headers = null;
        if (request.stallCheck != null) {
            request.stallCheck.cancel(false);
            request.stallCheck = null;
        }
    }
}
