package dev.seaworthy.service.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.service.ops.OpsResponse;
import io.grpc.Attributes;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2ConnectionHandlerBuilder;
import io.netty.handler.codec.http2.Http2FrameAdapter;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** How long a stream of HTTP/2 lasts, in virtual time. */
class Http2TransportTest {
    private static final String EMPTY_SETTINGS = "000000" + "04" + "00" + "00000000";
    /** The whole request {@code GET http:/index.html} on stream 1. */
    private static final String GET = "000003" + "01" + "05" + "00000001" + "828685";
    /** Lets the server send another 64 KiB on the connection and on stream 1. */
    private static final String WINDOW_UPDATES =
            "000004" + "08" + "00" + "00000000" + "00010000" + "000004" + "08" + "00" + "00000001" + "00010000";

    private final EmbeddedChannel channel = new EmbeddedChannel();

    private void receive(String hex) {
        channel.writeInbound(Unpooled.wrappedBuffer(ByteBufUtil.decodeHexDump(hex)));
        channel.runPendingTasks();
    }

    private void pass(long seconds) {
        channel.advanceTimeBy(seconds, TimeUnit.SECONDS);
        channel.runPendingTasks();
    }

    @Test
    void aStreamIsResetWhenItsClientStopsReadingButNotWhileItIsSlow() {
        OpsResponse page = new OpsResponse(200, "text/plain", new byte[1 << 20]);
        HttpGateway door =
                new HttpGateway((wanted, accept) -> CompletableFuture.completedFuture(page), List.of(), List.of());
        int pagesFree = door.pagesAtOnce().availablePermits();
        Http2ConnectionHandler server = new Http2ConnectionHandlerBuilder()
                .server(true)
                .frameListener(new Http2FrameAdapter())
                .build();
        Http2Requests.install(server, door, () -> Attributes.EMPTY);
        channel.freezeTime();
        channel.pipeline().addLast(server);
        receive(ByteBufUtil.hexDump(Http2CodecUtil.connectionPrefaceBuf()) + EMPTY_SETTINGS + GET);
        for (int i = 0; i < 5; i++) {
            receive(WINDOW_UPDATES);
            pass(Exchange.UNREAD_SECONDS);
        }
        assertEquals(1, server.connection().numActiveStreams());
        pass(Exchange.UNREAD_SECONDS);
        assertEquals(0, server.connection().numActiveStreams());
        assertEquals(pagesFree, door.pagesAtOnce().availablePermits());
        channel.finishAndReleaseAll();
    }
}
