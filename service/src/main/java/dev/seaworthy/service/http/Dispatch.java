package dev.seaworthy.service.http;

import com.google.protobuf.Message;
import dev.seaworthy.service.ops.Reply;
import io.grpc.Attributes;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufInputStream;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sees what a request asks for, and has it answered. Used only by the connection's thread. */
final class Dispatch {
    private static final Logger LOG = LoggerFactory.getLogger(Dispatch.class);

    private static final String TEXT = "text/plain; charset=utf-8";

    /** Headers that services read as gRPC's metadata. */
    private static final List<String> HEADERS = List.of("authorization", "hasleader");

    private final HttpConnection connection;
    private final HttpDoor door;

    Dispatch(HttpConnection connection, HttpDoor door) {
        this.connection = connection;
        this.door = door;
    }

    /**
     * Answers a request that has arrived, now or later.
     *
     * @return the call that it has begun; null if there is none
     */
    JsonCall<?, ?> answer(HttpRequest request, Body body, Attributes attributes) {
        String path = request.uri().replaceFirst("\\?.*", "");
        boolean posted = HttpMethod.POST.equals(request.method());
        if (!Routes.isCall(path)) {
            if (posted) {
                text(HttpResponseStatus.NOT_FOUND, "POST is for paths that begin with /v3/");
            } else {
                page(request);
            }
        } else if (!posted) {
            text(HttpResponseStatus.METHOD_NOT_ALLOWED, "methods are called with POST");
        } else if (request.headers().contains(HttpHeaderNames.ORIGIN)) {
            // Only browsers send it. Any web page could otherwise write to a store on the reader's own machine.
            fail(Status.PERMISSION_DENIED.withDescription("seaworthy: web pages may not call methods"));
        } else {
            return call(path, request, body, attributes);
        }
        return null;
    }

    private JsonCall<?, ?> call(String path, HttpRequest request, Body body, Attributes attributes) {
        String name = door.routes().nameOf(path);
        Routes.Method<?, ?> method = door.routes().method(name);
        if (name == null) {
            text(HttpResponseStatus.NOT_FOUND, "no method has this path");
        } else if (method == null) {
            fail(Status.UNIMPLEMENTED.withDescription("seaworthy: there is no " + name));
        } else if (body.refusal() != null) {
            fail(body.refusal());
        } else {
            return call(method, request, body, attributes);
        }
        return null;
    }

    private <Q extends Message, R> JsonCall<Q, R> call(
            Routes.Method<Q, R> method, HttpRequest request, Body body, Attributes attributes) {
        MethodDescriptor<Q, R> descriptor = method.definition().getMethodDescriptor();
        boolean one = descriptor.getType().clientSendsOneMessage();
        List<Q> messages;
        try {
            messages = GatewayJson.read(new ByteBufInputStream(body.content()), method.form());
        } catch (IOException e) {
            fail(Status.INVALID_ARGUMENT.withDescription("seaworthy: the request cannot be read: " + e.getMessage()));
            return null;
        }
        body.free();
        if (one && messages.size() > 1) {
            fail(Status.INVALID_ARGUMENT.withDescription(
                    "seaworthy: the method takes one message, and here are " + messages.size()));
            return null;
        }
        if (one && messages.isEmpty()) {
            messages = List.of(method.form());
        }
        JsonCall<Q, R> call = new JsonCall<>(connection, descriptor, attributes, messages);
        call.start(method.definition().getServerCallHandler(), metadata(request));
        return call;
    }

    private static Metadata metadata(HttpRequest request) {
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
        boolean head = HttpMethod.HEAD.equals(request.method());
        if (!head && !HttpMethod.GET.equals(request.method())) {
            text(HttpResponseStatus.METHOD_NOT_ALLOWED, "there are GET, HEAD and POST");
            return;
        }
        if (!door.pagesAtOnce().tryAcquire()) {
            text(HttpResponseStatus.SERVICE_UNAVAILABLE, "too many pages are asked for at once");
            return;
        }
        String uri = request.uri();
        CompletionStage<Reply> unused = door.pages()
                .answer(uri, request.headers().get(HttpHeaderNames.ACCEPT, ""))
                .whenComplete((reply, failure) -> {
                    if (failure != null) {
                        LOG.error("{} could not be answered", uri, failure);
                    }
                    connection.execute(() -> page(reply));
                });
    }

    private void page(Reply reply) {
        HttpConnection.Receipt done = taken -> door.pagesAtOnce().release();
        if (reply == null) {
            connection.answer(HttpResponseStatus.INTERNAL_SERVER_ERROR, TEXT, bytes("see the log of the node"), done);
            return;
        }
        ByteBuf content = Unpooled.wrappedBuffer(reply.body());
        connection.answer(HttpResponseStatus.valueOf(reply.status()), reply.type(), content, done);
    }

    private static ByteBuf bytes(String text) {
        return Unpooled.copiedBuffer(text + "\n", StandardCharsets.UTF_8);
    }

    void text(HttpResponseStatus status, String text) {
        connection.answer(status, TEXT, bytes(text), taken -> {});
    }

    private void fail(Status failure) {
        connection.answer(failure, GatewayJson.of(failure), taken -> {});
    }
}
