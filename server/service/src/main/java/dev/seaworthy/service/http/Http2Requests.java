package dev.seaworthy.service.http;

import io.grpc.Attributes;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.util.AsciiString;
import java.util.function.Supplier;

/**
 * Sees the frames of an HTTP/2 connection before gRPC does, and serves each stream that does not have gRPC's content
 * type as an {@link Exchange}. A proxy may send both kinds on one connection. The connection itself, with its pings,
 * limits and shutdown, remains gRPC's. Used only by the connection's thread.
 */
final class Http2Requests extends Http2FrameListenerDecorator {
    static final String GRPC = "application/grpc";

    private final Http2ConnectionHandler grpc;
    private final HttpGateway gateway;
    private final RequestMemory.Account memory;
    private final Supplier<Attributes> greeting;
    private final Http2Connection.PropertyKey exchanges;
    /** Null until the first exchange. */
    private Attributes attributes;

    private int lastStreamId;

    private Http2Requests(Http2ConnectionHandler grpc, HttpGateway gateway, Supplier<Attributes> greeting) {
        super(grpc.decoder().frameListener());
        this.grpc = grpc;
        this.gateway = gateway;
        memory = gateway.requestMemory().newAccount();
        this.greeting = greeting;
        exchanges = grpc.connection().newKey();
    }

    /** @param greeting returns the connection's attributes */
    static void install(Http2ConnectionHandler grpc, HttpGateway gateway, Supplier<Attributes> greeting) {
        Http2Requests requests = new Http2Requests(grpc, gateway, greeting);
        grpc.decoder().frameListener(requests);
        IncompleteRequests.install(grpc, gateway.routes(), requests.memory);
        grpc.connection().addListener(new Http2ConnectionAdapter() {
            @Override
            public void onStreamClosed(Http2Stream stream) {
                Exchange exchange = stream.removeProperty(requests.exchanges);
                if (exchange != null) {
                    exchange.cancel();
                }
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
        Http2Stream stream = grpc.connection().stream(streamId);
        Exchange exchange = stream.getProperty(exchanges);
        boolean trailers = streamId <= lastStreamId;
        lastStreamId = Math.max(lastStreamId, streamId);
        if (!trailers && !isForGrpc(headers)) {
            exchange = begin(context, stream, headers);
        }
        if (exchange == null) {
            StreamIds.add(headers, streamId);
            super.onHeadersRead(context, streamId, headers, dependency, weight, exclusive, padding, endStream);
        } else if (endStream) {
            exchange.endRequest();
        }
    }

    /** gRPC also refuses requests without a method or a path. */
    static boolean isForGrpc(Http2Headers headers) {
        CharSequence type = headers.get(HttpHeaderNames.CONTENT_TYPE);
        return AsciiString.regionMatchesAscii(type, true, 0, GRPC, 0, GRPC.length())
                || headers.method() == null
                || headers.path() == null;
    }

    private Exchange begin(ChannelHandlerContext context, Http2Stream stream, Http2Headers headers)
            throws Http2Exception {
        HttpRequest request;
        try {
            request = new DefaultHttpRequest(
                    HttpVersion.HTTP_1_1,
                    HttpMethod.valueOf(headers.method().toString()),
                    headers.path().toString());
            // gRPC's implementation of the headers cannot be iterated.
            for (AsciiString name : HttpDispatcher.READ_HEADERS) {
                request.headers().add(name, headers.getAll(name));
            }
            if (headers.authority() != null) {
                request.headers().set(HttpHeaderNames.HOST, headers.authority());
            }
        } catch (IllegalArgumentException e) {
            throw Http2Exception.streamError(stream.id(), Http2Error.PROTOCOL_ERROR, "the request is malformed");
        }
        if (attributes == null) {
            attributes = greeting.get();
        }
        Exchange exchange =
                new Exchange(gateway, new Http2Transport(grpc, context, stream), request, attributes, memory);
        stream.setProperty(exchanges, exchange);
        exchange.begin();
        return exchange;
    }

    @Override
    public int onDataRead(ChannelHandlerContext context, int streamId, ByteBuf data, int padding, boolean endStream)
            throws Http2Exception {
        Exchange exchange = grpc.connection().stream(streamId).getProperty(exchanges);
        if (exchange == null) {
            return super.onDataRead(context, streamId, data, padding, endStream);
        }
        // The body has a bound of its own, so the flow-control window is returned at once.
        int consumed = data.readableBytes() + padding;
        exchange.onContent(data);
        if (endStream) {
            exchange.endRequest();
        }
        return consumed;
    }
}
