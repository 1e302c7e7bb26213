package dev.seaworthy.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import dev.seaworthy.cli.Shell;
import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.etcdflags.EtcdFlags;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.service.ClientEndpoints;
import dev.seaworthy.service.ClientLimits;
import dev.seaworthy.service.ServerSettings;
import dev.seaworthy.service.net.ClientCertificates;
import dev.seaworthy.service.ops.OpsOptions;
import java.io.IOException;
import java.lang.reflect.Field;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how etcd's flags and variables become the settings of a node. No node is started. */
class EtcdFlagsTest {
    private static final String PEERS = "--peers=2=127.0.0.1:2 --clients=2=127.0.0.1:3 --data=DATA";

    @TempDir
    static Path home;

    /** The data of node 2 of 3. */
    private static Path data;

    private static Path file;

    @BeforeAll
    static void createFiles() throws IOException {
        data = TestSettings.format(home.resolve("data"), 2, 3);
        file = Files.createFile(home.resolve("some.pem"));
    }

    private static NodeSettings settings(Map<String, String> environment, String arguments) {
        return TestSettings.of(
                environment,
                Stream.of(arguments.split(" "))
                        .filter(it -> !it.isEmpty())
                        .map(it -> it.replace("DATA", data.toString()).replace("FILE", file.toString()))
                        .toList());
    }

    private static NodeSettings settings(String arguments) {
        return settings(Map.of(), "--data-dir=DATA " + arguments);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "--experimental-initial-corrupt-check; true; 0",
                "--initial-corrupt-check=false; false; 0",
                "--initial-corrupt-check=maybe; false; 1",
                "--feature-gates=CompactHashCheck=true,InitialCorruptCheck=true; true; 0",
                "--feature-gates=InitialCorruptCheck=True; true; 0",
                "--feature-gates=InitialCorruptCheck=1,CompactHashCheck=T; true; 0",
                "--feature-gates=InitialCorruptCheck=t,InitialCorruptCheck=FALSE; false; 0",
                "--feature-gates=InitialCorruptCheck=yes; false; 1",
                "--feature-gates=InitialCorruptCheck=true,Other=true; true; 1",
                "--corrupt-check-time=240m --compact-hash-check-time=1m0s --compact-hash-check-enabled; false; 0",
                "--corrupt-check-time=500ms --compact-hash-check-enabled=false; false; 2"
            })
    void checksForCorruptionWarnOnlyAboutWhatANodeDoesNotDo(String flags, boolean checksInitially, int warnings) {
        NodeSettings settings = settings(flags);
        assertEquals(checksInitially, settings.server().initialCorruptCheck);
        assertEquals(warnings, ignored(settings).size());
    }

    private static List<String> ignored(NodeSettings settings) {
        return settings.warnings().stream()
                .filter(it -> it.startsWith("ignoring "))
                .map(it -> it.substring("ignoring ".length(), it.indexOf(':')))
                .sorted()
                .toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a=http://127.0.0.1:9,b=http://127.0.0.1:8,c=http://127.0.0.1:7",
                "c=http://127.0.0.1:7,a=http://127.0.0.1:9,b=http://127.0.0.1:8/,"
            })
    void nodeIdsFollowTheNamesInAnyOrderOfTheList(String list) {
        ServerSettings options = settings("--name b --initial-cluster " + list).server();
        assertEquals(ServerSettings.addresses("1=127.0.0.1:9,2=127.0.0.1:8,3=127.0.0.1:7"), options.peers);
        assertEquals(HostPort.parse("127.0.0.1:8"), options.listenPeer);
        assertEquals("b", options.name);
    }

    @Test
    void listThatNumbersTheNodeDifferentlyThanItsDataGivesOnlyItsOwnAddress() {
        NodeSettings settings = settings("--name=b --initial-cluster=b=http://127.0.0.1:8,d=http://127.0.0.1:6");
        assertEquals(ServerSettings.addresses("2=127.0.0.1:8"), settings.server().peers);
        assertEquals(List.of("the other members in --initial-cluster"), ignored(settings));
    }

    @Test
    void variablesOfBitnamisChartDescribeAMember() {
        NodeSettings settings = settings(
                Map.ofEntries(
                        Map.entry("ETCDCTL_API", "3"),
                        Map.entry("ETCD_ON_K8S", "yes"),
                        Map.entry("ETCD_START_FROM_SNAPSHOT", "no"),
                        Map.entry("ETCD_NAME", "etcd-1"),
                        Map.entry("ETCD_DATA_DIR", data.toString()),
                        Map.entry("ETCD_LOG_LEVEL", "warn"),
                        Map.entry("ETCD_ROOT_PASSWORD", "secret"),
                        Map.entry("ETCD_AUTH_TOKEN", "jwt,priv-key=/secret.pem,sign-method=RS256,ttl=10m"),
                        Map.entry("ETCD_ADVERTISE_CLIENT_URLS", "http://127.0.0.2:2379,http://127.0.0.9:2379"),
                        Map.entry("ETCD_LISTEN_CLIENT_URLS", "http://0.0.0.0:2379"),
                        Map.entry("ETCD_INITIAL_ADVERTISE_PEER_URLS", "http://127.0.0.2:2380"),
                        Map.entry("ETCD_LISTEN_PEER_URLS", "http://0.0.0.0:2380"),
                        Map.entry("ETCD_LISTEN_METRICS_URLS", "http://0.0.0.0:9090"),
                        Map.entry("ETCD_INITIAL_CLUSTER_TOKEN", "etcd-cluster-k8s"),
                        Map.entry("ETCD_INITIAL_CLUSTER_STATE", "new"),
                        Map.entry("ETCD_INITIAL_CLUSTER", "etcd-0=http://127.0.0.1:2380,etcd-1=http://127.0.0.2:2380"),
                        Map.entry("ETCD_CERT_FILE", "")),
                "");
        ServerSettings options = settings.server();
        assertEquals(data, options.directory);
        assertEquals(HostPort.parse("0.0.0.0:2380"), options.listenPeer);
        assertEquals(Optional.of(new OpsOptions(HostPort.parse("0.0.0.0:9090"), true)), options.ops);
        ClientEndpoints clients = options.clientEndpoints;
        assertEquals(List.of(new ClientEndpoints.Listener(HostPort.parse("0.0.0.0:2379"), false)), clients.listeners());
        assertEquals(List.of("http://127.0.0.2:2379", "http://127.0.0.9:2379"), clients.advertisedUrls());
        assertEquals(Level.WARN, settings.logLevel());
        assertEquals(List.of("ETCD_AUTH_TOKEN", "ETCD_ON_K8S, ETCD_START_FROM_SNAPSHOT"), ignored(settings));
        assertEquals("secret", settings.rootPassword().orElseThrow().read());
        String warnings = settings.warnings().toString();
        assertTrue(warnings.contains("http://0.0.0.0:2379 is plaintext"), warnings);
        assertFalse(warnings.contains("secret"), warnings);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --bcrypt-cost=12 --auth-token=jwt,ttl=10m,sign-method=RS256 | 12 | 600
            --auth-token=jwt,priv-key=key.pem,sign-method=RS256         | 10 | 3600
            --auth-token=jwt,pub-key=key.pem,sign-method=RS256          | 10 | 3600
            --bcrypt-cost=4 --auth-token=simple                         | 10 | 3600
            --auth-token=jwt,ttl=10m --auth-token-ttl=60                | 10 | 60
            """)
    void stricterSettingsOfAuthenticationTakeEffect(String flags, int cost, long ttlSeconds) {
        assertEquals(cost, settings(flags).server().api.bcryptCost());
        assertEquals(ttlSeconds, settings(flags).server().api.authTokenTtl().toSeconds());
    }

    @Test
    void rootPasswordIsReadFromItsFile() throws IOException {
        Path file = Files.writeString(data.resolve("password"), "\"secret\"\n");
        Map<String, String> variables =
                Map.of("ETCD_ROOT_PASSWORD", "other", "ETCD_ROOT_PASSWORD_FILE", file.toString());

        assertEquals(
                "\"secret\"",
                settings(variables, "--data-dir=DATA/new")
                        .rootPassword()
                        .orElseThrow()
                        .read());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ETCD_ROOT_PASSWORD_FILE | no-such-file
            ETCD_ROOT_PASSWORD      | 73-bytes-0123456789012345678901234567890123456789012345678901234567890123
            """)
    void unusableSettingOfAuthenticationIsRejectedOnlyForANewCluster(String variable, String value) {
        Map<String, String> variables = Map.of(variable, value);

        String message = assertThrows(BadInputException.class, () -> settings(variables, "--data-dir=DATA/new"))
                .getMessage();

        assertTrue(message.contains(variable) && !message.contains("73-bytes"), message);
        assertEquals(data, settings(variables, "--data-dir=DATA").server().directory);
    }

    @ParameterizedTest
    @ValueSource(strings = {"--bcrypt-cost=32", "--bcrypt-cost=high", "--auth-token=jwt,ttl=10"})
    void invalidSettingOfAuthenticationIsRejected(String flag) {
        String message =
                assertThrows(BadInputException.class, () -> settings(flag)).getMessage();
        assertTrue(message.contains(flag.substring(2, flag.indexOf('='))), message);
    }

    @Test
    void flagsHaveTheSyntaxOfGoAndOverrideVariables() {
        NodeSettings settings = settings(
                Map.of("ETCD_NAME", "variable", "ETCD_ELECTION_TIMEOUT", "\"1500\""),
                "-data-dir DATA --name first --debug -name=last --metrics extensive --pre-vote --enable-v2=false"
                        + " --experimental-watch-progress-notify-interval 7s --experimental-new-thing 3"
                        + " --metrics 127.0.0.1:9 --heartbeat-interval=250 --quota-backend-bytes 8589934592");
        assertEquals("last", settings.server().name);
        assertEquals(9, settings.server().ops.orElseThrow().listen().port());
        assertEquals(Duration.ofMillis(1500), settings.server().electionTimeout);
        assertEquals(Duration.ofSeconds(7), settings.server().api.watchProgressNotifyInterval());
        assertEquals(
                List.of(
                        "--debug",
                        "--experimental-new-thing",
                        "--heartbeat-interval",
                        "--metrics",
                        "--quota-backend-bytes"),
                ignored(settings));
    }

    @Test
    void everySharedOptionIsReadFromItsVariableAndDocumented() throws IOException {
        String page = Files.readString(Path.of(System.getProperty("seaworthy.home"), "docs/operators/etcd-flags.md"));
        for (String key : NodeConfigKeys.sharedWithEtcd()) {
            assertTrue(page.contains("`--" + key + "`"), key);
            for (String variable : EtcdFlags.variablesOf(key)) {
                assertEquals(
                        Optional.of("5"),
                        NodeConfigFile.none()
                                .withEnvironment(Map.of(variable, "5"))
                                .text(key));
            }
        }
    }

    @Test
    void ownOptionsOverrideVariablesOfEtcd() {
        NodeSettings settings = settings(
                Map.of(
                        "ETCD_MAX_TXN_OPS", "1",
                        "SEAWORTHY_NODE_MAX_TXN_OPS", "2",
                        "ETCD_EXPERIMENTAL_WATCH_PROGRESS_NOTIFY_INTERVAL", "5s",
                        "ETCD_ELECTION_TIMEOUT", "1000"),
                "--data-dir=DATA --election-timeout-millis=700");
        assertEquals(2, settings.server().api.maxTxnOps());
        assertEquals(Duration.ofSeconds(5), settings.server().api.watchProgressNotifyInterval());
        assertEquals(Duration.ofMillis(700), settings.server().electionTimeout);
        assertEquals(List.of("ETCD_ELECTION_TIMEOUT"), ignored(settings));
    }

    @Test
    void variablesOfAnEtcdOnTheSameMachineDoNotChangeANodeWithPeers() throws IllegalAccessException {
        NodeSettings settings = settings(Map.of("ETCD_DATA_DIR", "/other", "ETCD_AUTO_TLS", "true"), PEERS);
        ServerSettings without = settings(Map.of(), PEERS).server();
        for (Field field : ServerSettings.class.getDeclaredFields()) {
            field.setAccessible(true);
            assertEquals(field.get(without), field.get(settings.server()), field.getName());
        }
        assertEquals(List.of("ETCD_AUTO_TLS, ETCD_DATA_DIR"), ignored(settings));
    }

    @ParameterizedTest
    @CsvSource({
        "'',NOT_REQUESTED",
        "--trusted-ca-file=FILE,REQUIRED_WITHOUT_USER",
        "--trusted-ca-file=FILE --client-cert-auth,REQUIRED",
        "--trusted-ca-file=FILE --clients-without-certificate,OPTIONAL"
    })
    void clientsNeedCertificatesAsInEtcd(String more, ClientCertificates expected) {
        NodeSettings settings = settings("--listen-client-urls=https://127.0.0.1:1,http://127.0.0.1:2 --cert-file=FILE"
                + " --key-file=FILE --peer-cert-file=FILE " + more);
        assertEquals(expected, settings.server().clientEndpoints.certificates());
        assertEquals(Optional.empty(), settings.server().tls);
        assertEquals(List.of("--peer-cert-file"), ignored(settings));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    --force-new-cluster | --force-new-cluster is not supported: stop the node and run 'seaworthy recover
                    --auto-tls --proxy=on | for members. --proxy is not supported
                    --experimental-enable-v2v3=p | there is no v2 API
                    --tls-max-version=TLS1.2 | members need TLS 1.3
                    --tls-min-version=1.3 | expected TLS1.2 or TLS1.3
                    --cipher-suites=ROT13 | this JVM has none of these suites
                    --name | --name: a value is required
                    --election-timeout=1s | --election-timeout: expected a number, not "1s"
                    --election-timeout=9 --election-timeout-millis=9 | --election-timeout-millis is set, too
                    --log-level=loud | --log-level: expected debug
                    --initial-cluster-state=old | expected new or existing
                    --initial-cluster=a=http://h:1 | there is no member "default"; set --name to one of [a]
                    --initial-cluster=http://h:1 | expected NAME=URL
                    --peer-cert-allowed-cn=a | because no peer URL is https
                    --peer-tls-transition | --peer-tls-transition needs --peer-cert-file
                    --initial-cluster=a=http://h:1,b=http://h:1 | two members have the address h:1
                    --initial-cluster=a=http://h:1,b=https://i:1 | http and https are mixed
                    --initial-cluster=a=http://0.0.0.0:1,b=http://i:1 | cannot connect to http://0.0.0.0:1
                    --listen-peer-urls=http://h:1,https://i:1 | another scheme
                    --listen-peer-urls=http://0.0.0.0:1 --data-dir=DATA/new | set --initial-advertise-peer-urls
                    --listen-peer-urls=http://h:1 --initial-advertise-peer-urls=https://h:1 | another scheme
                    --listen-client-urls=unix://socket:1 | Unix sockets are not supported
                    --listen-client-urls=h:1 | --listen-client-urls: expected http://HOST:PORT
                    --listen-client-urls=http://h:1,https://h:1 | cannot serve both http and https
                    --listen-client-urls=http://0.0.0.0:1 | --advertise-client-urls is required
                    --listen-client-urls=https://h:1 | needs --cert-file and --key-file
                    --listen-client-urls=https://h:1 --cert-file=gone --key-file=FILE | --cert-file: there is no file
                    --listen-peer-urls=https://h:1 --peer-cert-file=FILE --peer-key-file=FILE | --peer-trusted-ca-file
                    --client-cert-auth | because no client URL is https
                    --client-cert-auth=maybe | expected true or false
                    --tls-member-names | needs an https peer URL
                    --listen-client=h:1 | need --peers
                    --peers=2=h:1 --name=b | --name cannot be combined with --peers
                    """)
    void badFlagsAreRejectedWithTheRemedy(String arguments, String expected) {
        String message =
                assertThrows(BadInputException.class, () -> settings(arguments)).getMessage();
        assertTrue(message.contains(expected), message);
    }

    @Test
    void whatExceedsTheRecordOfAMemberIsRejected() {
        List<String> urls = IntStream.rangeClosed(1, 17)
                .mapToObj(port -> "http://h:" + port)
                .toList();
        settings("--advertise-client-urls=" + String.join(",", urls.subList(0, 16)));
        for (String flag : List.of("--advertise-client-urls=" + String.join(",", urls), "--name=" + "n".repeat(256))) {
            String message =
                    assertThrows(BadInputException.class, () -> settings(flag)).getMessage();
            assertTrue(message.contains("at most"), message);
        }
    }

    @Test
    void badVariableIsNamed() {
        for (String variable : List.of("ETCD_LISTEN_CLIENT_URLS", "ETCD_WATCH_PROGRESS_NOTIFY_INTERVAL")) {
            String message = assertThrows(
                            RuntimeException.class, () -> settings(Map.of(variable, "x"), "--data-dir=DATA"))
                    .getMessage();
            assertTrue(message.contains(variable + ": "), message);
        }
    }

    @Test
    void dataOfEtcdIsRejectedAndLeftAlone() throws IOException {
        Path etcd = home.resolve("etcd");
        Files.createDirectories(etcd.resolve("member/wal"));
        String err = Shell.run("node", "--data-dir", etcd.toString()).expect(2).err();
        assertTrue(err.contains("has etcd's data, which Seaworthy cannot open"), err);
        try (Stream<Path> files = Files.list(etcd)) {
            assertEquals(List.of(etcd.resolve("member")), files.toList());
        }
    }

    @Test
    void limitsOfClientsFollowTheirFlags() {
        assertEquals(ClientLimits.DEFAULT, settings(Map.of(), PEERS).server().clientLimits);
        assertEquals(
                new ClientLimits(5, 6, Integer.MAX_VALUE, 7),
                settings(
                                Map.of("ETCD_MAX_CONCURRENT_STREAMS", "4294967295"),
                                PEERS + " --max-connections=5 --max-watch-streams=6 --max-watch-buffer-bytes=7")
                        .server()
                        .clientLimits);
        assertEquals(
                "cannot start: max-connections must be at least 1, not 0",
                assertThrows(BadInputException.class, () -> settings(Map.of(), PEERS + " --max-connections=0"))
                        .getMessage());
    }

    @Test
    void unknownFlagIsAnError() {
        String err =
                Shell.run("node", "--name=a", "--initial-clustr=x").expect(2).err();
        assertTrue(err.contains("Unknown option: '--initial-clustr=x'"), err);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a=http://127.0.0.1:7", "a=http://127.0.0.1:7,b=http://127.0.0.1:9", "nonsense"})
    void staleListIsAnErrorOnlyWithoutData(String list) {
        String flags = "--name=b --initial-advertise-peer-urls=http://127.0.0.1:8 --initial-cluster=" + list;
        NodeSettings restart = settings(flags);
        assertEquals(Map.of(), restart.server().peers);
        assertEquals(8, restart.server().listenPeer.port());
        assertEquals(List.of("--initial-cluster"), ignored(restart));
        assertThrows(BadInputException.class, () -> settings(flags + " --data-dir=DATA/new"));
    }

    @Test
    void memberThatListensEverywhereRestartsWithoutItsInitialFlags() {
        String flags = "--name=b --listen-peer-urls=http://0.0.0.0:8";
        NodeSettings restart = settings(flags);
        assertEquals(Map.of(), restart.server().peers);
        assertEquals(HostPort.parse("0.0.0.0:8"), restart.server().listenPeer);
        assertEquals(List.of(), ignored(restart));
        assertThrows(BadInputException.class, () -> settings(flags + " --data-dir=DATA/new"));
    }

    @Test
    void memberMayHaveSeveralUrlsAndAHostNameForItsAddress() {
        String urls = "http://127.0.0.2:8,http://127.0.0.1:8";
        NodeSettings settings = settings("--data-dir=DATA/new --name=a --wal-dir=w --enable-v2"
                + " --initial-cluster=a=http://localhost:8,a=http://127.0.0.2:8 --initial-advertise-peer-urls=" + urls
                + " --listen-peer-urls=" + urls + " --listen-metrics-urls=" + urls.replace('8', '9'));
        assertEquals(ServerSettings.addresses("1=localhost:8"), settings.server().peers);
        assertEquals(
                List.of(HostPort.parse("127.0.0.1:8")),
                settings.firstStart().orElseThrow().options().port().moreAddresses());
        assertEquals(2, settings.server().ops.orElseThrow().all().size());
        assertEquals(List.of("--enable-v2", "--wal-dir", "a further URL of a in --initial-cluster"), ignored(settings));
    }

    @ParameterizedTest
    @ValueSource(strings = {PEERS, "--data-dir=DATA --name=b --initial-cluster=a=https://[::1]:1,b=http://[::1]:2"})
    void transitionUsesTheCertificatesAndWarns(String member) {
        NodeSettings settings = settings(
                Map.of("SEAWORTHY_NODE_PEER_TLS_TRANSITION", "true"),
                member + " --tls-cert=FILE --tls-key=FILE --tls-authorities=FILE");
        assertTrue(
                settings.server().tls.isPresent() && settings.server().peerPort.tlsOptional());
        assertTrue(settings.warnings().toString().contains("can act as a member"));
    }

    @Test
    void flagOfEtcdOverridesAnOwnVariable() {
        NodeSettings settings = settings(
                Map.of("SEAWORTHY_NODE_METRICS", "127.0.0.1:1"),
                "--data-dir=DATA --listen-metrics-urls=http://[::1]:2");
        assertEquals(2, settings.server().ops.orElseThrow().listen().port());
    }

    @Test
    void defaultsOfTheImageYieldToTheUserAndKeepTheHealthCheck() throws IOException {
        HostPort health = TestPorts.free(1).get(0);
        Map<String, String> image = Map.of(
                "SEAWORTHY_NODE_DEFAULT_HEALTH_PORT",
                String.valueOf(health.port()),
                "SEAWORTHY_NODE_DEFAULT_METRICS_PLAINTEXT",
                "true");
        Function<String, OpsOptions> ops =
                flags -> settings(image, flags).server().ops.orElseThrow();
        OpsOptions local = new OpsOptions(health, true);
        HostPort own = HostPort.parse("127.0.0.1:1");
        HostPort everywhere = new HostPort("0.0.0.0", health.port());
        Path config = Files.writeString(home.resolve("node.properties"), "metrics-plaintext=false\nmetrics=" + own);

        assertEquals(local, ops.apply(PEERS));
        assertEquals(
                new OpsOptions(own, true).and(local), ops.apply("--data-dir=DATA --listen-metrics-urls=http://" + own));
        assertEquals(new OpsOptions(own, false).and(local), ops.apply(PEERS + " --config=" + config));
        assertEquals(new OpsOptions(everywhere, true), ops.apply(PEERS + " --metrics=" + everywhere));
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertEquals(
                    List.of("--health-port"),
                    ignored(settings(image, PEERS + " --health-port=" + taken.getLocalPort())));
        }
    }

    @Test
    void newMemberMustAdvertiseItsListedAddress() {
        String flags = "--data-dir=DATA/new --initial-cluster=default=http://127.0.0.1:1"
                + " --initial-advertise-peer-urls=http://127.0.0.2:1";
        String message =
                assertThrows(BadInputException.class, () -> settings(flags)).getMessage();
        assertTrue(message.contains("the same URL in both"), message);
    }
}
