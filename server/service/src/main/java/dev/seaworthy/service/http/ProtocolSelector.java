package dev.seaworthy.service.http;

import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.ServerTransportFilter;
import io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.InternalProtocolNegotiationEvent;
import io.grpc.netty.InternalProtocolNegotiator;
import io.grpc.netty.InternalProtocolNegotiators;
import io.grpc.netty.InternalWriteBufferingAndExceptionHandlerUtils;
import io.grpc.netty.ProtocolNegotiationEvent;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.util.AsciiString;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLSession;

/**
 * Decides for each connection whether HTTP/2 or HTTP/1.1 is spoken on it: with TLS, by the protocol agreed in the
 * handshake, otherwise by the first bytes. A connection of HTTP/2 is handed to gRPC, behind {@link Http2Requests}.
 *
 * @param filters complete the attributes of connections for JSON and pages, as gRPC's do for its calls
 */
record ProtocolSelector(HttpGateway gateway, Optional<SslContext> tls, List<ServerTransportFilter> filters)
        implements InternalProtocolNegotiator.ProtocolNegotiator {
    /** How the first bytes of HTTP/2 differ from any request of HTTP/1.1. */
    private static final byte[] PREFACE = {'P', 'R', 'I'};

    /** HTTP/1.1 has no pings, so TCP has to notice clients that have vanished. */
    private static final int PING_SECONDS = 20;

    @Override
    public AsciiString scheme() {
        return AsciiString.of(tls.isPresent() ? "https" : "http");
    }

    @Override
    public ChannelHandler newHandler(GrpcHttp2ConnectionHandler grpc) {
        ChannelHandler choosing = tls.isPresent() ? new ByHandshake(grpc, tls.get()) : new ByFirstBytes(grpc);
        return InternalProtocolNegotiators.waitUntilActiveHandler(choosing, grpc.getNegotiationLogger());
    }

    @Override
    public void close() {
        // Connections hold whatever they need themselves.
    }

    private void speakHttp2(
            ChannelHandlerContext context, GrpcHttp2ConnectionHandler grpc, ProtocolNegotiationEvent agreed) {
        Http2Requests.install(grpc, gateway, () -> connectionAttributes(agreed));
        Attributes attributes = InternalProtocolNegotiationEvent.getAttributes(agreed).toBuilder()
                .set(IncrementalResponse.FACTORY, new IncrementalGrpc(grpc, context.channel()))
                .set(CallReset.KEY, new GrpcCallReset(grpc, context.channel()))
                .build();
        context.pipeline().replace(context.name(), null, InternalProtocolNegotiators.grpcNegotiationHandler(grpc));
        context.fireUserEventTriggered(InternalProtocolNegotiationEvent.withAttributes(agreed, attributes));
    }

    private void speakHttp1(ChannelHandlerContext context, ProtocolNegotiationEvent agreed) {
        context.channel().config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
        context.channel().config().setOption(EpollChannelOption.TCP_KEEPIDLE, PING_SECONDS);
        context.channel().config().setOption(EpollChannelOption.TCP_KEEPINTVL, PING_SECONDS);
        context.channel().config().setOption(EpollChannelOption.TCP_KEEPCNT, 2);
        // gRPC's last handler, which only waits for gRPC to begin.
        InternalWriteBufferingAndExceptionHandlerUtils.writeBufferingAndRemove(context.channel());
        context.pipeline().addLast(HttpConnection.handlers(gateway, () -> connectionAttributes(agreed)));
        context.pipeline().remove(context.name());
    }

    /** The attributes of a connection that has completed its handshake. */
    private Attributes connectionAttributes(ProtocolNegotiationEvent agreed) {
        Attributes attributes = InternalProtocolNegotiationEvent.getAttributes(agreed);
        for (ServerTransportFilter filter : filters) {
            attributes = filter.transportReady(attributes);
        }
        return attributes;
    }

    private final class ByFirstBytes extends ByteToMessageDecoder {
        private final GrpcHttp2ConnectionHandler grpc;
        private ProtocolNegotiationEvent agreed;

        ByFirstBytes(GrpcHttp2ConnectionHandler grpc) {
            this.grpc = grpc;
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            if (event instanceof ProtocolNegotiationEvent negotiated) {
                agreed = negotiated;
            } else {
                context.fireUserEventTriggered(event);
            }
        }

        @Override
        protected void decode(ChannelHandlerContext context, ByteBuf arrived, List<Object> out) {
            int first = arrived.readerIndex();
            for (int i = 0; i < PREFACE.length; i++) {
                if (i == arrived.readableBytes()) {
                    return;
                }
                if (arrived.getByte(first + i) != PREFACE[i]) {
                    // No request begins with anything but a capital letter. gRPC knows how to hang up on the rest.
                    if (Character.isUpperCase(arrived.getByte(first))) {
                        speakHttp1(context, agreed);
                    } else {
                        speakHttp2(context, grpc, agreed);
                    }
                    return;
                }
            }
            speakHttp2(context, grpc, agreed);
        }
    }

    private final class ByHandshake extends ChannelInboundHandlerAdapter {
        private final GrpcHttp2ConnectionHandler grpc;
        private final SslContext tls;
        private ProtocolNegotiationEvent agreed;

        ByHandshake(GrpcHttp2ConnectionHandler grpc, SslContext tls) {
            this.grpc = grpc;
            this.tls = tls;
        }

        @Override
        public void handlerAdded(ChannelHandlerContext context) {
            context.pipeline().addBefore(context.name(), null, tls.newHandler(context.alloc()));
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            if (event instanceof ProtocolNegotiationEvent negotiated) {
                agreed = negotiated;
            } else if (event instanceof SslHandshakeCompletionEvent handshake) {
                if (handshake.isSuccess()) {
                    choose(context);
                } else {
                    context.fireExceptionCaught(handshake.cause());
                }
            } else {
                context.fireUserEventTriggered(event);
            }
        }

        private void choose(ChannelHandlerContext context) {
            SslHandler handler = context.pipeline().get(SslHandler.class);
            SSLSession session = handler.engine().getSession();
            Attributes attributes = InternalProtocolNegotiationEvent.getAttributes(agreed).toBuilder()
                    .set(Grpc.TRANSPORT_ATTR_SSL_SESSION, session)
                    .build();
            ProtocolNegotiationEvent secured = InternalProtocolNegotiationEvent.withAttributes(agreed, attributes);
            if (ApplicationProtocolNames.HTTP_2.equals(handler.applicationProtocol())) {
                speakHttp2(context, grpc, secured);
            } else {
                speakHttp1(context, secured);
            }
        }
    }
}
