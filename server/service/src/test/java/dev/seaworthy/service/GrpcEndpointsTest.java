package dev.seaworthy.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.ByteString;
import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.etcd.MemberAddRequest;
import dev.seaworthy.etcd.MemberListRequest;
import dev.seaworthy.etcd.PutRequest;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.node.transport.ReloadedTls;
import dev.seaworthy.node.transport.TlsFiles;
import dev.seaworthy.service.grpc.GrpcServices;
import dev.seaworthy.service.net.GrpcEndpoints;
import dev.seaworthy.service.remote.KvClient;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests which clients can connect if certificates are required. */
@Timeout(120)
@Tag("e2e")
class GrpcEndpointsTest {
    private static final String HERE = "dns:localhost,ip:127.0.0.1";
    private static final PutRequest PUT = PutRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8("key"))
            .setValue(ByteString.copyFromUtf8("value"))
            .build();

    @TempDir
    static Path home;

    private static TlsFiles ours;
    private static TlsFiles expired;
    private static TlsFiles elsewhere;
    private static TlsFiles ofNodeTwo;
    private static TlsFiles theirs;
    private static Servers servers;

    @BeforeAll
    static void start() throws Exception {
        Certificates authority = new Certificates(home.resolve("ours"));
        ours = authority.certificate("ours", HERE, "-1H");
        expired = authority.certificate("expired", HERE, "-9d");
        ofNodeTwo = authority.certificate("two", HERE + ",uri:seaworthy:node:2", "-1H");
        elsewhere = authority.certificate("elsewhere", "dns:elsewhere.example", "-1H");
        theirs = new Certificates(home.resolve("theirs")).certificate("theirs", HERE, "-1H");
        servers = new Servers(home, 3, Servers.DEFAULT_TIMEOUT, Optional.of(ours));
        servers.awaitLeader();
    }

    @AfterAll
    static void stop() {
        servers.close();
    }

    private static Status putThrough(ManagedChannel channel) {
        try {
            KVGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(20, TimeUnit.SECONDS)
                    .put(PUT);
            return Status.OK;
        } catch (StatusRuntimeException failure) {
            return failure.getStatus();
        } finally {
            channel.shutdownNow();
        }
    }

    private static void assertStaysOutside(ManagedChannel channel) {
        Status status = putThrough(channel);
        assertEquals(Status.Code.UNAVAILABLE, status.getCode(), status::toString);
    }

    private static ManagedChannel with(TlsFiles files) throws Exception {
        return GrpcEndpoints.connect(servers.address(1), Optional.of(files));
    }

    @Test
    void aClientWithACertificateOfTheAuthorityIsServedByEveryMember() throws Exception {
        try (KvClient client = new KvClient(servers.addresses(), Optional.of(ours), Duration.ofSeconds(20))) {
            assertTrue(client.callMutating(KVGrpc.getPutMethod(), PUT).hasHeader());
        }
        // Two of the members forward the request to the leader's client address.
        for (HostPort address : servers.addresses()) {
            assertEquals(Status.OK, putThrough(GrpcEndpoints.connect(address, Optional.of(ours))));
        }
    }

    @Test
    void plaintextClientIsRefused() throws Exception {
        assertStaysOutside(GrpcEndpoints.connect(servers.address(1), Optional.empty()));
    }

    @Test
    void clientWithoutACertificateIsRefused() throws Exception {
        HostPort address = servers.address(1);
        assertStaysOutside(NettyChannelBuilder.forAddress(address.host(), address.port())
                .sslContext(GrpcSslContexts.forClient()
                        .trustManager(ours.authorities().toFile())
                        .build())
                .build());
    }

    @Test
    void certificateOfAnotherAuthorityIsRefused() throws Exception {
        assertStaysOutside(with(TlsFiles.of(theirs.certificate(), theirs.key(), ours.authorities())));
    }

    @Test
    void expiredCertificateIsRefused() throws Exception {
        assertStaysOutside(with(expired));
    }

    @Test
    void aClientDoesNotTalkToAServerOfAnotherNameOrAuthority(@TempDir Path other) throws Exception {
        assertStaysOutside(with(TlsFiles.of(ours.certificate(), ours.key(), theirs.authorities())));
        try (Servers named = new Servers(other, 1, Servers.DEFAULT_TIMEOUT, Optional.of(elsewhere))) {
            assertStaysOutside(GrpcEndpoints.connect(named.address(1), Optional.of(ours)));
        }
    }

    @Test
    void aCommonNameIsNotTheNameOfAHost(@TempDir Path other) throws Exception {
        TlsFiles common = new Certificates(home.resolve("common")).certificate("localhost", "", "-1H");
        try (Servers named = new Servers(other, 1, Servers.DEFAULT_TIMEOUT, Optional.of(common))) {
            HostPort address = new HostPort("localhost", named.address(1).port());
            assertStaysOutside(GrpcEndpoints.connect(address, Optional.of(common)));
        }
    }

    @Test
    void aMemberIsAddedOverTls() throws Exception {
        HostPort peer = servers.freePeer(4);
        servers.forget(4);
        StatusRuntimeException refused = assertThrows(
                StatusRuntimeException.class,
                () -> servers.cluster(1).memberAdd(MemberAddRequest.getDefaultInstance()));
        assertEquals(Status.Code.INVALID_ARGUMENT, refused.getStatus().getCode());
        assertTrue(servers.cluster(1)
                .memberAdd(MemberAddRequest.newBuilder()
                        .addPeerURLs("https://" + peer)
                        .setIsLearner(true)
                        .build())
                .hasMember());
        assertEquals(
                4,
                servers.cluster(2)
                        .memberList(MemberListRequest.newBuilder()
                                .setLinearizable(true)
                                .build())
                        .getMembersCount());
    }

    @Test
    void etcdctlIsServedWithItsCertificate() throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/etcdctl")), "etcdctl is not there");
        assertTrue(etcdctl(ours, "put", "a", "b").contains("OK"));
        assertTrue(etcdctl(ours, "get", "a").contains("b"));
        assertTrue(etcdctl(ours, "endpoint", "health").contains("is healthy"));
        String refused = etcdctl(
                TlsFiles.of(theirs.certificate(), theirs.key(), ours.authorities()),
                "--command-timeout=2s",
                "get",
                "a");
        assertTrue(refused.contains("rror"), refused);
    }

    private static String etcdctl(TlsFiles files, String... arguments) throws Exception {
        ProcessBuilder command = new ProcessBuilder(
                "/usr/bin/etcdctl",
                "--endpoints=https://" + servers.address(1),
                "--cacert=" + files.authorities(),
                "--cert=" + files.certificate(),
                "--key=" + files.key());
        command.command().addAll(List.of(arguments));
        command.environment().put("ETCDCTL_API", "3");
        Process process = command.redirectErrorStream(true).start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return said;
    }

    @Test
    void metricsEndpointAlsoRequiresACertificate() throws Exception {
        URI metrics = URI.create("https://" + servers.opsAddress(1) + "/metrics");
        HttpResponse<String> page = get(metrics, ours);
        assertEquals(200, page.statusCode());
        Matcher expiry = Pattern.compile("\nseaworthy_certificate_expiry_timestamp_seconds (\\S+)\n")
                .matcher(page.body());
        assertTrue(expiry.find(), page::body);
        assertEquals((double) expiryOf(ours), Double.parseDouble(expiry.group(1)));
        assertOnlyOurCertificateIsAnswered(metrics, "http/1.1");
        assertThrows(
                IOException.class,
                () -> get(metrics, TlsFiles.of(ours.certificate(), ours.key(), theirs.authorities())));
        assertThrows(IOException.class, () -> get(URI.create("http://" + servers.opsAddress(1) + "/livez"), ours));
    }

    @Test
    void expiryMetricFollowsThePeerCertificateIfThatExpiresFirst(@TempDir Path other) throws Exception {
        try (Servers one = new Servers(other, 1, Servers.DEFAULT_TIMEOUT, Optional.of(ours), false, null, 0)) {
            ServerSettings usual = one.options(1, Optional.of(ours), HostPort.anyLoopback(), false);
            usual.tls = Optional.of(expired);
            usual.ops = Optional.empty();
            try (KvServer server = KvServer.start(usual)) {
                assertEquals(
                        (double) expiryOf(expired),
                        Servers.metric(server, "seaworthy_certificate_expiry_timestamp_seconds"));
            }
        }
    }

    private static long expiryOf(TlsFiles files) throws Exception {
        try (InputStream in = Files.newInputStream(files.certificate())) {
            X509Certificate certificate =
                    (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in);
            return certificate.getNotAfter().toInstant().getEpochSecond();
        }
    }

    @Test
    void theClientPortPrefersHttp2AndServesPagesOverBothVersions() throws Exception {
        URI version = URI.create("https://" + servers.address(1) + "/version");
        HttpResponse<String> page = get(version, ours);
        assertEquals(200, page.statusCode());
        // The JDK's client offers both, as proxies do, which need HTTP/2 for gRPC.
        assertEquals(HttpClient.Version.HTTP_2, page.version());
        HttpClient http = HttpClient.newBuilder().sslContext(jdkContext(ours)).build();
        HttpRequest grpc = HttpRequest.newBuilder(version.resolve("/etcdserverpb.Maintenance/Status"))
                .headers("content-type", "application/grpc", "te", "trailers")
                .POST(HttpRequest.BodyPublishers.ofByteArray(new byte[5]))
                .build();
        assertTrue(http.send(grpc, HttpResponse.BodyHandlers.ofString()).body().contains(GrpcServices.ETCD_VERSION));
        HttpRequest older = HttpRequest.newBuilder(version)
                .version(HttpClient.Version.HTTP_1_1)
                .build();
        assertEquals(
                page.body(),
                http.send(older, HttpResponse.BodyHandlers.ofString()).body());
        assertOnlyOurCertificateIsAnswered(version, "h2");
        assertOnlyOurCertificateIsAnswered(version, "http/1.1");
        try (Socket socket = jdkContext(ours)
                .getSocketFactory()
                .createSocket(servers.address(1).host(), servers.address(1).port())) {
            socket.getOutputStream().write("GET /version HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            String response = new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
            assertTrue(response.startsWith("HTTP/1.1 200 OK\r\n"), response);
        }
    }

    private static void assertOnlyOurCertificateIsAnswered(URI page, String protocol) throws IOException {
        assertTrue(isAnswered(page, protocol, ours));
        assertFalse(isAnswered(page, protocol, null));
        assertFalse(isAnswered(page, protocol, TlsFiles.of(theirs.certificate(), theirs.key(), ours.authorities())));
    }

    /**
     * With TLS 1.3, a client learns that it is refused only after its handshake. The JDK's HTTP/2 client sometimes
     * misses that, and waits forever on the closed connection, so this uses a socket.
     */
    private static boolean isAnswered(URI page, String protocol, TlsFiles files) throws IOException {
        String request = protocol.equals("h2")
                ? "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"
                : "GET " + page.getPath() + " HTTP/1.0\r\n\r\n";
        try (SSLSocket socket =
                (SSLSocket) jdkContext(files).getSocketFactory().createSocket(page.getHost(), page.getPort())) {
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setApplicationProtocols(new String[] {protocol});
            socket.setSSLParameters(parameters);
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            return socket.getInputStream().read() >= 0;
        } catch (SSLException | SocketException refused) {
            return false;
        }
    }

    /** @param files null for a client that trusts the authority but has no certificate */
    private static SSLContext jdkContext(TlsFiles files) throws IOException {
        SslContextBuilder context = SslContextBuilder.forClient().sslProvider(SslProvider.JDK);
        context.trustManager((files == null ? ours : files).authorities().toFile());
        if (files != null) {
            context.keyManager(files.certificate().toFile(), files.key().toFile());
        }
        return ((JdkSslContext) context.build()).context();
    }

    /** @param files null for a client that trusts the authority but has no certificate */
    static HttpResponse<String> get(URI uri, TlsFiles files) throws Exception {
        HttpClient http = HttpClient.newBuilder().sslContext(jdkContext(files)).build();
        return http.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
    }

    @Test
    void changedCertificatesApplyToNewConnectionsWhileOldOnesStayOpen(@TempDir Path other) throws Exception {
        TlsFiles here = copied(ours, other.resolve("files"));
        try (Servers one = new Servers(other, 1, Servers.DEFAULT_TIMEOUT, Optional.of(here))) {
            ManagedChannel before = GrpcEndpoints.connect(one.address(1), Optional.of(ours));
            KVGrpc.KVBlockingStub stub = KVGrpc.newBlockingStub(before);
            assertTrue(stub.withDeadlineAfter(20, TimeUnit.SECONDS).put(PUT).hasHeader());
            URI live = URI.create("https://" + one.opsAddress(1) + "/livez");
            assertEquals(200, get(live, ours).statusCode());
            put(theirs, here);
            while (!putThrough(GrpcEndpoints.connect(one.address(1), Optional.of(theirs)))
                    .isOk()) {
                Servers.pause();
            }
            assertStaysOutside(GrpcEndpoints.connect(one.address(1), Optional.of(ours)));
            assertEquals(200, get(live, theirs).statusCode());
            assertFalse(isAnswered(live, "http/1.1", ours));
            assertTrue(stub.withDeadlineAfter(20, TimeUnit.SECONDS).put(PUT).hasHeader());
            before.shutdownNow();
        }
    }

    @Test
    void invalidCertificateFilesChangeNothingAndAreLogged(@TempDir Path other) throws Exception {
        TlsFiles here = copied(ours, other.resolve("files"));
        try (LogCapture said = new LogCapture(ReloadedTls.class);
                Servers one = new Servers(other, 1, Servers.DEFAULT_TIMEOUT, Optional.of(here))) {
            one.awaitLeader();
            Files.writeString(here.authorities(), "nothing\n");
            said.await("found no certificates");
            assertEquals(Status.OK, putThrough(GrpcEndpoints.connect(one.address(1), Optional.of(ours))));
            put(ours, here);
            // Only one of the two files has been replaced.
            Files.copy(theirs.key(), here.key(), StandardCopyOption.REPLACE_EXISTING);
            said.await("the key is not the one of the certificate");
            assertEquals(Status.OK, putThrough(GrpcEndpoints.connect(one.address(1), Optional.of(ours))));
            Files.delete(here.key());
            said.await("NoSuchFileException");
            assertEquals(Status.OK, putThrough(GrpcEndpoints.connect(one.address(1), Optional.of(ours))));
            put(ofNodeTwo, here);
            // At the port for members, and at those for clients and metrics.
            said.await("names seaworthy:node:2, and this is node 1", 2);
        }
    }

    @Test
    void memberDoesNotStartWithAKeyThatDoesNotMatchItsCertificate(@TempDir Path other) throws Exception {
        TlsFiles mixed = TlsFiles.of(ours.certificate(), theirs.key(), ours.authorities());
        IOException refusal = assertThrows(
                IOException.class, () -> new Servers(other, 1, Servers.DEFAULT_TIMEOUT, Optional.of(mixed)).close());
        assertTrue(refusal.getMessage().contains("the key is not the one of the certificate"), refusal::getMessage);
    }

    private static TlsFiles copied(TlsFiles from, Path directory) throws IOException {
        Path files = Files.createDirectories(directory);
        TlsFiles copy = new TlsFiles(
                files.resolve("node.pem"),
                files.resolve("node.key"),
                files.resolve("ca.pem"),
                true,
                false,
                Duration.ofMillis(20));
        put(from, copy);
        return copy;
    }

    private static void put(TlsFiles from, TlsFiles to) throws IOException {
        Files.copy(from.authorities(), to.authorities(), StandardCopyOption.REPLACE_EXISTING);
        Files.copy(from.key(), to.key(), StandardCopyOption.REPLACE_EXISTING);
        Files.copy(from.certificate(), to.certificate(), StandardCopyOption.REPLACE_EXISTING);
    }
}
