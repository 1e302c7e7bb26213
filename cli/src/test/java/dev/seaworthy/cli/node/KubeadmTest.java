package dev.seaworthy.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.seaworthy.etcd.AuthEnableRequest;
import dev.seaworthy.etcd.AuthGrpc;
import dev.seaworthy.etcd.AuthRoleAddRequest;
import dev.seaworthy.etcd.AuthUserAddRequest;
import dev.seaworthy.etcd.AuthUserGrantRoleRequest;
import dev.seaworthy.etcd.ClusterGrpc;
import dev.seaworthy.etcd.MemberListRequest;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.node.transport.TlsFiles;
import dev.seaworthy.service.KvServer;
import dev.seaworthy.service.net.GrpcEndpoints;
import dev.seaworthy.service.remote.KvClient;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs members with kubeadm's arguments, as the manual lists them, over real TLS connections. The keys come from
 * OpenSSL: PKCS#1 for the client side, as kubeadm writes them, and SEC 1 under a separate authority for the peers.
 */
@Tag("e2e")
@Timeout(180)
@Tag("release")
class KubeadmTest {
    private static final Path PAGE = Path.of(System.getProperty("seaworthy.home"), "docs/operators/etcd-flags.md");
    private static final String RSA = "genrsa -traditional -out %s.key 2048";
    private static final String EC = "ecparam -genkey -name prime256v1 -out %s.key";
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final MemberListRequest MEMBERS =
            MemberListRequest.newBuilder().setLinearizable(true).build();

    @TempDir
    static Path pki;

    @TempDir
    Path home;

    private final List<KvServer> servers = new ArrayList<>();

    @BeforeAll
    static void createCertificates() throws Exception {
        assumeTrue(
                Stream.of(System.getenv("PATH").split(File.pathSeparator))
                        .anyMatch(folder -> Files.isExecutable(Path.of(folder, "openssl"))),
                "needs OpenSSL 3");
        for (String authority : List.of("ca", "peer-ca")) {
            openssl(EC.formatted(authority));
            openssl("req -x509 -new -key %1$s.key -subj /CN=%1$s -out %1$s.crt".formatted(authority));
        }
        certificate("server", RSA, "ca");
        certificate("root", RSA, "ca");
        certificate("peer", EC, "peer-ca");
        assertTrue(Files.readString(pki.resolve("server.key")).contains("BEGIN RSA PRIVATE KEY"));
        assertTrue(Files.readString(pki.resolve("peer.key")).contains("BEGIN EC PRIVATE KEY"));
    }

    private static void certificate(String name, String keyCommand, String authority) throws Exception {
        openssl(keyCommand.formatted(name));
        openssl(("req -x509 -new -key %1$s.key -subj /CN=%1$s -CA %2$s.crt -CAkey %2$s.key -out %1$s.crt"
                        + " -addext subjectAltName=IP:127.0.0.1 -addext basicConstraints=CA:false")
                .formatted(name, authority));
    }

    private static void openssl(String arguments) throws Exception {
        Process process = new ProcessBuilder(("openssl " + arguments).split(" "))
                .directory(pki.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), output);
    }

    @AfterEach
    void stopServers() {
        servers.forEach(KvServer::close);
    }

    /** The arguments on the page, for one of the members whose peer addresses these are. */
    private List<String> arguments(int node, List<HostPort> peers, HostPort client) throws IOException {
        List<String> lines = Files.readAllLines(PAGE);
        List<String> arguments = new ArrayList<>();
        Path data = TestSettings.format(home.resolve("data-" + node), node, peers.size());
        for (String line : lines.subList(lines.indexOf("```text KubeadmTest") + 1, lines.indexOf("```"))) {
            arguments.add(line.replace("192.0.2.10:2380", peers.get(node - 1).toString())
                    .replace("192.0.2.10:2379", client.toString())
                    .replaceFirst("127.0.0.1:(2379|2381)\\b", "127.0.0.1:0")
                    .replace("cp1", "cp" + node)
                    .replace("/var/lib/etcd", data.toString())
                    .replace("/etc/kubernetes/pki/etcd", pki.toString()));
        }
        List<String> members = new ArrayList<>();
        peers.forEach(peer -> members.add(0, "cp" + (members.size() + 1) + "=https://" + peer));
        arguments.add("--initial-cluster=" + String.join(",", members));
        arguments.add("--peer-trusted-ca-file=" + pki.resolve("peer-ca.crt"));
        return arguments;
    }

    private KvServer start(List<String> arguments) throws IOException {
        NodeSettings settings = TestSettings.of(Map.of(), arguments);
        KvServer server = KvServer.start(settings.server());
        servers.add(server);
        return server;
    }

    private KvServer startAlone(String... more) throws IOException {
        List<HostPort> ports = TestPorts.free(2);
        List<String> arguments = arguments(1, ports.subList(0, 1), ports.get(1));
        arguments.addAll(List.of(more));
        return start(arguments);
    }

    private static Optional<TlsFiles> as(String name) {
        return Optional.of(TlsFiles.of(pki.resolve(name + ".crt"), pki.resolve(name + ".key"), pki.resolve("ca.crt")));
    }

    private static Optional<TlsFiles> withoutCertificate() {
        return Optional.of(TlsFiles.trusting(pki.resolve("ca.crt")));
    }

    /** The outcome of one call, without retries. */
    private static Status.Code call(HostPort address, Optional<TlsFiles> tls) throws IOException {
        ManagedChannel channel = GrpcEndpoints.connect(address, tls);
        try {
            var _ = ClusterGrpc.newBlockingStub(channel).memberList(MemberListRequest.getDefaultInstance());
            return Status.Code.OK;
        } catch (StatusRuntimeException e) {
            return e.getStatus().getCode();
        } finally {
            channel.shutdownNow();
        }
    }

    private static List<String> members(KvClient client) {
        return client.callIdempotent(ClusterGrpc.getMemberListMethod(), MEMBERS).getMembersList().stream()
                .map(it -> it.getID() + " " + it.getName() + " " + it.getPeerURLsList() + it.getClientURLsList())
                .toList();
    }

    @Test
    void threeMembersPublishTheirNamesAndAcceptOnlyClientsOfTheClientAuthority() throws Exception {
        List<HostPort> ports = TestPorts.free(6);
        List<String> expected = new ArrayList<>();
        for (int node = 1; node <= 3; node++) {
            start(arguments(node, ports.subList(0, 3), ports.get(2 + node)));
            expected.add(
                    "%d cp%1$d [https://%s][https://%s]".formatted(node, ports.get(node - 1), ports.get(2 + node)));
        }
        KvServer first = servers.get(0);
        try (KvClient client = new KvClient(List.of(first.clientAddress()), as("root"), TIMEOUT)) {
            while (!members(client).equals(expected)) {
                // Each call is a linearizable read, and the test has a timeout.
            }
        }
        assertEquals(2, first.clientAddresses().size());
        for (HostPort address : first.clientAddresses()) {
            assertEquals(Status.Code.OK, call(address, as("root")));
            assertEquals(Status.Code.UNAVAILABLE, call(address, as("peer")));
            assertEquals(Status.Code.UNAVAILABLE, call(address, withoutCertificate()));
            assertEquals(Status.Code.UNAVAILABLE, call(address, Optional.empty()));
        }
        try (InputStream probe = URI.create("http://" + first.opsAddress().orElseThrow() + "/livez")
                .toURL()
                .openStream()) {
            assertEquals("ok", new String(probe.readAllBytes(), StandardCharsets.UTF_8).strip());
        }
    }

    @Test
    void withoutAuthoritiesClientsNeedNoCertificateAndEachUrlHasItsOwnScheme() throws Exception {
        KvServer server = startAlone(
                "--trusted-ca-file=",
                "--client-cert-auth=false",
                "--listen-client-urls=https://127.0.0.1:0,http://127.0.0.1:0");
        List<HostPort> addresses = server.clientAddresses();
        try (KvClient client = new KvClient(addresses.subList(0, 1), withoutCertificate(), TIMEOUT)) {
            assertEquals(1, members(client).size());
        }
        assertEquals(Status.Code.UNAVAILABLE, call(addresses.get(0), Optional.empty()));
        assertEquals(Status.Code.OK, call(addresses.get(1), Optional.empty()));
    }

    @Test
    void clientsAreHeldToTheCipherSuites() throws Exception {
        HostPort address = startAlone("--cipher-suites=TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305,TLS_RSA_WITH_RC4_128_SHA")
                .clientAddress();
        assertTrue(handshakes(address, "-tls1_2 -cipher ECDHE-RSA-CHACHA20-POLY1305"));
        assertFalse(handshakes(address, "-tls1_2 -cipher ECDHE-RSA-AES128-GCM-SHA256"));
        assertTrue(handshakes(address, "-tls1_3"));
    }

    @Test
    void clientsAreHeldToTheMinimumVersion() throws Exception {
        HostPort address = startAlone("--tls-min-version=TLS1.3").clientAddress();
        assertFalse(handshakes(address, "-tls1_2"));
        assertTrue(handshakes(address, "-tls1_3"));
    }

    private static boolean handshakes(HostPort address, String options) throws Exception {
        String command = "openssl s_client -cert root.crt -key root.key -connect " + address + " " + options;
        Process client = new ProcessBuilder(command.split(" "))
                .directory(pki.toFile())
                .redirectErrorStream(true)
                .start();
        client.getOutputStream().close();
        String output = new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        client.waitFor();
        assertTrue(output.contains("Cipher is "), output);
        return !output.contains("Cipher is (NONE)");
    }

    @Test
    void commonNameIsAUserWithClientCertAuth() throws Exception {
        KvServer server = startAlone();
        enableAuthentication(server);
        assertEquals(Status.Code.OK, call(server.clientAddress(), as("root")));
    }

    @Test
    void commonNameIsNoUserWithoutClientCertAuth() throws Exception {
        KvServer server = startAlone("--client-cert-auth=false");
        enableAuthentication(server);
        assertEquals(Status.Code.INVALID_ARGUMENT, call(server.clientAddress(), as("root")));
        assertEquals(Status.Code.UNAVAILABLE, call(server.clientAddress(), withoutCertificate()));
    }

    @Test
    void portInUseReleasesTheOtherClientPorts() throws Exception {
        List<HostPort> ports = TestPorts.free(2);
        List<String> arguments = arguments(1, ports.subList(0, 1), ports.get(1));
        List<String> clashing = new ArrayList<>(arguments);
        clashing.add("--listen-client-urls=https://" + ports.get(1) + ",https://" + ports.get(0));
        String message = assertThrows(IOException.class, () -> start(clashing)).getMessage();
        assertTrue(message.contains("clients") && message.contains(ports.get(0).toString()), message);
        assertEquals(ports.get(1), start(arguments).clientAddresses().get(1));
    }

    private static void enableAuthentication(KvServer server) throws IOException {
        try (KvClient client = new KvClient(List.of(server.clientAddress()), as("root"), TIMEOUT)) {
            client.callMutating(
                    AuthGrpc.getUserAddMethod(),
                    AuthUserAddRequest.newBuilder()
                            .setName("root")
                            .setPassword("x")
                            .build());
            client.callMutating(
                    AuthGrpc.getRoleAddMethod(),
                    AuthRoleAddRequest.newBuilder().setName("root").build());
            client.callMutating(
                    AuthGrpc.getUserGrantRoleMethod(),
                    AuthUserGrantRoleRequest.newBuilder()
                            .setUser("root")
                            .setRole("root")
                            .build());
            client.callMutating(AuthGrpc.getAuthEnableMethod(), AuthEnableRequest.getDefaultInstance());
        }
    }
}
