package dev.seaworthy.node.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.depth.DefaultCases;
import dev.seaworthy.engine.core.Capabilities;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.Message;
import dev.seaworthy.engine.wire.FrameCodec;
import dev.seaworthy.node.Await;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which members can connect if certificates are required. */
@Timeout(180)
@Tag("e2e")
class TlsTest {
    private static final Member ONE = new Member(1, 100);
    private static final Member TWO = new Member(2, 200);

    @TempDir
    static Path made;

    private static TlsFiles any;
    private static TlsFiles named;
    private static TlsFiles namedTwo;
    private static TlsFiles strange;

    @TempDir
    Path home;

    private final List<NettyTransport> open = new ArrayList<>();
    private final BlockingQueue<ByteBuffer> arrived = new LinkedBlockingQueue<>();

    @BeforeAll
    static void makeCertificates() throws Exception {
        Certificates authority = new Certificates(made.resolve("ours"));
        any = authority.certificate("any", "");
        named = authority.certificate("named", "uri:seaworthy:node:1");
        namedTwo = authority.certificate("two", "uri:seaworthy:node:2");
        strange = new Certificates(made.resolve("theirs")).certificate("strange", "");
    }

    @AfterEach
    void close() {
        open.forEach(NettyTransport::close);
    }

    private NettyTransport transport(Member self, TransportSecurity security) throws IOException {
        return transport(self, HostPort.anyLoopback(), security);
    }

    private NettyTransport transport(Member self, HostPort listen, TransportSecurity security) throws IOException {
        NettyTransport transport = new NettyTransport(
                new Identity(42, self, Capabilities.ALL), listen, security, TransportOptions.DEFAULT, arrived::add);
        open.add(transport);
        transport.addresses(Map.of(1L, HostPort.anyLoopback(), 2L, HostPort.anyLoopback(), 3L, HostPort.anyLoopback()));
        return transport;
    }

    private NettyTransport calling(Member self, TransportSecurity security, NettyTransport to) throws IOException {
        NettyTransport from = transport(self, security);
        from.addresses(Map.of(2L, to.listening()));
        send(from, self);
        return from;
    }

    private static void send(NettyTransport from, Member self) {
        from.send(TWO, FrameCodec.encode(new Message.PreVoteReply(self, TWO, 7, true), Capabilities.ALL));
    }

    private static void awaitTrouble(NettyTransport from) throws Exception {
        Await.until(() -> !from.status().peers().get(0).trouble().isEmpty());
        assertEquals(0, from.status().connected());
    }

    @Test
    void membersWithCertificatesOfTheAuthorityTalk() throws Exception {
        NettyTransport two = transport(TWO, TransportSecurity.tls(any));
        calling(ONE, TransportSecurity.tls(named), two);
        assertEquals(7, FrameCodec.decode(arrived.take()).message().term());
    }

    @Test
    void certificateOfAClientCannotActAsAMember() throws Exception {
        Certificates authority = new Certificates(home);
        NettyTransport two = transport(TWO, TransportSecurity.tls(authority.certificate("member", "")));
        awaitTrouble(calling(ONE, TransportSecurity.tls(authority.certificateWithCommonName("client")), two));
        assertEquals(0, two.status().accepted());
    }

    @Test
    void namesAreRequiredOnceAllMembersHaveShownOne() throws Exception {
        NettyTransport two = transport(TWO, TransportSecurity.tls(namedTwo));
        two.onMemberWith(List.of(ONE));
        try (NettyTransport unnamed = calling(new Member(8, 800), TransportSecurity.tls(any), two)) {
            Await.until(() -> unnamed.status().connected() == 1);
        }
        calling(ONE, TransportSecurity.tls(named), two).stayConnected(List.of(TWO));
        Await.until(() -> two.status().accepted() == 2);

        two.onMemberWith(List.of(ONE, new Member(9, 900)));
        awaitTrouble(calling(new Member(9, 900), TransportSecurity.tls(any), two));
        assertEquals(2, two.status().accepted());
    }

    @ParameterizedTest
    @ValueSource(strings = {"RSA", "RSASSA-PSS", "Ed25519"})
    @DefaultCases({1, 3})
    void keysOfEveryKindThatTlsKnowsAreUsed(String algorithm) throws Exception {
        TlsFiles files = new Certificates(home).certificateOfKind("other", algorithm);
        NettyTransport two = transport(TWO, TransportSecurity.tls(files));
        calling(ONE, TransportSecurity.tls(files), two);
        assertEquals(7, FrameCodec.decode(arrived.take()).message().term());
    }

    @Test
    void theTransportsThreadDoesNotComputeHandshakes() throws Exception {
        List<Runnable> tasks = new ArrayList<>();
        EmbeddedChannel client = new EmbeddedChannel();
        client.pipeline()
                .addLast(PeerTls.load(any, PeerPortOptions.DEFAULT, Runnable::run)
                        .client(client.alloc(), HostPort.anyLoopback()));
        EmbeddedChannel server = new EmbeddedChannel();
        server.pipeline()
                .addLast(PeerTls.load(any, PeerPortOptions.DEFAULT, tasks::add).server(server.alloc()));
        client.pipeline().fireChannelActive();
        server.writeInbound(client.<ByteBuf>readOutbound());
        assertNull(server.readOutbound(), "the answer has to be computed first");
        while (!tasks.isEmpty()) {
            tasks.remove(0).run();
            server.runPendingTasks();
        }
        assertTrue(server.<ByteBuf>readOutbound().release(), "an answer");
        client.finishAndReleaseAll();
        server.finishAndReleaseAll();
    }

    @Test
    void certificateOfAnUnknownAuthorityIsRefused() throws Exception {
        NettyTransport two = transport(TWO, TransportSecurity.tls(any));
        TlsFiles forged = TlsFiles.of(strange.certificate(), strange.key(), any.authorities());
        awaitTrouble(calling(ONE, TransportSecurity.tls(forged), two));
        Await.until(() -> two.status().refused() >= 1);
        assertEquals(0, two.status().accepted());
        assertTrue(arrived.isEmpty());
    }

    @Test
    void memberDoesNotConnectToAnUntrustedPeer() throws Exception {
        NettyTransport two = transport(TWO, TransportSecurity.tls(strange));
        awaitTrouble(calling(ONE, TransportSecurity.tls(any), two));
        assertEquals(0, two.status().accepted());
    }

    @Test
    void plaintextConnectionIsRefused() throws Exception {
        NettyTransport two = transport(TWO, TransportSecurity.tls(any));
        awaitTrouble(calling(ONE, TransportSecurity.LOOPBACK, two));
        try (Socket socket =
                new Socket(InetAddress.getLoopbackAddress(), two.listening().port())) {
            socket.getOutputStream().write(new byte[100]);
            Await.until(() -> two.status().refused() >= 2);
        }
        assertEquals(0, two.status().accepted());
    }

    @Test
    void bothSidesLogTheLikelyCauseIfOnlyTheListenerUsesTls() throws Exception {
        try (LogCapture said = new LogCapture()) {
            NettyTransport two = transport(TWO, TransportSecurity.tls(any));
            calling(ONE, TransportSecurity.LOOPBACK, two);
            String listener = said.await("no TLS with /127.0.0.1:");
            assertTrue(
                    listener.contains("it speaks plaintext, and this node TLS: the other side has probably been"
                            + " given no certificates. Give certificates to all members"),
                    listener);
            String caller = said.await("no connection to node 2 (disk 200) at " + two.listening());
            assertTrue(
                    caller.contains("it hung up without an answer: it may want TLS")
                            || caller.contains("it speaks TLS, and this node plaintext"),
                    caller);
        }
    }

    @Test
    void bothSidesLogTheLikelyCauseIfOnlyTheCallerUsesTls() throws Exception {
        try (LogCapture said = new LogCapture()) {
            NettyTransport two = transport(TWO, TransportSecurity.LOOPBACK);
            calling(ONE, TransportSecurity.tls(any), two);
            String listener = said.await("cut off a stranger at /127.0.0.1:");
            assertTrue(
                    listener.contains("it speaks TLS, and this node plaintext: this node has been given no"
                            + " certificates. Give certificates to all members"),
                    listener);
            String caller = said.await("no connection to node 2 (disk 200) at " + two.listening());
            assertTrue(
                    caller.contains("it hung up during the TLS handshake: it probably speaks plaintext, and has been"
                            + " given no certificates"),
                    caller);
        }
    }

    @Test
    void certificatesOfOtherAuthoritiesAreReportedClearly() throws Exception {
        try (LogCapture said = new LogCapture()) {
            NettyTransport two = transport(TWO, TransportSecurity.tls(any));
            TlsFiles forged = TlsFiles.of(strange.certificate(), strange.key(), any.authorities());
            calling(ONE, TransportSecurity.tls(forged), two);
            String listener = said.await("no TLS with /127.0.0.1:");
            assertTrue(listener.contains("its certificate is not signed by one of the authorities"), listener);
            String caller = said.await("no connection to node 2 (disk 200)");
            assertTrue(caller.contains("it does not accept this node's certificate"), caller);
        }
    }

    @Test
    void expiredCertificatesAreReportedClearlyByAllSides() throws Exception {
        Certificates authority = new Certificates(made.resolve("expired"));
        TlsFiles valid = authority.certificate("valid", "");
        TlsFiles expired = authority.certificateOfDaysAgo("expired", 5);
        try (LogCapture said = new LogCapture()) {
            NettyTransport two = transport(TWO, TransportSecurity.tls(valid));
            calling(ONE, TransportSecurity.tls(expired), two);
            said.await("the certificate in " + expired.certificate() + " is valid from ");
            String listener = said.await("no TLS with /127.0.0.1:");
            assertTrue(listener.contains("its certificate is not valid now: NotAfter"), listener);
            String caller = said.await("no connection to node 2 (disk 200)");
            assertTrue(caller.contains("it does not accept this node's certificate"), caller);
        }
    }

    @Test
    void expiredCertificateDoesNotReplaceAValidOne() throws Exception {
        Certificates authority = new Certificates(made.resolve("replaced"));
        TlsFiles valid = authority.certificate("valid", "");
        TlsFiles expired = authority.certificateOfDaysAgo("expired", 5);
        ReloadedTls<String> subject = ReloadedTls.load(
                valid, parts -> parts.chain().get(0).getSubjectX500Principal().getName());
        Files.write(valid.certificate(), Files.readAllBytes(expired.certificate()));
        Files.write(valid.key(), Files.readAllBytes(expired.key()));
        subject.reloadIfChanged();
        assertEquals("CN=valid", subject.latest());
    }

    @Test
    void peerWithoutACertificateIsRefused() throws Exception {
        NettyTransport two = transport(TWO, TransportSecurity.tls(any));
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        try (InputStream authority = Files.newInputStream(any.authorities())) {
            trusted.setCertificateEntry(
                    "ours", CertificateFactory.getInstance("X.509").generateCertificate(authority));
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(trusted);
        SSLContext context = SSLContext.getInstance("TLSv1.3");
        context.init(null, trust.getTrustManagers(), null);
        Identity one = new Identity(42, ONE, Capabilities.ALL);
        byte[] hello = ByteBufUtil.getBytes(new Handshake.Hello(Handshake.VERSION, one, TWO, null).encode());
        try (Socket socket = context.getSocketFactory()
                .createSocket(InetAddress.getLoopbackAddress(), two.listening().port())) {
            // The refusal may come before the hello has been written.
            assertThrows(IOException.class, () -> {
                socket.getOutputStream().write(hello);
                if (socket.getInputStream().read() < 0) {
                    throw new EOFException();
                }
            });
        }
        assertEquals(0, two.status().accepted());
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs a second loopback address")
    void callerVerifiesTheCertificateAgainstTheHostName() throws Exception {
        // The certificate is not valid for this address.
        NettyTransport two = transport(TWO, new HostPort("127.0.0.2", 0), TransportSecurity.tls(any));
        awaitTrouble(calling(ONE, TransportSecurity.tls(any), two));
        assertTrue(arrived.isEmpty());
        TlsFiles anyHost =
                new TlsFiles(any.certificate(), any.key(), any.authorities(), false, false, Duration.ofSeconds(1));
        calling(ONE, TransportSecurity.tls(anyHost), two);
        assertEquals(7, FrameCodec.decode(arrived.take()).message().term());
    }

    @Test
    void aCommonNameIsNotTheNameOfAHost() throws Exception {
        TlsFiles common = new Certificates(made.resolve("common")).certificateWithCommonName("localhost");
        try (LogCapture said = new LogCapture()) {
            NettyTransport two = transport(TWO, TransportSecurity.tls(common));
            NettyTransport one = transport(ONE, TransportSecurity.tls(common));
            one.addresses(Map.of(2L, new HostPort("localhost", two.listening().port())));
            send(one, ONE);
            String caller = said.await("no connection to node 2 (disk 200)");
            assertTrue(caller.contains("its certificate is not valid for the host name or address"), caller);
            String listener = said.await("no TLS with /127.0.0.1:");
            assertTrue(listener.contains("to have the host name or address that it calls among its"), listener);
            assertEquals(0, two.status().accepted());
        }
    }

    @Test
    void certificateThatNamesANodeAdmitsNoOtherNode() throws Exception {
        NettyTransport two = transport(TWO, TransportSecurity.tls(any));
        NettyTransport three = calling(new Member(3, 300), TransportSecurity.tls(named), two);
        awaitTrouble(three);
        String trouble = three.status().peers().get(0).trouble();
        assertTrue(trouble.contains(HelloReply.NOT_ITS_CERTIFICATE.description()), trouble);
    }

    @Test
    void callerVerifiesTheCertificateAgainstTheNodeId() throws Exception {
        NettyTransport two = transport(TWO, TransportSecurity.tls(named));
        NettyTransport one = calling(ONE, TransportSecurity.tls(any), two);
        awaitTrouble(one);
        String trouble = one.status().peers().get(0).trouble();
        assertTrue(trouble.contains("does not name"), trouble);
    }

    @Test
    void certificateWithoutANodeNameIsRefusedIfNamesAreRequired() throws Exception {
        TlsFiles strict =
                new TlsFiles(any.certificate(), any.key(), any.authorities(), true, true, Duration.ofSeconds(1));
        NettyTransport two = transport(TWO, TransportSecurity.tls(strict));
        awaitTrouble(calling(ONE, TransportSecurity.tls(any), two));
        assertEquals(0, two.status().accepted());
    }

    @Test
    void changedFilesAreInUseForNewConnections() throws Exception {
        TlsFiles here = new TlsFiles(
                home.resolve("node.pem"),
                home.resolve("node.key"),
                home.resolve("ca.pem"),
                true,
                false,
                Duration.ofMillis(5));
        put(strange, here);
        NettyTransport two = transport(TWO, TransportSecurity.tls(here));
        NettyTransport one = calling(ONE, TransportSecurity.tls(any), two);
        awaitTrouble(one);
        Files.writeString(here.certificate(), "half a certificate");
        put(any, here);
        Await.until(() -> {
            send(one, ONE);
            return !arrived.isEmpty();
        });
    }

    @Test
    void aKeyOfAnotherCertificateIsRefusedAtTheStartAndChangesNothingLater() throws Exception {
        TlsFiles here = TlsFiles.of(home.resolve("node.pem"), home.resolve("node.key"), home.resolve("ca.pem"));
        put(any, here);
        Files.copy(strange.key(), here.key(), StandardCopyOption.REPLACE_EXISTING);
        IOException refused = assertThrows(IOException.class, () -> transport(ONE, TransportSecurity.tls(here)));
        assertTrue(refused.getMessage().contains("the key is not the one of the certificate"), refused::getMessage);
        put(any, here);
        ReloadedTls<TlsParts> tls = ReloadedTls.load(here, parts -> parts);
        TlsParts before = tls.latest();
        Files.copy(strange.key(), here.key(), StandardCopyOption.REPLACE_EXISTING);
        tls.reloadIfChanged(parts -> {});
        assertSame(before, tls.latest());
        Files.copy(strange.certificate(), here.certificate(), StandardCopyOption.REPLACE_EXISTING);
        tls.reloadIfChanged(parts -> {});
        assertNotEquals(before, tls.latest());
    }

    @Test
    void invalidCertificateFilesAreRefusedAtStartup() throws Exception {
        Path nonsense = Files.writeString(home.resolve("nonsense.pem"), "nonsense");
        assertThrows(
                IOException.class,
                () -> transport(ONE, TransportSecurity.tls(TlsFiles.of(nonsense, nonsense, nonsense))));
        assertThrows(
                IOException.class,
                () -> transport(ONE, TransportSecurity.tls(TlsFiles.of(nonsense, home.resolve("gone"), nonsense))));
    }

    @Test
    void keyWithAPasswordIsReportedWithTheConversionCommand() throws Exception {
        TlsFiles here = TlsFiles.of(home.resolve("node.pem"), home.resolve("node.key"), home.resolve("ca.pem"));
        put(any, here);
        String sound = Files.readString(here.key());
        Files.writeString(here.key(), sound.replace("PRIVATE KEY", "ENCRYPTED PRIVATE KEY"));
        IOException refused = assertThrows(IOException.class, () -> transport(ONE, TransportSecurity.tls(here)));
        assertTrue(refused.getMessage().contains("the key in " + here.key() + " has a password"), refused::getMessage);
    }

    @Test
    void theChangedCertificateOfAnotherNodeIsNotUsed() throws Exception {
        TlsFiles here = TlsFiles.of(home.resolve("node.pem"), home.resolve("node.key"), home.resolve("ca.pem"));
        put(any, here);
        ReloadedTls<TlsParts> tls = ReloadedTls.load(here, parts -> parts);
        TlsParts before = tls.latest();
        put(named, here);
        try (LogCapture said = new LogCapture()) {
            tls.reloadIfChanged(parts -> NodeNames.require(here, parts, 2));
            String told = said.await("the certificates have changed but cannot be used");
            assertTrue(told.contains(" names seaworthy:node:1, and this is node 2"), told);
            assertSame(before, tls.latest());
        }
        tls.reloadIfChanged(parts -> NodeNames.require(here, parts, 1));
        assertNotEquals(before, tls.latest());
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX permissions")
    void worldReadableKeyCausesAWarning() throws Exception {
        TlsFiles here = TlsFiles.of(home.resolve("node.pem"), home.resolve("node.key"), home.resolve("ca.pem"));
        put(any, here);
        try (LogCapture said = new LogCapture()) {
            Files.setPosixFilePermissions(here.key(), PosixFilePermissions.fromString("rw-r-----"));
            TransportSecurity.tls(here).requireCertificateOf(1);
            Files.setPosixFilePermissions(here.key(), PosixFilePermissions.fromString("rw-r--r--"));
            TransportSecurity.tls(here).requireCertificateOf(1);
            assertEquals(
                    "every account of this machine can read the private key in " + here.key() + ": run chmod o= "
                            + here.key(),
                    said.await("every account"));
        }
    }

    @Test
    void theTextOfAKeyIsNotTakenForItsPath() throws Exception {
        String key = Files.readString(any.key());
        String body = key.lines().skip(1).limit(1).findFirst().orElseThrow();
        String base64 = Base64.getEncoder().encodeToString(key.getBytes(StandardCharsets.US_ASCII));
        for (String text : List.of(key, body, base64)) {
            IllegalArgumentException refused = assertThrows(
                    IllegalArgumentException.class,
                    () -> TlsFiles.of(any.certificate(), Path.of(text), any.authorities()));
            assertTrue(refused.getMessage().contains("the path of a file with that text is needed"));
            assertFalse(refused.getMessage().contains(body.substring(0, 8)), refused::getMessage);
        }
    }

    private static void put(TlsFiles from, TlsFiles to) throws IOException {
        Files.copy(from.authorities(), to.authorities(), StandardCopyOption.REPLACE_EXISTING);
        Files.copy(from.key(), to.key(), StandardCopyOption.REPLACE_EXISTING);
        Files.copy(from.certificate(), to.certificate(), StandardCopyOption.REPLACE_EXISTING);
    }
}
