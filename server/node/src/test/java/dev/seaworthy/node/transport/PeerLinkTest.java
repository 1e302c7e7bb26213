package dev.seaworthy.node.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.Capabilities;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.Message;
import dev.seaworthy.engine.wire.FrameCodec;
import dev.seaworthy.node.Await;
import io.netty.channel.EventLoopGroup;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests when a link recovers from failures. */
@Timeout(60)
class PeerLinkTest {
    private static final Member ONE = new Member(1, 100);
    private static final Member TWO = new Member(2, 200);
    /** Pauses so long that nothing is retried during a test. */
    private static final TransportOptions LONG_PAUSES = new TransportOptions(
            Duration.ofSeconds(30),
            Duration.ofSeconds(1),
            Duration.ofSeconds(30),
            Duration.ofHours(1),
            Duration.ofHours(1),
            100,
            1 << 20,
            FrameCodec.FRAME_BYTES_MAX,
            4,
            4);

    private final List<NettyTransport> open = new ArrayList<>();
    private final AtomicInteger arrived = new AtomicInteger();

    @AfterEach
    void close() {
        open.forEach(NettyTransport::close);
    }

    private NettyTransport transport(Member self, HostPort listen, TransportOptions options) throws IOException {
        NettyTransport made = new NettyTransport(
                new Identity(42, self, Capabilities.ALL),
                listen,
                TransportSecurity.LOOPBACK,
                options,
                frame -> arrived.incrementAndGet() > 0);
        open.add(made);
        return made;
    }

    private static ByteBuffer[] frame(Member from, Member to) {
        return FrameCodec.encode(new Message.PreVoteReply(from, to, 7, true), Capabilities.ALL);
    }

    @Test
    void incomingConnectionFromAPeerCutsTheReconnectBackoffShort() throws Exception {
        NettyTransport before = transport(TWO, HostPort.anyLoopback(), LONG_PAUSES);
        HostPort door = before.listening();
        before.close();
        NettyTransport one = transport(ONE, HostPort.anyLoopback(), LONG_PAUSES);
        one.addresses(Map.of(2L, door));
        one.send(TWO, frame(ONE, TWO));
        Await.until(() -> !one.status().peers().get(0).trouble().isEmpty());
        NettyTransport again = transport(TWO, door, LONG_PAUSES);
        again.addresses(Map.of(1L, one.listening()));
        Await.until(() -> {
            again.send(ONE, frame(TWO, ONE));
            one.send(TWO, frame(ONE, TWO));
            return again.status().inbound().contains(ONE);
        });
    }

    @Test
    void aFrameThatCannotBeWrittenDoesNotHoldUpThoseBehindIt() throws Exception {
        NettyTransport two = transport(TWO, HostPort.anyLoopback(), TransportOptions.DEFAULT);
        NettyTransport one = transport(ONE, HostPort.anyLoopback(), TransportOptions.DEFAULT);
        one.addresses(Map.of(2L, two.listening()));
        one.send(TWO, frame(ONE, TWO));
        Await.until(() -> arrived.get() == 1);
        // Larger than any buffer, so that allocation fails as if there were no memory.
        ByteBuffer[] tooLarge = new ByteBuffer[2049];
        Arrays.fill(tooLarge, ByteBuffer.allocate(1 << 20));
        tooLarge[0] = frame(ONE, TWO)[0];
        one.thread()
                .submit(() -> {
                    one.send(TWO, tooLarge);
                    one.send(TWO, frame(ONE, TWO));
                })
                .get();
        Await.until(() -> {
            one.send(TWO, frame(ONE, TWO));
            return arrived.get() > 1;
        });
    }

    @Test
    void movedPeerIsTriedAtOtherAddresses() throws Exception {
        HostPort left = closed();
        NettyTransport two = transport(TWO, HostPort.anyLoopback(), TransportOptions.DEFAULT);
        NettyTransport one = transport(ONE, HostPort.anyLoopback(), TransportOptions.DEFAULT);
        one.addresses(Map.of(2L, left), Map.of(2L, two.listening()));
        Await.until(() -> {
            one.send(TWO, frame(ONE, TWO));
            return arrived.get() > 0;
        });
        // Two knows nothing but an old address of one, and hears the new one from one itself.
        two.addresses(Map.of(1L, left), Map.of(1L, left));
        Await.until(() -> {
            two.send(ONE, frame(TWO, ONE));
            return one.status().inbound().contains(TWO);
        });
        assertTrue(one.status().peers().get(0).connected());
        one.addresses(Map.of(2L, two.listening()));
        one.thread()
                .submit(() -> assertTrue(one.status().peers().get(0).connected()))
                .get();
        assertEquals(1, one.status().connected());
    }

    @Test
    void onlyNodesThatMayHaveMovedAreTriedAtOtherAddresses() throws Exception {
        HostPort left = closed();
        NettyTransport two = transport(TWO, HostPort.anyLoopback(), TransportOptions.DEFAULT);
        NettyTransport one = transport(ONE, HostPort.anyLoopback(), TransportOptions.DEFAULT);
        one.addresses(Map.of(2L, two.listening()));
        two.addresses(Map.of(1L, left));
        two.stayConnected(List.of(ONE));
        one.stayConnected(List.of(TWO));
        Await.until(() -> two.status().inbound().contains(ONE) && two.status().connectFailed() > 3);
        assertEquals(0, two.status().connected());
    }

    @Test
    void peerThatListensOnAllAddressesIsAnsweredAtItsSourceAddress() throws Exception {
        NettyTransport two = transport(TWO, HostPort.anyLoopback(), TransportOptions.DEFAULT);
        NettyTransport one = new NettyTransport(
                new Identity(42, ONE, Capabilities.ALL),
                new HostPort("0.0.0.0", 0),
                TransportSecurity.PLAINTEXT_ANYWHERE,
                TransportOptions.DEFAULT,
                frame -> true);
        open.add(one);
        one.addresses(Map.of(2L, two.listening()));
        one.stayConnected(List.of(TWO));
        Await.until(() -> two.status().inbound().contains(ONE));
        two.send(ONE, frame(TWO, ONE));
        Await.until(() -> two.status().peers().get(0).address() != null);
        assertEquals(
                new HostPort("127.0.0.1", one.listening().port()),
                two.status().peers().get(0).address());
    }

    /** An address without a listener. */
    private HostPort closed() throws Exception {
        NettyTransport before = transport(TWO, HostPort.anyLoopback(), TransportOptions.DEFAULT);
        HostPort door = before.listening();
        before.close();
        return door;
    }

    @Test
    void aNewAddressIsUsedWhileTheOldNameIsStillLookedUp() throws Exception {
        NettyTransport two = transport(TWO, HostPort.anyLoopback(), TransportOptions.DEFAULT);
        PeerAddressBook whereabouts = new PeerAddressBook();
        whereabouts.replace(Map.of(2L, new HostPort("two.example", 2380)), Map.of());
        EventLoopGroup group = Sockets.eventLoops(1, Thread::new);
        Queue<Runnable> lookups = new ConcurrentLinkedQueue<>();
        TransportContext wiring = new TransportContext(
                new Identity(42, ONE, Capabilities.ALL),
                Founding.UNKNOWN,
                new AtomicReference<>(() -> 0),
                LONG_PAUSES,
                null,
                false,
                group.next(),
                lookups::add,
                new AtomicReference<>(HostPort.anyLoopback()),
                null,
                whereabouts,
                new TransportCounters(),
                new Complaints(System::nanoTime, words -> {}));
        PeerLink link = new PeerLink(wiring, TWO);
        try {
            group.submit(() -> link.setKeepConnected(true)).get();
            assertEquals(1, lookups.size());
            whereabouts.replace(Map.of(2L, two.listening()), Map.of());
            group.submit(link::onAddressesChanged).get();
            Await.until(() -> link.status().connected());
        } finally {
            group.submit(link::close).get();
            group.shutdownGracefully(0, 1, TimeUnit.SECONDS).await();
        }
    }
}
