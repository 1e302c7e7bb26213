package dev.seaworthy.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import dev.seaworthy.etcd.PutRequest;
import dev.seaworthy.etcd.StatusRequest;
import dev.seaworthy.etcd.StatusResponse;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.service.ops.OpsOptions;
import dev.seaworthy.storage.files.Directories;
import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.stub.ClientCalls;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the probes and metrics of three running members. */
@Timeout(value = 120, unit = TimeUnit.SECONDS)
@Tag("e2e")
class OpsTest {
    private static final List<String> GAUGES_NAMED_TOTAL = List.of(
            "etcd_debugging_mvcc_keys_total",
            "etcd_debugging_mvcc_watch_stream_total",
            "etcd_debugging_mvcc_watcher_total",
            "etcd_server_proposals_applied_total",
            "etcd_server_proposals_committed_total");

    private static final int PUTS = 20;

    private final HttpClient http = HttpClient.newHttpClient();

    @TempDir
    Path home;

    private Servers servers;

    @BeforeEach
    void start() throws Exception {
        servers = new Servers(home, 3, Duration.ofSeconds(10));
    }

    @AfterEach
    void stop() {
        servers.close();
    }

    @Test
    void memberWithALeaderIsReadyAndOneWithoutIsOnlyLive() throws Exception {
        // A leader that stops would hand over, and its successor lead for a moment.
        long survivor = servers.awaitLeader();
        awaitReady(survivor);
        assertEquals("ok\n", get(survivor, "/livez").body());
        assertEquals("""
                [+]replica ok
                [+]member ok
                [+]leader ok
                [+]disk ok
                [+]progress ok
                [+]linearizable_read ok
                readyz check passed
                """, get(survivor, "/readyz?verbose").body());
        assertEquals(
                "{\"health\":\"true\",\"reason\":\"\"}",
                get(survivor, "/health").body());
        assertEquals(
                "[+]linearizable_read ok\nreadyz check passed\n",
                get(survivor, "/readyz/linearizable_read?verbose").body());
        assertEquals(404, get(survivor, "/readyz/nothing").statusCode());
        assertEquals(404, get(survivor, "/livez/leader").statusCode());
        assertEquals(ServingStatus.SERVING, serving(survivor, ""));
        assertEquals(ServingStatus.SERVING, serving(survivor, "etcdserverpb.KV"));
        assertThrows(StatusRuntimeException.class, () -> serving(survivor, "nobody.knows.It"));

        for (long node = 1; node <= 3; node++) {
            if (node != survivor) {
                servers.stop(node);
            }
        }
        HttpResponse<String> unready;
        do {
            Servers.pause();
            unready = get(survivor, "/readyz");
        } while (unready.statusCode() == 200 || !unready.body().contains("[-]leader failed: no leader is known"));
        assertEquals(503, unready.statusCode());
        String page =
                Files.readString(Path.of(System.getProperty("seaworthy.home"), "docs/operators/health-checks.md"));
        String shown = page.replaceFirst("(?s).*/readyz\n", "").replaceFirst("(?s)```.*", "");
        String term = "in term \\d+";
        assertEquals(shown.replaceFirst(term, ""), unready.body().replaceFirst(term, ""));
        assertEquals(200, get(survivor, "/livez").statusCode());
        for (String passing : List.of(
                "/livez/serializable_read",
                "/readyz/serializable_read",
                "/readyz/data_corruption",
                "/readyz/non_learner",
                "/readyz/disk",
                "/readyz?exclude=linearizable_read")) {
            assertEquals("ok\n", get(survivor, passing).body(), passing);
        }
        for (String failing : List.of("/readyz/linearizable_read", "/readyz/leader", "/readyz?exclude=disk")) {
            assertEquals(503, get(survivor, failing).statusCode(), failing);
        }
        HttpResponse<String> health = get(survivor, "/health");
        assertEquals(503, health.statusCode());
        assertEquals("{\"health\":\"false\",\"reason\":\"RAFT NO LEADER\"}", health.body());
        assertEquals(ServingStatus.NOT_SERVING, serving(survivor, ""));
        assertEquals(ServingStatus.NOT_SERVING, serving(survivor, "etcdserverpb.KV"));
        assertEquals(0, metrics(survivor).get("etcd_server_has_leader"));
        assertEquals(200, get(survivor, "/health?serializable=true").statusCode());

        servers.start(survivor == 1 ? 2 : 1);
        awaitReady(survivor);
        while (serving(survivor, "") != ServingStatus.SERVING) {
            Servers.pause();
        }
        assertEquals(1, metrics(survivor).get("etcd_server_has_leader"));
    }

    @Test
    void restartedSurvivorIsLiveAndReportsOnlyWhatItsLogProves() throws Exception {
        long survivor = servers.awaitLeader();
        assertTrue(servers.kv(survivor)
                .put(PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("k"))
                        .build())
                .hasHeader());
        StatusResponse before = servers.maintenance(survivor).status(StatusRequest.getDefaultInstance());
        assertEquals(2, before.getHeader().getRevision());
        for (long i = 0; i < 3; i++) {
            servers.stop((survivor + i) % 3 + 1);
        }
        servers.start(survivor);

        StatusResponse after =
                servers.maintenance(survivor).withWaitForReady().status(StatusRequest.getDefaultInstance());
        assertEquals(
                List.of(0L, 0L, 0L),
                List.of(after.getHeader().getRevision(), after.getRaftIndex(), after.getRaftAppliedIndex()));
        assertTrue(after.getReplica().getLastIndex() >= before.getRaftIndex(), after::toString);
        assertEquals(before.getRaftTerm(), after.getReplica().getLastTerm());
        assertEquals(200, get(survivor, "/health?serializable=true").statusCode());
        assertEquals(200, get(survivor, "/livez/serializable_read").statusCode());
        assertEquals(503, get(survivor, "/readyz/serializable_read").statusCode());

        servers.start(survivor % 3 + 1);
        while (get(survivor, "/readyz/serializable_read").statusCode() != 200) {
            Servers.pause();
        }
        assertEquals(
                2,
                servers.maintenance(survivor)
                        .status(StatusRequest.getDefaultInstance())
                        .getHeader()
                        .getRevision());
    }

    @Test
    void metricsReflectActivity() throws Exception {
        long leader = servers.awaitLeader();
        awaitReady(leader);
        TreeMap<String, Double> before = metrics(leader);
        for (int i = 0; i < PUTS; i++) {
            PutRequest put = PutRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8("k" + i))
                    .build();
            assertTrue(servers.kv(leader).put(put).hasHeader());
        }
        assertThrows(StatusRuntimeException.class, () -> servers.kv(leader).put(PutRequest.getDefaultInstance()));
        TreeMap<String, Double> after = metrics(leader);
        assertEquals(1, after.get("etcd_server_is_leader"));
        assertEquals(1, after.get("seaworthy_raft_role{role=\"leader\"}"));
        assertEquals(PUTS + 1, after.get("seaworthy_kv_revision"));
        assertEquals(PUTS, after.get("seaworthy_kv_keys"));
        String put = "grpc_method=\"Put\",grpc_service=\"etcdserverpb.KV\",grpc_type=\"unary\"}";
        String code = "grpc_server_handled_total{grpc_code=\"";
        assertEquals(PUTS, after.get(code + "OK\"," + put));
        assertEquals(1, after.get(code + "InvalidArgument\"," + put));
        assertEquals(PUTS + 1, after.get("grpc_server_started_total{" + put));
        assertEquals(PUTS + 1, after.get("grpc_server_handling_seconds_count{" + put));
        for (String counted : new String[] {
            "etcd_server_proposals_committed_total",
            "etcd_server_proposals_applied_total",
            "seaworthy_raft_commit_index",
            "seaworthy_raft_commit_duration_seconds_count",
            "seaworthy_raft_apply_duration_seconds_count",
            "seaworthy_proposal_duration_seconds_count",
            "seaworthy_raft_entries_appended_total"
        }) {
            assertTrue(after.get(counted) >= before.get(counted) + PUTS, counted + ": " + before + after);
        }
        for (String moving : new String[] {
            "etcd_disk_wal_fsync_duration_seconds_count",
            "etcd_disk_wal_fsync_duration_seconds_sum",
            "etcd_network_client_grpc_sent_bytes_total",
            "etcd_network_client_grpc_received_bytes_total",
            "seaworthy_storage_syncs_total",
            "seaworthy_storage_written_bytes_total",
            "seaworthy_transport_sent_bytes_total",
            "seaworthy_transport_received_frames_total",
            "seaworthy_raft_messages_sent_total"
        }) {
            assertTrue(after.get(moving) > before.get(moving), moving + ": " + before + after);
        }
        for (String positive : new String[] {
            "etcd_server_leader_changes_seen_total",
            "etcd_mvcc_db_total_size_in_bytes",
            "etcd_debugging_mvcc_keys_total",
            "etcd_debugging_mvcc_current_revision",
            "seaworthy_storage_directory_bytes",
            "etcd_server_id{server_id=\"" + leader + "\"}",
            "etcd_server_version{server_version=\"test\"}",
            "process_resident_memory_bytes",
            "seaworthy_storage_usable_bytes",
            "seaworthy_raft_peer_match_index{peer=\"" + (leader == 1 ? 2 : 1) + "\"}",
            "seaworthy_transport_peer_connected{peer=\"" + (leader == 1 ? 2 : 1) + "\"}"
        }) {
            assertTrue(after.getOrDefault(positive, 0.0) > 0, positive + ": " + after);
        }
        StatusResponse status = servers.maintenance(leader).status(StatusRequest.getDefaultInstance());
        assertEquals(after.get("etcd_mvcc_db_total_size_in_bytes"), (double) status.getDbSize());
        assertEquals(status.getDbSize(), status.getDbSizeInUse());
        assertTrue(status.getDirectoryBytes() > 0);
        TreeMap<String, Double> follower = metrics(leader == 1 ? 2 : 1);
        assertEquals(0, follower.get("etcd_server_is_leader"));
        assertEquals(0, follower.get("seaworthy_raft_commit_duration_seconds_count"), "nobody measures it twice");
    }

    @Test
    void aMemberThatHasHaltedDoesNotCountAsAnswering() throws Exception {
        awaitReady(3);
        assertEquals(1, metrics(3).get("seaworthy_node_answers"));
        Directories.delete(servers.data(3).resolve("snapshots"));
        var _ = servers.server(3).takeSnapshot();
        servers.server(3).awaitHalt();
        assertEquals(0, metrics(3).get("seaworthy_node_answers"));
    }

    @Test
    void promtoolObjectsOnlyToNamesThatEtcdHasChosen() throws Exception {
        assumeTrue(isInstalled("promtool"), "promtool is not on the PATH: Debian's package prometheus has it");
        long leader = servers.awaitLeader();
        awaitReady(leader);
        Process promtool = new ProcessBuilder("promtool", "check", "metrics")
                .redirectErrorStream(true)
                .start();
        try (OutputStream in = promtool.getOutputStream()) {
            in.write(get(leader, "/metrics").body().getBytes(StandardCharsets.UTF_8));
        }
        String said = new String(promtool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(
                GAUGES_NAMED_TOTAL.stream()
                        .map(name -> name + " non-counter metrics should not have \"_total\" suffix")
                        .toList(),
                said.lines().toList());
    }

    @Test
    void currentValuesAreGaugesEvenIfTheirNamesEndInTotal() throws Exception {
        long leader = servers.awaitLeader();
        awaitReady(leader);

        assertEquals(
                Set.copyOf(GAUGES_NAMED_TOTAL),
                names("^# TYPE (\\w+_total) gauge", get(leader, "/metrics").body()));
    }

    @Test
    void metricsPageListsExactlyTheExportedMetrics() throws Exception {
        long leader = servers.awaitLeader();
        awaitReady(leader);
        PutRequest put =
                PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("k")).build();
        assertTrue(servers.kv(leader).put(put).hasHeader());
        TreeSet<String> told = names("^# TYPE (\\w+) ", get(leader, "/metrics").body());
        told.removeIf(name -> name.startsWith("jvm_") || name.startsWith("process_"));
        String page = Files.readString(Path.of(System.getProperty("seaworthy.home"), "docs/operators/metrics.md"));
        TreeSet<String> named = names("`([a-z]\\w+)(?:\\{[\\w, ]+})?`(?=[^|\\n]* \\|$)", page);
        // GroupServerTest checks those of a host of many groups.
        named.removeIf(name -> name.startsWith("seaworthy_host_"));
        // ServiceStatusTest and OperatedServiceTest check those of a typed service.
        named.removeIf(
                name -> name.startsWith("seaworthy_service_") || name.equals("seaworthy_application_has_outcomes"));
        // DegradedDatabaseTest checks that of a durable state machine.
        named.remove("seaworthy_durable_damaged_total");
        // The scheduler of backups reports these.
        named.removeAll(
                Set.of("seaworthy_backup_last_success_timestamp_seconds", "kube_cronjob_status_last_successful_time"));
        TreeSet<String> silent = new TreeSet<>(told);
        silent.removeAll(named);
        assertEquals(Set.of(), silent, "told, and not on the page");
        named.removeAll(told);
        named.removeAll(names("`(\\w+)\\{(?:port, )?reason}`(?=[^|\\n]* \\|$)", page));
        // It has one series for each differing replica. DivergedReplicaTest checks it.
        named.remove("seaworthy_raft_divergence");
        assertEquals(Set.of(), named, "on the page, and not told");
    }

    private static TreeSet<String> names(String pattern, String text) {
        TreeSet<String> names = new TreeSet<>();
        Matcher matcher = Pattern.compile("(?m)" + pattern).matcher(text);
        while (matcher.find()) {
            names.add(matcher.group(1));
        }
        return names;
    }

    @Test
    void openMetricsFormatIsServedOnRequest() throws Exception {
        HttpRequest request = HttpRequest.newBuilder(uri(1, "/metrics"))
                .header("Accept", "application/openmetrics-text; version=1.0.0")
                .build();
        HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
        assertTrue(response.headers().firstValue("Content-Type").orElse("").contains("openmetrics"));
        assertTrue(response.body().endsWith("# EOF\n"));
    }

    @Test
    void textFormatIsServedToAClientThatPrefersProtobuf() throws Exception {
        String protobuf = "application/vnd.google.protobuf;proto=io.prometheus.client.MetricFamily;encoding=delimited";
        for (String other : List.of(",application/openmetrics-text;version=1.0.0;q=0.5,text/plain;q=0.3", "")) {
            HttpRequest request = HttpRequest.newBuilder(uri(1, "/metrics"))
                    .header("Accept", protobuf + other)
                    .build();
            HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
            assertEquals(200, response.statusCode(), response::body);
            String type = response.headers().firstValue("Content-Type").orElse("");
            assertTrue(type.startsWith(other.isEmpty() ? "text/plain" : "application/openmetrics-text"), type);
        }
    }

    @Test
    void unknownMethodsCreateNoMetricsOfTheirOwn() throws Exception {
        for (int i = 0; i < 3; i++) {
            String name = "etcdserverpb.Auth/Made" + i;
            assertThrows(
                    StatusRuntimeException.class,
                    () -> ClientCalls.blockingUnaryCall(
                            servers.channel(1),
                            UnimplementedMethodsTest.method(name, MethodDescriptor.MethodType.UNARY),
                            CallOptions.DEFAULT.withDeadlineAfter(30, TimeUnit.SECONDS),
                            Empty.getDefaultInstance()));
        }
        TreeMap<String, Double> metrics = metrics(1);
        assertFalse(metrics.keySet().stream().anyMatch(it -> it.contains("Made")), metrics::toString);
        assertEquals(
                3,
                metrics.get("grpc_server_handled_total{grpc_code=\"Unimplemented\",grpc_method=\"other\","
                        + "grpc_service=\"other\",grpc_type=\"unary\"}"));
    }

    @Test
    void plaintextStaysOnTheLoopbackInterfaceUnlessExplicitlyAllowed() throws Exception {
        servers.stop(3);
        HostPort everywhere = new HostPort("0.0.0.0", 0);
        IOException refusal =
                assertThrows(IOException.class, () -> KvServer.start(with(new OpsOptions(everywhere, false))));
        assertTrue(refusal.getMessage().contains("plaintext"), refusal::getMessage);
        try (KvServer server = KvServer.start(with(new OpsOptions(everywhere, true)))) {
            assertTrue(server.opsAddress().isPresent());
        }
    }

    @Test
    void everyEndpointServesThePages() throws Exception {
        servers.stop(3);
        HostPort second = servers.address(3);
        try (KvServer server =
                KvServer.start(with(new OpsOptions(HostPort.anyLoopback(), true).and(new OpsOptions(second, true))))) {
            for (HostPort address : List.of(server.opsAddress().orElseThrow(), second)) {
                HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + address + "/version"))
                        .build();
                assertEquals(
                        200,
                        http.send(request, HttpResponse.BodyHandlers.discarding())
                                .statusCode());
            }
        }
    }

    private ServerSettings with(OpsOptions ops) {
        ServerSettings usual = servers.options(3, Optional.empty(), HostPort.anyLoopback(), false);
        usual.ops = Optional.of(ops);
        return usual;
    }

    private void awaitReady(long node) throws Exception {
        while (get(node, "/readyz").statusCode() != 200) {
            Servers.pause();
        }
    }

    private ServingStatus serving(long node, String service) {
        return HealthGrpc.newBlockingStub(servers.channel(node))
                .withDeadlineAfter(10, TimeUnit.SECONDS)
                .check(HealthCheckRequest.newBuilder().setService(service).build())
                .getStatus();
    }

    private TreeMap<String, Double> metrics(long node) throws Exception {
        TreeMap<String, Double> values = new TreeMap<>();
        get(node, "/metrics")
                .body()
                .lines()
                .filter(line -> !line.startsWith("#"))
                .forEach(line -> {
                    int blank = line.lastIndexOf(' ');
                    values.put(
                            line.substring(0, blank),
                            Double.valueOf(line.substring(blank + 1).replace("+Inf", "Infinity")));
                });
        return values;
    }

    private HttpResponse<String> get(long node, String path) throws Exception {
        return http.send(HttpRequest.newBuilder(uri(node, path)).build(), HttpResponse.BodyHandlers.ofString());
    }

    private URI uri(long node, String path) {
        return URI.create("http://" + servers.opsAddress(node) + path);
    }

    private static boolean isInstalled(String tool) {
        String path = System.getenv("PATH");
        return path != null
                && Stream.of(path.split(File.pathSeparator)).anyMatch(it -> Files.isExecutable(Path.of(it, tool)));
    }
}
