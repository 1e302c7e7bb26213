package dev.seaworthy.node.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.Capabilities;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.Message;
import dev.seaworthy.engine.wire.FrameCodec;
import dev.seaworthy.node.Await;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class RequiredCapabilitiesTest {
    private static final Member NEWER = new Member(1, 100);
    private static final Member OLDER = new Member(2, 200);

    private final BlockingQueue<ByteBuffer> arrived = new LinkedBlockingQueue<>();

    @Test
    void noFramePassesInEitherDirectionOnceAPeerLacksWhatIsRequired() throws Exception {
        AtomicInteger required = new AtomicInteger(Capabilities.NONE);
        try (NettyTransport newer = transport(NEWER, Capabilities.ALL | Capabilities.STATE_MACHINE);
                NettyTransport older = transport(OLDER, Capabilities.ALL)) {
            newer.require(required::get);
            newer.addresses(Map.of(OLDER.nodeId(), older.listening()));
            older.addresses(Map.of(NEWER.nodeId(), newer.listening()));
            newer.send(OLDER, frame(NEWER, OLDER));
            older.send(NEWER, frame(OLDER, NEWER));
            arrived.take();
            arrived.take();

            required.set(Capabilities.STATE_MACHINE);
            // Each side first loses the connection that it has, and is then refused a new one.
            Await.until(() -> {
                newer.send(OLDER, frame(NEWER, OLDER));
                older.send(NEWER, frame(OLDER, NEWER));
                return isRefused(newer) && isRefused(older) || !arrived.isEmpty();
            });
            assertEquals(List.of(), List.copyOf(arrived));
            assertTrue(newer.status().refused() >= 2, newer.status()::toString);
        }
    }

    private static boolean isRefused(NettyTransport transport) {
        TransportStatus status = transport.status();
        return status.connectFailed() > 0 && status.peers().get(0).trouble().endsWith("upgrade it");
    }

    private NettyTransport transport(Member self, int capabilities) throws IOException {
        return new NettyTransport(
                new Identity(42, self, capabilities),
                HostPort.anyLoopback(),
                TransportSecurity.LOOPBACK,
                TransportOptions.DEFAULT,
                arrived::add);
    }

    private static ByteBuffer[] frame(Member from, Member to) {
        return FrameCodec.encode(new Message.PreVoteReply(from, to, 7, true), Capabilities.ALL);
    }
}
