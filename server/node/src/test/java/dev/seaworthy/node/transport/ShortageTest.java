package dev.seaworthy.node.transport;

import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.seaworthy.engine.core.Capabilities;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.node.Await;
import dev.seaworthy.node.OtherJvm;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that nodes find each other again after a shortage, in JVMs of their own. */
@Timeout(60)
@Tag("e2e")
class ShortageTest {
    private static final Member ONE = new Member(1, 100);
    private static final Member TWO = new Member(2, 200);
    private static final int FILES_MAX = 200;

    @Test
    void aPeerIsReachedOnceThereAreFileDescriptorsAgain() throws Exception {
        OtherJvm.run(FILES_MAX, Connecting.class);
    }

    @Test
    void aConnectionThatCouldNotBeAcceptedIsAcceptedLater() throws Exception {
        OtherJvm.run(FILES_MAX, Accepting.class);
    }

    @Test
    void aPeerIsReachedAtAnyAddressOfItsName(@TempDir Path home) throws Exception {
        Path hosts = home.resolve("hosts");
        Files.write(hosts, List.of("127.0.0.9 two", "127.0.0.8 two", "127.0.0.1 two", "127.0.0.7 two"));
        OtherJvm.run(FILES_MAX, Naming.class, "-Djdk.net.hosts.file=" + hosts);
    }

    @Test
    void aPeerIsReachedAgainWhileNamesCannotBeLookedUp(@TempDir Path home) throws Exception {
        Path hosts = home.resolve("hosts");
        Files.writeString(hosts, "127.0.0.1 two");
        OtherJvm.run(FILES_MAX, Forgetting.class, "-Djdk.net.hosts.file=" + hosts);
    }

    private static NettyTransport transport(Member self, HostPort listen) throws IOException {
        return new NettyTransport(
                new Identity(42, self, Capabilities.ALL),
                listen,
                TransportSecurity.LOOPBACK,
                TransportOptions.DEFAULT,
                frame -> true);
    }

    private static boolean isConnected(NettyTransport from) {
        return from.status().peers().stream().anyMatch(TransportStatus.Peer::connected);
    }

    private static boolean hasTrouble(NettyTransport from, String trouble) {
        return from.status().peers().stream().anyMatch(it -> it.trouble().contains(trouble));
    }

    /** One node runs out of file descriptors while the other one is away. */
    static final class Connecting {
        public static void main(String[] none) throws Exception {
            NettyTransport before = transport(TWO, HostPort.anyLoopback());
            HostPort door = before.listening();
            before.close();
            try (NettyTransport one = transport(ONE, HostPort.anyLoopback())) {
                one.addresses(Map.of(2L, door));
                one.stayConnected(List.of(TWO));
                Await.until(() -> hasTrouble(one, "refused"));
                try (OtherJvm.AllFiles all = new OtherJvm.AllFiles()) {
                    Await.until(() -> {
                        // An attempt that was under way gives its descriptor back, and would get it again and again.
                        all.takeRest();
                        return hasTrouble(one, "Too many open files");
                    });
                }
                try (NettyTransport two = transport(TWO, door)) {
                    Await.until(() -> two.status().inbound().contains(ONE));
                }
            }
        }
    }

    /** A node has no file descriptor for a connection that has arrived. */
    static final class Accepting {
        public static void main(String[] none) throws Exception {
            try (LogCapture said = new LogCapture();
                    NettyTransport one = transport(ONE, HostPort.anyLoopback())) {
                HostPort door = one.listening();
                // A class that is first needed during the shortage could not be loaded.
                Diagnosis.wordsOf(new IOException());
                try (ServerSocket any = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                    new Socket(any.getInetAddress(), any.getLocalPort()).close();
                }
                try (NettyTransport two = transport(TWO, HostPort.anyLoopback())) {
                    two.addresses(Map.of(1L, door));
                    two.stayConnected(List.of(ONE));
                    Await.until(() -> isConnected(two));
                }
                // Several, because a descriptor that was in use for a moment may become free during the shortage.
                List<Socket> callers = Stream.generate(Socket::new).limit(8).toList();
                for (Socket caller : callers) {
                    // Takes the caller's descriptor; the JVM itself may need any that is left for it later.
                    caller.bind(null);
                }
                try (OtherJvm.AllFiles all = new OtherJvm.AllFiles()) {
                    all.takeRest();
                    for (Socket caller : callers) {
                        caller.connect(new InetSocketAddress(door.host(), door.port()));
                    }
                    said.await("have to wait, because none can be accepted now: Too many open files");
                }
                callers.get(callers.size() - 1).getOutputStream().write(new byte[Handshake.HELLO_BYTES]);
                Await.until(() -> one.status().hostile() == 1);
            }
        }
    }

    /** The name service fails after two nodes have been connected, and one of them is started again. */
    static final class Forgetting {
        public static void main(String[] none) throws Exception {
            Security.setProperty("networkaddress.cache.ttl", "0");
            Security.setProperty("networkaddress.cache.negative.ttl", "0");
            NettyTransport before = transport(TWO, HostPort.anyLoopback());
            HostPort door = before.listening();
            try (NettyTransport one = transport(ONE, HostPort.anyLoopback())) {
                one.addresses(Map.of(2L, new HostPort("two", door.port())));
                one.stayConnected(List.of(TWO));
                Await.until(() -> isConnected(one));
                Files.writeString(Path.of(System.getProperty("jdk.net.hosts.file")), "");
                assertThrows(UnknownHostException.class, () -> InetAddress.getAllByName("two"));
                before.close();
                try (NettyTransport two = transport(TWO, door)) {
                    Await.until(() -> two.status().inbound().contains(ONE));
                }
            }
        }
    }

    /** Only one address of the other node's name leads to it. */
    static final class Naming {
        public static void main(String[] none) throws Exception {
            try (NettyTransport two = transport(TWO, HostPort.anyLoopback());
                    NettyTransport one = transport(ONE, HostPort.anyLoopback())) {
                one.addresses(Map.of(2L, new HostPort("two", two.listening().port())));
                one.stayConnected(List.of(TWO));
                Await.until(() -> isConnected(one));
            }
        }
    }
}
