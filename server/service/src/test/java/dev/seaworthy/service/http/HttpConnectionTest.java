package dev.seaworthy.service.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.etcd.LeaseGrpc;
import dev.seaworthy.service.ops.OpsResponse;
import io.grpc.Attributes;
import io.grpc.BindableService;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** How long a connection lasts, in virtual time. */
class HttpConnectionTest {
    private static final String GET = "GET /version HTTP/1.1\r\nHost: x\r\n\r\n";

    private final HttpGateway door = new HttpGateway(
            (wanted, accept) -> CompletableFuture.completedFuture(
                    new OpsResponse(200, "text/plain", new byte[] {'f', 'i', 'n', 'e'})),
            List.of(new SilentLeases().bindService()),
            List.of());
    private final EmbeddedChannel channel = new EmbeddedChannel();

    /** Accepts renewals and never answers them. */
    private static final class SilentLeases implements BindableService {
        @Override
        public ServerServiceDefinition bindService() {
            return ServerServiceDefinition.builder(LeaseGrpc.SERVICE_NAME)
                    .addMethod(LeaseGrpc.getLeaseKeepAliveMethod(), (call, headers) -> {
                        call.request(Integer.MAX_VALUE);
                        return new ServerCall.Listener<>() {};
                    })
                    .build();
        }
    }

    HttpConnectionTest() {
        channel.freezeTime();
        channel.pipeline().addLast(HttpConnection.handlers(door, () -> Attributes.EMPTY));
    }

    private void say(String text) {
        channel.writeInbound(Unpooled.copiedBuffer(text, StandardCharsets.US_ASCII));
        channel.runPendingTasks();
    }

    private void pass(long seconds) {
        channel.advanceTimeBy(seconds, TimeUnit.SECONDS);
        channel.runScheduledPendingTasks();
        channel.runPendingTasks();
    }

    @Test
    void aConnectionIsClosedWhenItHasNotBeenUsedForTenMinutes() {
        say(GET);
        assertNotNull(channel.readOutbound());
        pass(590);
        say(GET);
        pass(590);
        assertTrue(channel.isOpen());
        pass(11);
        assertFalse(channel.isOpen());
    }

    @Test
    void aRequestHasHalfAMinuteToArrive() {
        say("POST /v3/kv/put HTTP/1.1\r\nHost: x\r\nContent-Length: 100\r\n\r\n");
        for (int i = 0; i < 29; i++) {
            pass(1);
            say("x");
        }
        assertTrue(channel.isOpen());
        pass(1);
        assertFalse(channel.isOpen());
    }

    @Test
    void aStreamedRequestMayLastButEachMessageHasHalfAMinute() {
        say("POST /v3/lease/keepalive HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\n");
        pass(1_000);
        say("1\r\n{\r\n");
        pass(29);
        say("2\r\n}{\r\n");
        pass(29);
        say("1\r\n \r\n");
        assertTrue(channel.isOpen());
        pass(1);
        assertFalse(channel.isOpen());
    }

    @Test
    void theHandshakeIsTheHeadOfTheFirstRequest() {
        say("GET /ver");
        channel.writeOutbound("gRPC's command");
        assertFalse(channel.isOpen());
    }

    @Test
    void handshakeTimeoutDoesNotCloseAConnectionWithARequest() {
        say(GET);
        channel.writeOutbound("gRPC's command");
        assertTrue(channel.isOpen());
        var _ = channel.close();
        assertFalse(channel.isOpen());
    }

    @Test
    void handshakeTimeoutDoesNotTruncateTheLastResponse() {
        stopReading();
        say("GET /version HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n");
        channel.writeOutbound("gRPC's command");
        assertTrue(channel.isOpen());
        var _ = channel.close();
        channel.writeOutbound("gRPC's command");
        assertFalse(channel.isOpen());
    }

    private void stopReading() {
        channel.pipeline().addFirst(new ChannelOutboundHandlerAdapter() {
            @Override
            public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
                // The client's buffers are full.
                ((ByteBuf) message).release();
            }
        });
    }

    @Test
    void clientThatDoesNotReadTheResponseIsDisconnected() {
        stopReading();
        pass(59);
        say(GET);
        pass(59);
        assertTrue(channel.isOpen());
        pass(61);
        assertFalse(channel.isOpen());
    }

    @Test
    void bodiesOfAllConnectionsShareOneBudget() {
        RequestMemory memory = new RequestMemory(10_000);
        RequestBodyBuffer first = new RequestBodyBuffer(memory.newAccount(), 20_000);
        RequestBodyBuffer second = new RequestBodyBuffer(memory.newAccount(), 20_000);
        first.add(Unpooled.wrappedBuffer(new byte[RequestMemory.FREE_BYTES + 10_000]));
        second.add(Unpooled.wrappedBuffer(new byte[RequestMemory.FREE_BYTES]));
        assertEquals(RequestMemory.FREE_BYTES, second.content().readableBytes());
        second.add(Unpooled.wrappedBuffer(new byte[1]));
        assertEquals("etcdserver: too many requests", second.refusal().getDescription());
        second.release();
        first.release();
        second.add(Unpooled.wrappedBuffer(new byte[10_000]));
        assertEquals(10_000, second.content().readableBytes());
    }
}
