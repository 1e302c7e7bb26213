package dev.seaworthy.service.http;

import io.grpc.Attributes;
import io.grpc.Status;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseEncoder;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.stream.ChunkedWriteHandler;
import io.netty.handler.timeout.IdleState;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.handler.timeout.IdleStateHandler;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A connection that speaks HTTP/1.1. It reads a request completely, answers it, and only then reads the next one. Used
 * only by the connection's thread.
 */
final class HttpConnection extends ChannelDuplexHandler {
    private static final Logger LOG = LoggerFactory.getLogger(HttpConnection.class);

    /** How long a client may take to send a request. */
    private static final int REQUEST_SECONDS = 30;
    /** A client that has something to read and does not for so long is disconnected, at the latest after twice that. */
    private static final int UNREAD_SECONDS = 60;
    /** As with gRPC. */
    private static final int IDLE_SECONDS = 600;

    private static final String JSON = "application/json";

    /** Hears whether the client has received the whole answer. */
    @FunctionalInterface
    interface Receipt {
        void taken(boolean completely);
    }

    private final OneRequest requests;
    private final Dispatch dispatch;
    private final Body body;
    private final Supplier<Attributes> greeting;
    /** Null until the handshake is complete, which is the head of the first request. */
    private Attributes attributes;

    private ChannelHandlerContext context;
    /** The request that is being read or answered; null if there is none. */
    private HttpRequest request;
    /** Ends the connection if the request does not arrive in time. */
    private ScheduledFuture<?> patience;
    /** Null if the request calls no method. */
    private JsonCall<?, ?> call;

    private boolean closing;
    private boolean serverEnds;
    private boolean streaming;
    private int unsent;

    /**
     * The handlers of a new connection.
     *
     * @param greeting completes the handshake and returns the connection's attributes
     */
    static ChannelHandler[] handlers(HttpDoor door, Supplier<Attributes> greeting) {
        OneRequest requests = new OneRequest();
        return new ChannelHandler[] {
            new IdleStateHandler(true, 0, UNREAD_SECONDS, IDLE_SECONDS, TimeUnit.SECONDS),
            new ChunkedWriteHandler(),
            new InPieces(),
            requests,
            new HttpResponseEncoder(),
            new HttpConnection(door, requests, greeting)
        };
    }

    private HttpConnection(HttpDoor door, OneRequest requests, Supplier<Attributes> greeting) {
        this.requests = requests;
        this.greeting = greeting;
        dispatch = new Dispatch(this, door);
        body = new Body(door.room());
    }

    @Override
    public void handlerAdded(ChannelHandlerContext added) {
        context = added;
    }

    /** Runs work on the connection's thread, after all that was given before. */
    void execute(Runnable work) {
        context.executor().execute(work);
    }

    @Override
    public void channelRead(ChannelHandlerContext same, Object message) {
        try {
            HttpObject part = (HttpObject) message;
            if (part instanceof HttpRequest head) {
                request = head;
            }
            if (part.decoderResult().isFailure()) {
                closing = true;
                dispatch.text(HttpResponseStatus.BAD_REQUEST, "this is no request of HTTP/1.1");
                return;
            }
            if (part instanceof HttpRequest) {
                begin();
            }
            if (part instanceof HttpContent content) {
                body.add(content.content());
            }
            if (part instanceof LastHttpContent) {
                patience.cancel(false);
                answer();
            }
        } finally {
            ReferenceCountUtil.release(message);
        }
    }

    private void begin() {
        if (attributes == null) {
            attributes = greeting.get();
        }
        patience = context.executor().schedule(this::hangUp, REQUEST_SECONDS, TimeUnit.SECONDS);
        if (!HttpUtil.is100ContinueExpected(request)) {
            return;
        }
        if (HttpUtil.getContentLength(request, 0L) > Body.BYTES_MAX) {
            // The client has not sent it yet, and now will not.
            closing = true;
            body.refuse();
            answer();
        } else {
            ChannelFuture unused = write(new DefaultFullHttpResponse(
                    HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE, Unpooled.EMPTY_BUFFER));
        }
    }

    private void answer() {
        requests.pause();
        call = dispatch.answer(request, body, attributes);
    }

    /** Answers a call. */
    void answer(Status status, ByteBuf json, Receipt receipt) {
        answer(Routes.statusOf(status), JSON, json, receipt);
    }

    /** Sends a complete answer. */
    void answer(HttpResponseStatus status, String type, ByteBuf content, Receipt receipt) {
        body.free();
        boolean head = request != null && HttpMethod.HEAD.equals(request.method());
        FullHttpResponse response =
                new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, status, head ? Unpooled.EMPTY_BUFFER : content);
        describe(response, type);
        response.headers().set(HttpHeaderNames.CONTENT_LENGTH, content.readableBytes());
        finish(write(response), receipt);
    }

    private void describe(HttpResponse response, String type) {
        response.headers()
                .set(HttpHeaderNames.CONTENT_TYPE, type)
                .set(HttpHeaderNames.CACHE_CONTROL, HttpHeaderValues.NO_STORE)
                .set("X-Content-Type-Options", "nosniff");
        closing = closing || !HttpUtil.isKeepAlive(request);
        HttpUtil.setKeepAlive(response, !closing);
        if (response.status().equals(HttpResponseStatus.METHOD_NOT_ALLOWED)) {
            response.headers().set(HttpHeaderNames.ALLOW, Routes.isCall(request.uri()) ? "POST" : "GET, HEAD");
        }
    }

    /** Sends a part of an answer whose length is not known. */
    void stream(ByteBuf part, Receipt receipt) {
        beginStream();
        ChannelFuture unused = write(new DefaultHttpContent(part)).addListener(done -> receipt.taken(done.isSuccess()));
    }

    private void beginStream() {
        if (streaming) {
            return;
        }
        streaming = true;
        HttpResponse response = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK);
        describe(response, JSON);
        if (request.protocolVersion().equals(HttpVersion.HTTP_1_0)) {
            closing = true;
            HttpUtil.setKeepAlive(response, false);
        } else {
            HttpUtil.setTransferEncodingChunked(response, true);
        }
        ChannelFuture unused = write(response);
    }

    /** Ends an answer whose length was not known. */
    void endStream(Status status, Receipt receipt) {
        if (!streaming && !status.isOk()) {
            answer(status, GatewayJson.of(status), receipt);
            return;
        }
        beginStream();
        if (!status.isOk()) {
            ChannelFuture unused = write(new DefaultHttpContent(GatewayJson.line(status)));
        }
        finish(write(LastHttpContent.EMPTY_LAST_CONTENT), receipt);
    }

    private ChannelFuture write(HttpObject part) {
        unsent++;
        return context.writeAndFlush(part).addListener(done -> unsent--);
    }

    private void finish(ChannelFuture last, Receipt receipt) {
        ChannelFuture unused = last.addListener(done -> {
            receipt.taken(done.isSuccess());
            call = null;
            request = null;
            streaming = false;
            if (closing || !done.isSuccess()) {
                hangUp();
            } else {
                requests.resume();
            }
        });
    }

    void hangUp() {
        ChannelFuture unused = context.close();
    }

    @Override
    public void channelInactive(ChannelHandlerContext same) {
        body.free();
        if (patience != null) {
            patience.cancel(false);
        }
        if (call != null) {
            call.cancel();
        }
        same.fireChannelInactive();
    }

    /** Ends connections on which nothing happens, and those whose clients do not read. */
    @Override
    public void userEventTriggered(ChannelHandlerContext same, Object event) {
        if (event instanceof IdleStateEvent idle) {
            boolean unread = idle.state() == IdleState.WRITER_IDLE && !idle.isFirst() && unsent > 0;
            boolean unused = idle.state() == IdleState.ALL_IDLE && request == null;
            if (unread || unused) {
                hangUp();
            }
        }
    }

    /** The server ends: as soon as the current request is answered. */
    @Override
    public void close(ChannelHandlerContext same, ChannelPromise promise) {
        closing = true;
        serverEnds = true;
        if (request == null) {
            ChannelFuture unused = same.close(promise);
        } else {
            ChannelFuture unused = same.channel().closeFuture().addListener(done -> promise.trySuccess());
        }
    }

    /**
     * Takes the commands that gRPC writes to its connections. There are two: the time for the handshake is over, or the
     * server does not wait any longer.
     */
    @Override
    public void write(ChannelHandlerContext same, Object command, ChannelPromise promise) {
        ReferenceCountUtil.release(command);
        promise.trySuccess();
        if (attributes == null || serverEnds) {
            hangUp();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext same, Throwable cause) {
        if (cause instanceof IOException) {
            LOG.debug("a client was hung up on: {}", cause.toString());
        } else {
            LOG.warn("{} was hung up on", same.channel().remoteAddress(), cause);
        }
        hangUp();
    }
}
