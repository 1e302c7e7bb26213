package dev.seaworthy.node.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.Capabilities;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.node.Await;
import io.netty.buffer.ByteBufUtil;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the {@link PeerPortOptions}, and links to a peer whose host name has an outdated address. */
@Timeout(60)
@Tag("e2e")
class PeerPortTest {
    private static final Member ONE = new Member(1, 100);
    private static final Member TWO = new Member(2, 200);

    @TempDir
    static Path home;

    private static TlsFiles files;
    private final List<AutoCloseable> open = new ArrayList<>();

    @BeforeAll
    static void createCertificate() throws Exception {
        files = new Certificates(home).certificate("member", "dns:*.db.example");
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable each : open) {
            each.close();
        }
    }

    private NettyTransport start(Member self, HostPort listen, TransportSecurity security) throws IOException {
        NettyTransport made = new NettyTransport(
                new Identity(42, self, Capabilities.ALL), listen, security, TransportOptions.DEFAULT, frame -> true);
        open.add(made);
        return made;
    }

    private static TransportSecurity tls(AllowedNames names, boolean optional) {
        return new TransportSecurity(files, false, new PeerPortOptions(List.of(), names, optional));
    }

    /** Returns the state of the link after its first attempt. */
    private TransportStatus.Peer call(TransportSecurity caller, HostPort address) throws Exception {
        NettyTransport one = start(ONE, HostPort.anyLoopback(), caller);
        one.addresses(Map.of(2L, address));
        one.stayConnected(List.of(TWO));
        Await.until(() -> one.status().peers().stream()
                .anyMatch(it -> it.connected() || !it.trouble().isEmpty()));
        return one.status().peers().get(0);
    }

    private boolean connects(TransportSecurity caller, TransportSecurity listener) throws Exception {
        return call(caller, start(TWO, HostPort.anyLoopback(), listener).listening())
                .connected();
    }

    @Test
    void nodeInTransitionTalksToBothKindsAndPrefersTls() throws Exception {
        TransportSecurity both = tls(AllowedNames.ANY, true);
        try (LogCapture log = new LogCapture()) {
            assertTrue(connects(both, both));
            assertTrue(connects(both, TransportSecurity.tls(files)));
            assertTrue(connects(TransportSecurity.tls(files), both));
            assertEquals(List.of(), log.with("using plaintext"));
            assertTrue(connects(TransportSecurity.LOOPBACK, both));
            assertTrue(connects(both, TransportSecurity.LOOPBACK));
            log.await("using plaintext with node 2");
        }
        assertFalse(connects(TransportSecurity.tls(files), TransportSecurity.LOOPBACK));
    }

    @Test
    void nodeInTransitionJoinsAPlaintextCluster() throws Exception {
        NettyTransport two = start(TWO, HostPort.anyLoopback(), TransportSecurity.LOOPBACK);
        two.serveJoins((address, disk, certified, reply) -> reply.accept(new JoinReply.Admitted(42, 3)));
        try (FormationTransport joining = new FormationTransport(
                3,
                HostPort.anyLoopback(),
                files,
                false,
                tls(AllowedNames.ANY, true).port())) {
            assertEquals(
                    new JoinReply.Admitted(42, 3),
                    joining.join(two.listening(), new HostPort("127.0.0.1", 1), 300)
                            .get());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "member,,true",
        "Member,,false",
        "localhost,,false",
        ",LOCALHOST,true",
        ",127.0.0.1,true",
        ",127.0.0.2,false",
        ",a.db.example,true",
        ",a.b.db.example,false",
        ",db.example,false",
        ",member,false"
    })
    void allowedNamesAreCheckedInBothDirections(String commonName, String host, boolean allowed) throws Exception {
        TransportSecurity strict = tls(
                new AllowedNames(
                        Stream.ofNullable(commonName).toList(),
                        Stream.ofNullable(host).toList()),
                false);
        assertEquals(allowed, connects(TransportSecurity.tls(files), strict));
        TransportStatus.Peer link = call(
                strict,
                start(TWO, HostPort.anyLoopback(), TransportSecurity.tls(files)).listening());
        assertEquals(allowed, link.connected());
        assertEquals(!allowed, link.trouble().contains("peer-cert-allowed-"), link::trouble);
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs further loopback addresses")
    void nodeListensAtAllItsAddresses() throws Exception {
        HostPort second = new HostPort("127.0.0.2", reservePort());
        start(
                TWO,
                HostPort.anyLoopback(),
                new TransportSecurity(null, false, new PeerPortOptions(List.of(second), AllowedNames.ANY, false)));
        assertTrue(call(TransportSecurity.LOOPBACK, second).connected());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs further loopback addresses")
    void peerWithAStaleNameIsReachedOnceItHasConnected(boolean announcesItsIp) throws Exception {
        HostPort moved = new HostPort("127.0.0.2", reservePort());
        NettyTransport two = start(TWO, moved, TransportSecurity.LOOPBACK);
        HostPort stale = new HostPort("localhost", moved.port());
        NettyTransport one = start(ONE, HostPort.anyLoopback(), TransportSecurity.LOOPBACK);
        one.addresses(Map.of(2L, stale));
        one.stayConnected(List.of(TWO));
        Await.until(() -> one.status().connectFailed() > 0);
        if (announcesItsIp) {
            two.addresses(Map.of(1L, one.listening()));
            two.stayConnected(List.of(ONE));
            Await.until(() -> two.status().inbound().contains(ONE));
            return;
        }

        // On the loopback interface, only a socket that is bound by hand has this source.
        try (Socket socket = new Socket("127.0.0.1", one.listening().port(), InetAddress.getByName(moved.host()), 0)) {
            Handshake.Hello hello = new Handshake.Hello(Handshake.VERSION, new Identity(42, TWO, 0), ONE, stale);
            socket.getOutputStream().write(ByteBufUtil.getBytes(hello.encode()));
            Await.until(() -> two.status().inbound().contains(ONE));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1:2380, 127.0.0.1",
        "127.0.0.1:2380 192.0.2.1:2380 192.0.2.2:2380, 192.0.2.1",
        "192.0.2.1:7001 192.0.2.2:2380, 192.0.2.2"
    })
    void nodeAnnouncesTheAddressThatOtherMachinesReach(String listening, String announced) {
        List<InetSocketAddress> all = Stream.of(listening.split(" "))
                .map(HostPort::parse)
                .map(it -> new InetSocketAddress(it.host(), it.port()))
                .toList();
        assertEquals(announced, Sockets.ipToAnnounce(all, 2380).getHostAddress());
    }

    /** A port at which 127.0.0.1 has another node. */
    private int reservePort() throws IOException {
        return start(new Member(9, 900), HostPort.anyLoopback(), TransportSecurity.LOOPBACK)
                .listening()
                .port();
    }
}
