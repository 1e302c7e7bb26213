package dev.seaworthy.service.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2ConnectionHandlerBuilder;
import io.netty.handler.codec.http2.Http2FrameAdapter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A call of gRPC whose request arrives byte by byte, in virtual time. */
class IncompleteRequestsTest {
    private static final int MEMORY_BYTES = 1 << 20;
    private static final String EMPTY_SETTINGS = "000000" + "04" + "00" + "00000000";

    /** POST, http, the path "/" and the content type, in HPACK. */
    private static final String HEADERS = "000015" + "01" + "04" + "00000001" + "838684" + "5f10"
            + ByteBufUtil.hexDump(Http2Requests.GRPC.getBytes(StandardCharsets.US_ASCII));

    private static final String ONE_BYTE = "000001" + "00" + "00" + "00000001" + "00";

    private final RequestMemory memory = new RequestMemory(MEMORY_BYTES);
    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final Http2ConnectionHandler server = new Http2ConnectionHandlerBuilder()
            .server(true)
            .frameListener(new Http2FrameAdapter())
            .build();

    @BeforeEach
    void beginCall() {
        IncompleteRequests.install(server, new Routes(List.of()), memory.newAccount());
        channel.freezeTime();
        channel.pipeline().addLast(server);
        receive(ByteBufUtil.hexDump(Http2CodecUtil.connectionPrefaceBuf()) + EMPTY_SETTINGS + HEADERS);
    }

    @AfterEach
    void close() {
        channel.finishAndReleaseAll();
    }

    private void receive(String hex) {
        channel.writeInbound(Unpooled.wrappedBuffer(ByteBufUtil.decodeHexDump(hex)));
        channel.runPendingTasks();
    }

    private int openCallsAfterOnePeriod() {
        channel.advanceTimeBy(Exchange.REQUEST_SECONDS, TimeUnit.SECONDS);
        channel.runPendingTasks();
        return server.connection().numActiveStreams();
    }

    @Test
    void slowRequestContinuesUntilItStalls() {
        for (int i = 0; i < 5; i++) {
            receive(ONE_BYTE);
            assertEquals(1, openCallsAfterOnePeriod());
        }

        assertEquals(0, openCallsAfterOnePeriod());
    }

    @Test
    void slowRequestEndsWhenAnotherLacksMemory() {
        RequestMemory.Account other = memory.newAccount();
        assertTrue(other.tryTake(MEMORY_BYTES));
        assertFalse(other.tryTake(1));

        receive(ONE_BYTE);

        assertEquals(0, openCallsAfterOnePeriod());
    }
}
