package dev.seaworthy.node.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.engine.core.Capabilities;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.Message;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.entry.SnapshotChunk;
import dev.seaworthy.engine.wire.FrameCodec;
import dev.seaworthy.node.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests frames that take long to transmit. */
@Timeout(120)
@Tag("e2e")
class SlowNetworkTest {
    private static final Member ONE = new Member(1, 100);
    private static final Member TWO = new Member(2, 200);
    private static final int PIECE_BYTES = 64 << 10;
    private static final long PIECE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private static final TransportOptions OPTIONS = new TransportOptions(
            Duration.ofSeconds(30),
            Duration.ofMillis(500),
            Duration.ofSeconds(2),
            Duration.ofMillis(50),
            Duration.ofMillis(100),
            100,
            64 << 20,
            FrameCodec.FRAME_BYTES_MAX,
            4,
            4);

    private static NettyTransport transport(Member self, FrameSink sink) throws IOException {
        return new NettyTransport(
                new Identity(42, self, Capabilities.ALL),
                HostPort.anyLoopback(),
                TransportSecurity.LOOPBACK,
                OPTIONS,
                sink);
    }

    @Test
    void aFrameThatTakesLongerThanTheIdleTimeoutArrives() throws Exception {
        AtomicInteger arrived = new AtomicInteger();
        try (NettyTransport two = transport(TWO, frame -> arrived.incrementAndGet() > 0);
                NettyTransport one = transport(ONE, frame -> true);
                ServerSocket door = new ServerSocket()) {
            one.addresses(Map.of(2L, slowWay(door, two)));
            ByteBuffer[] large = NettyTransportTest.appendFrame(1, 24 << 20);
            one.send(TWO, large);
            Await.until(() -> {
                TransportStatus.Peer peer = one.status().peers().get(0);
                if (!peer.connected() && peer.queuedBytes() == 0) {
                    one.send(TWO, large);
                }
                return arrived.get() > 0;
            });
        }
    }

    @Test
    void copiesOfAChunkDoNotDelayTheNextButOneThatHasArrivedCanBeRepeated() throws Exception {
        List<Integer> arrived = new CopyOnWriteArrayList<>();
        try (NettyTransport two = transport(TWO, frame -> arrived.add(frame.remaining() >> 10));
                NettyTransport one = transport(ONE, frame -> true);
                ServerSocket door = new ServerSocket()) {
            one.addresses(Map.of(2L, slowWay(door, two)));
            one.thread()
                    .submit(() -> {
                        for (int copy = 0; copy < 20; copy++) {
                            one.send(TWO, chunk(256 << 10));
                        }
                        one.send(TWO, chunk(128 << 10));
                    })
                    .get();
            Await.until(() -> arrived.contains(128));
            assertEquals(List.of(256, 128), arrived);
            Await.until(() -> {
                one.send(TWO, chunk(128 << 10));
                return arrived.size() > 2;
            });
        }
    }

    private static ByteBuffer[] chunk(int bytes) {
        SnapshotMeta snapshot =
                new SnapshotMeta(new EntryId(1, 5), 0, 1, Configuration.ofVoters(List.of(ONE)), 1 << 20, 3, 4);
        return FrameCodec.encode(
                new Message.InstallSnapshot(ONE, TWO, 1, snapshot, 0, new SnapshotChunk(new byte[bytes])),
                Capabilities.ALL);
    }

    /** Starts a proxy through which a transport is reached slowly, and returns its address. */
    private static HostPort slowWay(ServerSocket door, NettyTransport to) throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        door.setReceiveBufferSize(PIECE_BYTES);
        door.bind(new InetSocketAddress(loopback, 0));
        begin(() -> {
            while (true) {
                pass(door.accept(), new Socket(loopback, to.listening().port()));
            }
        });
        return new HostPort("127.0.0.1", door.getLocalPort());
    }

    /** Forwards bytes slowly to the called side, and without delay back. */
    private static void pass(Socket caller, Socket called) {
        begin(() -> called.getInputStream().transferTo(caller.getOutputStream()));
        begin(() -> {
            try (caller;
                    called) {
                byte[] piece = new byte[PIECE_BYTES];
                for (int read = caller.getInputStream().read(piece);
                        read >= 0;
                        read = caller.getInputStream().read(piece)) {
                    called.getOutputStream().write(piece, 0, read);
                    LockSupport.parkNanos(PIECE_NANOS * read / PIECE_BYTES);
                }
            }
        });
    }

    /** The work of a thread, which ends when a connection fails. */
    private interface Work {
        void run() throws IOException;
    }

    private static void begin(Work work) {
        Thread thread = new Thread(() -> {
            try {
                work.run();
            } catch (IOException e) {
                // The test is over.
            }
        });
        thread.setDaemon(true);
        thread.start();
    }
}
