package dev.seaworthy.service.http;

import io.grpc.Attributes;
import io.grpc.MethodDescriptor.MethodType;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.HttpResponseEncoder;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import io.netty.handler.codec.http.websocketx.WebSocketDecoderConfig;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketServerHandshaker13;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.EventExecutor;

/**
 * Carries the call of a streaming method over a WebSocket, as etcd's gateway does: the client's messages form the body
 * of a POST, and each line of the response is a text message. Used only by the connection's thread.
 */
final class WebSocketTransport implements Exchange.Transport {
    /** Netty buffers a whole frame, outside the bound on bodies. A message may have several frames. */
    private static final int FRAME_BYTES_MAX = 64 << 10;

    private static final WebSocketDecoderConfig DECODER = WebSocketDecoderConfig.newBuilder()
            .maxFramePayloadLength(FRAME_BYTES_MAX)
            .closeOnProtocolViolation(false)
            .build();

    private final HttpConnection connection;
    private final Exchange exchange;
    private final boolean takesOneMessage;
    /** The sending of the close frame; null before that. */
    private ChannelFuture closed;

    /** @param upgrade a request that has been {@linkplain #accept accepted} */
    WebSocketTransport(HttpConnection connection, HttpGateway gateway, HttpRequest upgrade, Attributes attributes) {
        this.connection = connection;
        takesOneMessage = gateway.routes().methodAt(upgrade.uri()).type().clientSendsOneMessage();
        HttpRequest post =
                new DefaultHttpRequest(upgrade.protocolVersion(), HttpMethod.POST, upgrade.uri(), upgrade.headers());
        exchange = new Exchange(
                gateway, this, post, attributes, gateway.requestMemory().newAccount());
    }

    /** Whether a request asks for a WebSocket to a streaming method. */
    static boolean isRequested(HttpRequest request, Routes routes) {
        if (!request.headers().containsValue(HttpHeaderNames.UPGRADE, HttpHeaderValues.WEBSOCKET, true)) {
            return false;
        }
        Routes.Method<?, ?> method = routes.methodAt(request.uri());
        return HttpMethod.GET.equals(request.method()) && method != null && method.type() != MethodType.UNARY;
    }

    /**
     * Answers the handshake, and adds the WebSocket codec to the connection.
     *
     * @throws io.netty.handler.codec.http.websocketx.WebSocketHandshakeException if the request is no valid handshake
     */
    static void accept(ChannelHandlerContext context, HttpRequest upgrade) {
        FullHttpRequest handshake = new DefaultFullHttpRequest(
                upgrade.protocolVersion(), upgrade.method(), upgrade.uri(), Unpooled.EMPTY_BUFFER);
        handshake.headers().set(upgrade.headers());
        new Handshaker(upgrade.uri()).upgrade(context, handshake);
    }

    /**
     * The handshake of Netty 4.1 writes from the end of the pipeline, where gRPC would buffer the response for good.
     */
    private static final class Handshaker extends WebSocketServerHandshaker13 {
        Handshaker(String uri) {
            super(uri, null, DECODER);
        }

        void upgrade(ChannelHandlerContext context, FullHttpRequest request) {
            var _ = context.writeAndFlush(newHandshakeResponse(request, null));
            ChannelPipeline pipeline = context.pipeline();
            pipeline.addBefore(pipeline.context(HttpRequestDecoder.class).name(), null, newWebsocketDecoder());
            pipeline.replace(HttpResponseEncoder.class, null, newWebSocketEncoder());
        }
    }

    Exchange exchange() {
        return exchange;
    }

    /** Handles a frame of the client, which the caller releases. */
    void read(WebSocketFrame frame) {
        if (frame instanceof CloseWebSocketFrame) {
            ChannelFuture _ = close().addListener(sent -> abort());
        } else if (frame instanceof PingWebSocketFrame) {
            // Pongs must not pile up for a client that does not read.
            if (closed == null && connection.isWritable()) {
                var _ = connection.send(new PongWebSocketFrame(frame.content().retain()));
            }
        } else if (!(frame instanceof PongWebSocketFrame)) {
            exchange.onContent(frame.content());
            if (takesOneMessage && frame.isFinalFragment()) {
                exchange.endRequest();
            }
        }
    }

    @Override
    public ChannelFuture write(HttpObject part) {
        ByteBuf line = part instanceof HttpContent content ? content.content() : Unpooled.EMPTY_BUFFER;
        if (closed != null) {
            ReferenceCountUtil.release(part);
            return closed;
        }
        // The head of the response has no counterpart, so nothing is sent for it.
        ChannelFuture sent = connection.send(
                line.isReadable() ? new TextWebSocketFrame(withoutLineFeed(line)) : Unpooled.EMPTY_BUFFER);
        return part instanceof LastHttpContent ? close() : sent;
    }

    private static ByteBuf withoutLineFeed(ByteBuf line) {
        int last = line.writerIndex() - 1;
        return line.getByte(last) == '\n' ? line.writerIndex(last) : line;
    }

    private ChannelFuture close() {
        if (closed == null) {
            closed = connection.send(new CloseWebSocketFrame(WebSocketCloseStatus.NORMAL_CLOSURE));
        }
        return closed;
    }

    @Override
    public EventExecutor executor() {
        return connection.executor();
    }

    @Override
    public void abort() {
        connection.abort();
    }

    @Override
    public void onCompleted() {
        connection.abort();
    }
}
