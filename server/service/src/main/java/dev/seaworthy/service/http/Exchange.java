package dev.seaworthy.service.http;

import dev.seaworthy.service.ops.HttpConventions;
import io.grpc.Attributes;
import io.grpc.Status;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.concurrent.EventExecutor;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/**
 * One HTTP request and its response, independent of the version of HTTP. A request is dispatched when its body has
 * arrived; a call of a method that takes a stream of messages begins at once, and reads them as they arrive. Used only
 * by the connection's thread.
 */
final class Exchange {
    /** How long a client may leave a response unread before it is aborted; at the latest after twice that. */
    static final int UNREAD_SECONDS = 60;

    /** How long a client may take to send a body, or one message of a stream. */
    static final int REQUEST_SECONDS = 30;

    /** How long the rest of a request is discarded after its response has ended. */
    private static final int LINGER_SECONDS = 2;

    static final String JSON = "application/json";

    /** Carries the response to the client. */
    interface Transport {
        /** The connection's thread. */
        EventExecutor executor();

        /** Sends a part of the response, in the objects of HTTP/1.1. */
        ChannelFuture write(HttpObject part);

        /** Ends the exchange abruptly, so that the client knows that the response is incomplete. */
        void abort();

        /** Called when the request has been read and the response has been sent. */
        void onCompleted();
    }

    /** Hears whether the client has received a response, or a part of one. */
    @FunctionalInterface
    interface DeliveryListener {
        void onDelivered(boolean completely);
    }

    private final Transport transport;
    private final HttpRequest request;
    private final RequestBodyBuffer body;
    private final HttpDispatcher dispatch;
    /** Aborts the exchange if the request does not arrive in time; null if nothing is awaited. */
    private ScheduledFuture<?> timeout;
    /** Null if the request has not called a method. */
    private JsonCall<?, ?> call;

    private boolean dispatched;
    private boolean closesConnection;
    private boolean streaming;
    private boolean lastPartWritten;
    private boolean responseSent;

    /** Attributes and memory are those of the connection. */
    Exchange(
            HttpGateway gateway,
            Transport transport,
            HttpRequest request,
            Attributes attributes,
            RequestMemory.Account memory) {
        this.transport = transport;
        this.request = request;
        body = new RequestBodyBuffer(memory, gateway.limits().jsonBytesMax());
        dispatch = new HttpDispatcher(this, gateway, attributes);
    }

    /** Handles the head of the request. */
    void begin() {
        if (HttpUtil.is100ContinueExpected(request)) {
            if (!body.accepts(HttpUtil.getContentLength(request, 0L))) {
                // The client has not sent it yet, and now will not.
                closesConnection = true;
                body.refuse();
                endRequest();
                return;
            }
            var _ = transport.write(new DefaultFullHttpResponse(
                    HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE, Unpooled.EMPTY_BUFFER));
        }
        if (dispatch.takesStream(request)) {
            dispatch();
        } else {
            startTimeout(REQUEST_SECONDS);
        }
    }

    /** Refuses a request whose body cannot be read, instead of dispatching it. */
    void reject(HttpResponseStatus status, String text) {
        if (dispatched) {
            transport.abort();
            return;
        }
        dispatched = true;
        closesConnection = true;
        endRequest();
        dispatch.text(status, text);
    }

    /** Handles a part of the request's body. */
    void onContent(ByteBuf part) {
        if (body.isEnded() || lastPartWritten) {
            return;
        }
        body.add(part);
        if (call != null) {
            if (body.scan()) {
                stopTimeout();
            }
            if (body.hasPartialMessage() && timeout == null) {
                startTimeout(REQUEST_SECONDS);
            }
            call.deliver();
        }
    }

    /** Handles the end of the request. */
    void endRequest() {
        if (body.isEnded()) {
            return;
        }
        body.markComplete();
        stopTimeout();
        if (responseSent) {
            transport.onCompleted();
        } else if (!dispatched) {
            dispatch();
        } else if (call != null) {
            call.deliver();
        }
    }

    boolean hasRequestEnded() {
        return body.isEnded();
    }

    private void dispatch() {
        dispatched = true;
        call = dispatch.answer(request, body);
    }

    /** Handles the loss of the client. */
    void cancel() {
        body.release();
        stopTimeout();
        // Otherwise the receipt of the last part notifies the call of how it has ended.
        if (call != null && !lastPartWritten) {
            call.cancel();
        }
    }

    private void startTimeout(int seconds) {
        stopTimeout();
        timeout = transport.executor().schedule(transport::abort, seconds, TimeUnit.SECONDS);
    }

    private void stopTimeout() {
        if (timeout != null) {
            timeout.cancel(false);
            timeout = null;
        }
    }

    /** Runs work on the connection's thread, after all that was given before. Any thread may call this. */
    void execute(Runnable work) {
        transport.executor().execute(work);
    }

    void abort() {
        transport.abort();
    }

    /** Answers a call. */
    void answer(Status status, ByteBuf json, DeliveryListener receipt) {
        answer(Routes.statusOf(status), JSON, json, receipt);
    }

    /** Sends a complete response. */
    void answer(HttpResponseStatus status, String type, ByteBuf content, DeliveryListener receipt) {
        boolean head = HttpMethod.HEAD.equals(request.method());
        FullHttpResponse response =
                new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, status, head ? Unpooled.EMPTY_BUFFER : content);
        describe(response, type);
        response.headers().set(HttpHeaderNames.CONTENT_LENGTH, content.readableBytes());
        finish(response, receipt);
    }

    private void describe(HttpResponse response, String type) {
        HttpConventions.describe(response, type);
        HttpUtil.setKeepAlive(response, !closesConnection);
        if (StatusPage.fileAt(request.uri()) != null) {
            response.headers().set(HttpHeaderNames.CONTENT_SECURITY_POLICY, StatusPage.POLICY);
        }
        if (response.status().equals(HttpResponseStatus.METHOD_NOT_ALLOWED)) {
            response.headers()
                    .set(
                            HttpHeaderNames.ALLOW,
                            HttpDispatcher.takesPost(Routes.pathOf(request.uri())) ? "POST" : "GET, HEAD");
        }
    }

    /** Sends a part of a response whose length is not known. */
    void stream(ByteBuf part, DeliveryListener receipt) {
        beginStream();
        ChannelFuture _ = transport
                .write(new DefaultHttpContent(part))
                .addListener(done -> receipt.onDelivered(done.isSuccess()));
    }

    private void beginStream() {
        if (!streaming) {
            streaming = true;
            HttpResponse response = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK);
            describe(response, JSON);
            var _ = transport.write(response);
        }
    }

    /** Ends a response whose length was not known. */
    void endStream(Status status, DeliveryListener receipt) {
        if (!streaming && !status.isOk()) {
            answer(status, GatewayJson.of(status), receipt);
            return;
        }
        beginStream();
        if (!status.isOk()) {
            var _ = transport.write(new DefaultHttpContent(GatewayJson.line(status)));
        }
        finish(LastHttpContent.EMPTY_LAST_CONTENT, receipt);
    }

    private void finish(HttpObject last, DeliveryListener receipt) {
        body.release();
        lastPartWritten = true;
        ChannelFuture _ = transport.write(last).addListener(done -> {
            receipt.onDelivered(done.isSuccess());
            responseSent = done.isSuccess();
            if (!responseSent) {
                transport.abort();
            } else if (body.isEnded()) {
                transport.onCompleted();
            } else {
                startTimeout(LINGER_SECONDS);
            }
        });
    }
}
