package dev.seaworthy.service.http;

import dev.seaworthy.service.ops.HttpConventions;
import io.grpc.Attributes;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseEncoder;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.websocketx.CorruptedWebSocketFrameException;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketHandshakeException;
import io.netty.handler.stream.ChunkedWriteHandler;
import io.netty.handler.timeout.IdleState;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.handler.timeout.IdleStateHandler;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.EventExecutor;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A connection that speaks HTTP/1.1. It has one {@link Exchange} at a time, and reads the next request only when that
 * is complete. Used only by the connection's thread.
 */
final class HttpConnection extends ChannelDuplexHandler implements Exchange.Transport {
    private static final Logger LOG = LoggerFactory.getLogger(HttpConnection.class);

    /** As with gRPC. */
    private static final int IDLE_SECONDS = 600;

    private final HttpGateway gateway;
    private final SingleRequestDecoder requests;
    private final Supplier<Attributes> greeting;
    /** Null until the handshake is complete, which is the head of the first request. */
    private Attributes attributes;

    private ChannelHandlerContext context;
    /** The request that is being read or answered; null if there is none. */
    private HttpRequest request;
    /** Null if there is no request. */
    private Exchange exchange;

    /** Null unless the connection has been upgraded. */
    private WebSocketTransport webSocket;

    private boolean inputEnded;
    private boolean closing;
    private boolean serverEnds;
    private int unsent;

    /**
     * The handlers of a new connection.
     *
     * @param greeting completes the handshake and returns the connection's attributes
     */
    static ChannelHandler[] handlers(HttpGateway gateway, Supplier<Attributes> greeting) {
        SingleRequestDecoder requests = new SingleRequestDecoder();
        return new ChannelHandler[] {
            new IdleStateHandler(true, 0, Exchange.UNREAD_SECONDS, IDLE_SECONDS, TimeUnit.SECONDS),
            new ChunkedWriteHandler(),
            new ChunkedResponseEncoder(),
            requests,
            new HttpResponseEncoder(),
            new HttpConnection(gateway, requests, greeting)
        };
    }

    private HttpConnection(HttpGateway gateway, SingleRequestDecoder requests, Supplier<Attributes> greeting) {
        this.requests = requests;
        this.greeting = greeting;
        this.gateway = gateway;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext added) {
        context = added;
    }

    @Override
    public void channelRead(ChannelHandlerContext same, Object message) {
        try {
            if (message instanceof WebSocketFrame frame) {
                webSocket.read(frame);
            } else if (webSocket == null) {
                read((HttpObject) message);
            }
        } finally {
            ReferenceCountUtil.release(message);
        }
    }

    private void read(HttpObject part) {
        boolean readable = part.decoderResult().isSuccess();
        if (part instanceof HttpRequest head) {
            if (attributes == null && readable) {
                attributes = greeting.get();
            }
            request = head.setUri(HttpConventions.originForm(head.uri()));
            exchange = new Exchange(
                    gateway, this, head, attributes, gateway.requestMemory().newAccount());
        }
        Exchange current = exchange;
        if (current == null) {
            // The rest of a request that has been refused.
            return;
        }
        if (!readable) {
            current.reject(HttpResponseStatus.BAD_REQUEST, "this is no request of HTTP/1.1");
        } else if (part instanceof HttpRequest) {
            begin();
        } else if (part instanceof HttpContent content) {
            current.onContent(content.content());
            if (part instanceof LastHttpContent) {
                current.endRequest();
            }
        }
        if (exchange != null && exchange.hasRequestEnded()) {
            requests.pause();
        }
    }

    private void begin() {
        int hosts = request.headers().getAll(HttpHeaderNames.HOST).size();
        List<String> codings = request.headers().getAll(HttpHeaderNames.TRANSFER_ENCODING);
        if (hosts > 1 || hosts == 0 && !request.protocolVersion().equals(HttpVersion.HTTP_1_0)) {
            // RFC 9112 3.2
            exchange.reject(HttpResponseStatus.BAD_REQUEST, "a request needs exactly one Host header");
        } else if (!codings.stream().allMatch(HttpHeaderValues.CHUNKED::contentEqualsIgnoreCase)) {
            // RFC 9112 6.1
            exchange.reject(HttpResponseStatus.NOT_IMPLEMENTED, "the only supported Transfer-Encoding is chunked");
        } else if (WebSocketTransport.isRequested(request, gateway.routes())) {
            upgrade();
        } else {
            exchange.begin();
        }
    }

    private void upgrade() {
        if (request.headers().contains(HttpHeaderNames.ORIGIN)) {
            exchange.reject(HttpResponseStatus.FORBIDDEN, OriginCheck.REFUSED);
            return;
        }
        try {
            WebSocketTransport.accept(context, request);
        } catch (WebSocketHandshakeException e) {
            exchange.reject(HttpResponseStatus.BAD_REQUEST, e.getMessage());
            return;
        }
        requests.pause();
        webSocket = new WebSocketTransport(this, gateway, request, attributes);
        exchange = webSocket.exchange();
        exchange.begin();
    }

    @Override
    public EventExecutor executor() {
        return context.executor();
    }

    @Override
    public ChannelFuture write(HttpObject part) {
        if (part instanceof HttpResponse response && !response.status().equals(HttpResponseStatus.CONTINUE)) {
            boolean lengthUnknown = !(response instanceof FullHttpResponse);
            boolean chunked = lengthUnknown && !request.protocolVersion().equals(HttpVersion.HTTP_1_0);
            closing |= !HttpUtil.isKeepAlive(request) || !HttpUtil.isKeepAlive(response) || lengthUnknown && !chunked;
            HttpUtil.setKeepAlive(response, !closing);
            HttpUtil.setTransferEncodingChunked(response, chunked);
        }
        return send(part);
    }

    /** Sends a part of a response, or a WebSocket frame. */
    ChannelFuture send(Object message) {
        unsent++;
        return context.writeAndFlush(message).addListener(done -> unsent--);
    }

    boolean isWritable() {
        return context.channel().isWritable();
    }

    @Override
    public void onCompleted() {
        request = null;
        exchange = null;
        if (closing) {
            requests.pause();
            abort();
        } else {
            requests.resume(this::closeIfInputEnded);
        }
    }

    /**
     * A client that has closed its sending side gets the answers to its complete requests. It may just as well have
     * gone, so it must not keep a watch or acquire a lock.
     */
    private void closeIfInputEnded() {
        if (inputEnded
                && (exchange == null
                        || !exchange.hasRequestEnded()
                        || gateway.routes().waitsIndefinitely(request.uri()))) {
            abort();
        }
    }

    @Override
    public void abort() {
        var _ = context.close();
    }

    @Override
    public void channelInactive(ChannelHandlerContext same) {
        if (exchange != null) {
            exchange.cancel();
        }
        same.fireChannelInactive();
    }

    /** Ends connections on which nothing happens, and those whose clients do not read. */
    @Override
    public void userEventTriggered(ChannelHandlerContext same, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            inputEnded = true;
            // Behind the decoding of requests that were sent ahead, if that is pending.
            executor().execute(this::closeIfInputEnded);
        } else if (event instanceof IdleStateEvent idle) {
            boolean unread = idle.state() == IdleState.WRITER_IDLE && !idle.isFirst() && unsent > 0;
            boolean unused = idle.state() == IdleState.ALL_IDLE && request == null;
            if (unread || unused) {
                abort();
            }
        }
    }

    /** The server ends: as soon as the current request is answered. */
    @Override
    public void close(ChannelHandlerContext same, ChannelPromise promise) {
        closing = true;
        serverEnds = true;
        if (request == null) {
            var _ = same.close(promise);
        } else {
            ChannelFuture _ = same.channel().closeFuture().addListener(done -> promise.trySuccess());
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
            abort();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext same, Throwable cause) {
        if (cause instanceof IOException || cause instanceof CorruptedWebSocketFrameException) {
            LOG.debug("closed a client connection: {}", cause.toString());
        } else {
            LOG.warn("closed the connection of {}", same.channel().remoteAddress(), cause);
        }
        abort();
    }
}
