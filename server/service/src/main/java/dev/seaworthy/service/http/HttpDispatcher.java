package dev.seaworthy.service.http;

import com.google.protobuf.Message;
import dev.seaworthy.service.application.JsonAnswer;
import dev.seaworthy.service.ops.OpsResponse;
import io.grpc.Attributes;
import io.grpc.Metadata;
import io.grpc.Status;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.util.AsciiString;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** Sees what a request asks for, and has it answered. Used only by the connection's thread. */
record HttpDispatcher(Exchange exchange, HttpGateway gateway, Attributes attributes) {

    private static final String TEXT = "text/plain; charset=utf-8";

    /** Headers that services read as gRPC's metadata. */
    private static final List<String> HEADERS = List.of("authorization", "hasleader");

    /** All headers of a request that matter once its framing has been decoded. */
    static final List<AsciiString> READ_HEADERS = Stream.concat(
                    Stream.concat(
                            Stream.of("accept", "content-length", "expect", "host", "idempotency-key", "origin"),
                            ServiceGateway.TRACE_HEADERS.stream()),
                    HEADERS.stream().flatMap(name -> Stream.of(name, "grpc-metadata-" + name)))
            .map(AsciiString::of)
            .toList();

    /** Whether a request calls a method that takes a stream of messages. */
    boolean takesStream(HttpRequest request) {
        Routes.Method<?, ?> method = gateway.routes().methodAt(request.uri());
        return method != null && !method.type().clientSendsOneMessage();
    }

    /**
     * Answers a request, now or later. Its body must have ended, unless it {@link #takesStream}.
     *
     * @return the call that it has begun; null if there is none
     */
    JsonCall<?, ?> answer(HttpRequest request, RequestBodyBuffer body) {
        String path = Routes.pathOf(request.uri());
        boolean posted = HttpMethod.POST.equals(request.method());
        ServiceGateway.Target target = ServiceGateway.Target.of(path);
        String objection = OriginCheck.objectionTo(request, attributes);
        if (target == null && !Routes.isCall(path)) {
            if (posted) {
                text(
                        HttpResponseStatus.NOT_FOUND,
                        "POST is for paths that begin with /v3/, and for those of a service");
            } else {
                page(request);
            }
        } else if (takesPost(path) ? !posted : !isRead(request)) {
            text(
                    HttpResponseStatus.METHOD_NOT_ALLOWED,
                    posted ? "this is read with GET" : "methods are called with POST");
        } else if (objection != null && target != null) {
            gateway.services().answer(exchange, JsonAnswer.Kind.DENIED.because(objection), () -> {});
        } else if (objection != null) {
            fail(Status.PERMISSION_DENIED.withDescription(objection));
        } else if (target != null) {
            gateway.services().serve(this, target, request, body);
        } else {
            return call(path, request, body);
        }
        return null;
    }

    /** Whether a path is that of a method. */
    static boolean takesPost(String path) {
        ServiceGateway.Target target = ServiceGateway.Target.of(path);
        return target == null ? Routes.isCall(path) : !target.method().equals(ServiceGateway.OPEN_API);
    }

    private static boolean isRead(HttpRequest request) {
        return HttpMethod.GET.equals(request.method()) || HttpMethod.HEAD.equals(request.method());
    }

    private JsonCall<?, ?> call(String path, HttpRequest request, RequestBodyBuffer body) {
        String name = gateway.routes().nameOf(path);
        Routes.Method<?, ?> method = gateway.routes().method(name);
        if (name == null) {
            text(HttpResponseStatus.NOT_FOUND, "no method has this path");
        } else if (method == null) {
            fail(Status.UNIMPLEMENTED.withDescription("seaworthy: there is no " + name));
        } else if (body.refusal() != null) {
            fail(body.refusal());
        } else {
            return call(method, request, body);
        }
        return null;
    }

    private <Q extends Message, R> JsonCall<Q, R> call(
            Routes.Method<Q, R> method, HttpRequest request, RequestBodyBuffer body) {
        JsonCall<Q, R> call = new JsonCall<>(exchange, method, attributes, body, gateway.parsers());
        call.start(metadata(request));
        return call;
    }

    static Metadata metadata(HttpRequest request) {
        Metadata metadata = new Metadata();
        for (String name : HEADERS) {
            String value = request.headers().get(name, request.headers().get("grpc-metadata-" + name));
            if (value != null) {
                metadata.put(Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER), value);
            }
        }
        return metadata;
    }

    private void page(HttpRequest request) {
        if (!isRead(request)) {
            text(HttpResponseStatus.METHOD_NOT_ALLOWED, "there are GET, HEAD and POST");
            return;
        }
        if (!gateway.pagesAtOnce().tryAcquire()) {
            text(HttpResponseStatus.SERVICE_UNAVAILABLE, "too many pages are asked for at once");
            return;
        }
        OpsResponse file = StatusPage.fileAt(request.uri());
        if (file != null) {
            page(file);
            return;
        }
        CompletionStage<Void> _ = gateway.pages()
                .answer(request.uri(), request.headers().get(HttpHeaderNames.ACCEPT, ""))
                .thenAcceptAsync(this::page, exchange::execute);
    }

    private void page(OpsResponse reply) {
        Exchange.DeliveryListener done = taken -> gateway.pagesAtOnce().release();
        ByteBuf content = Unpooled.wrappedBuffer(reply.body());
        exchange.answer(HttpResponseStatus.valueOf(reply.status()), reply.type(), content, done);
    }

    void text(HttpResponseStatus status, String text) {
        exchange.answer(status, TEXT, Unpooled.copiedBuffer(text + "\n", StandardCharsets.UTF_8), taken -> {});
    }

    private void fail(Status failure) {
        exchange.answer(failure, GatewayJson.of(failure), taken -> {});
    }
}
