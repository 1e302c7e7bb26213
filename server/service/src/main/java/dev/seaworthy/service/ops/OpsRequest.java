package dev.seaworthy.service.ops;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Handles a connection and its only request. */
final class OpsRequest extends SimpleChannelInboundHandler<FullHttpRequest> {
    private static final Logger LOG = LoggerFactory.getLogger(OpsRequest.class);
    private static final int METHOD_NOT_ALLOWED = 405;

    private final OpsConnections connections;
    private final PageProvider pages;
    private boolean answered;

    OpsRequest(OpsConnections connections, PageProvider pages) {
        this.connections = connections;
        this.pages = pages;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, FullHttpRequest request) {
        if (answered) {
            return;
        }
        answered = true;
        connections.onRequest(context.channel());
        boolean head = HttpMethod.HEAD.equals(request.method());
        if (request.decoderResult().isFailure()) {
            sendResponse(context, OpsResponse.text(OpsResponse.BAD, "this is no request\n"), head);
        } else if (!head && !HttpMethod.GET.equals(request.method())) {
            sendResponse(context, OpsResponse.text(METHOD_NOT_ALLOWED, "GET and HEAD are all there is\n"), head);
        } else {
            handleRequest(context, request, head);
        }
    }

    private void handleRequest(ChannelHandlerContext context, FullHttpRequest request, boolean head) {
        String uri = HttpConventions.originForm(request.uri());
        CompletionStage<OpsResponse> answer =
                pages.answer(uri, request.headers().get(HttpHeaderNames.ACCEPT, ""));
        CompletionStage<Void> _ = answer.thenAcceptAsync(
                reply -> sendResponse(context, reply, head), context.channel().eventLoop());
    }

    private static void sendResponse(ChannelHandlerContext context, OpsResponse reply, boolean head) {
        FullHttpResponse response = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1,
                HttpResponseStatus.valueOf(reply.status()),
                head ? Unpooled.EMPTY_BUFFER : Unpooled.wrappedBuffer(reply.body()));
        HttpConventions.describe(response, reply.type());
        response.headers()
                .set(HttpHeaderNames.CONTENT_LENGTH, reply.body().length)
                .set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
        if (reply.status() == METHOD_NOT_ALLOWED) {
            response.headers().set(HttpHeaderNames.ALLOW, "GET, HEAD");
        }
        var _ = context.writeAndFlush(response).addListener(ChannelFutureListener.CLOSE);
    }

    /** A client that has closed its sending side still gets the answer to a complete request. */
    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof ChannelInputShutdownEvent && !answered) {
            var _ = context.close();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        LOG.debug("closed a connection to the metrics port: {}", cause.toString());
        var _ = context.close();
    }
}
