package dev.seaworthy.cli.node;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.seaworthy.cli.ClassCache;
import dev.seaworthy.node.transport.HostPort;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Lets promtool evaluate the conditions of etcd's usual alerts on the metrics of real nodes. */
@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("e2e")
class EtcdAlertsTest {
    private static final String NEAR_QUOTA =
            "etcd_mvcc_db_total_size_in_bytes > 0.95 * etcd_server_quota_backend_bytes";
    private static final String FRAGMENTED =
            "2 * etcd_mvcc_db_total_size_in_use_in_bytes < etcd_mvcc_db_total_size_in_bytes";
    private static final String NO_LEADER = "etcd_server_has_leader < 1";
    private static final String FAILURES = "etcd_network_peer_sent_failures_total{To=\"2\"}";
    private static final String PEER_DOWN = "increase(" + FAILURES + "[90s]) > 0";
    private static final String ROUND_TRIPS = "etcd_network_peer_round_trip_time_seconds";

    @TempDir
    Path home;

    private final List<Process> nodes = new ArrayList<>();
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private List<HostPort> ports;

    @AfterEach
    void killNodes() throws InterruptedException {
        for (Process node : nodes) {
            node.destroyForcibly().waitFor();
        }
    }

    @Test
    void alertsFireForAFullStoreAndALostMemberAndNotBefore() throws Exception {
        assumeTrue(DeployTest.isInstalled("promtool"), "promtool is not on the PATH: Debian's prometheus has it");
        ports = TestPorts.free(4);
        start(1);
        start(2);
        Map<String, Double> first = await(now -> now.getOrDefault(ROUND_TRIPS + "_count{To=\"2\"}", 0.0) > 0);
        String received = "etcd_network_peer_received_bytes_total{From=\"2\"}";
        Map<String, Double> healthy = await(
                now -> now.getOrDefault("etcd_server_has_leader", 0.0) == 1 && now.get(received) > first.get(received));
        String measured = "histogram_quantile(0.5, " + ROUND_TRIPS + "_bucket) < 3";
        evaluate(first, healthy, List.of(measured), List.of(NEAR_QUOTA, FRAGMENTED, NO_LEADER, PEER_DOWN));

        fillStore();
        nodes.get(1).destroyForcibly().waitFor();
        Map<String, Double> lost = await(now -> now.getOrDefault("etcd_server_has_leader", 1.0) == 0);
        Map<String, Double> later = await(now -> now.get(FAILURES) > lost.get(FAILURES));
        String replicated = "etcd_network_peer_sent_bytes_total > 1e6";
        evaluate(lost, later, List.of(NEAR_QUOTA, NO_LEADER, PEER_DOWN, replicated), List.of(FRAGMENTED));
    }

    private void start(int node) throws IOException {
        List<String> command = new ArrayList<>(NodeJvm.OPTIONS);
        command.add(0, Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-Xmx96m", ClassCache.jvmOption(), "-cp", System.getProperty("java.class.path")));
        command.addAll(List.of(
                NodeJvm.MAIN,
                "node",
                "--name=n" + node,
                "--data-dir=" + home.resolve("data-" + node),
                "--initial-cluster=n1=http://%s,n2=http://%s".formatted(ports.get(0), ports.get(1)),
                "--listen-client-urls=http://" + ports.get(1 + node),
                "--stop-at-end-of-input"));
        nodes.add(new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(home.resolve(node + ".log").toFile())
                .start());
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("http://" + ports.get(2) + path));
    }

    private String send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return http.send(request.build(), HttpResponse.BodyHandlers.ofString()).body();
    }

    private void fillStore() throws Exception {
        String answer = "";
        for (int key = 1000; !answer.contains("database space exceeded"); key++) {
            assertTrue(key < 2000, answer);
            String put = "{\"key\":\"" + key + "\",\"value\":\"" + "A".repeat(1 << 18) + "\"}";
            answer = send(request("/v3/kv/put").POST(HttpRequest.BodyPublishers.ofString(put)));
        }
    }

    /** Scrapes node 1 until its series fulfil a condition. */
    private Map<String, Double> await(Predicate<Map<String, Double>> condition) throws Exception {
        while (true) {
            try {
                Map<String, Double> series = send(request("/metrics"))
                        .lines()
                        .filter(line -> line.startsWith("etcd_"))
                        .map(line -> line.split(" "))
                        .collect(Collectors.toMap(it -> it[0], it -> Double.valueOf(it[it.length - 1])));
                if (condition.test(series)) {
                    return series;
                }
            } catch (ConnectException starting) {
                assertTrue(nodes.get(0).isAlive(), Files.readString(home.resolve("1.log")));
            }
            Thread.sleep(100);
        }
    }

    /** Replays two scrapes a minute apart. */
    private void evaluate(
            Map<String, Double> before, Map<String, Double> after, List<String> firing, List<String> silent)
            throws Exception {
        StringBuilder test = new StringBuilder("tests:\n- interval: 1m\n  input_series:\n");
        before.forEach((series, value) -> test.append(String.format(
                Locale.ROOT,
                "  - {series: '%s', values: '%f %f'}%n",
                series,
                value,
                after.getOrDefault(series, value))));
        test.append("  promql_expr_test:\n");
        firing.forEach(it -> test.append("  - {expr: 'absent(" + it + ")', eval_time: 1m, exp_samples: []}\n"));
        silent.forEach(it -> test.append("  - {expr: '" + it + "', eval_time: 1m, exp_samples: []}\n"));
        String result = DeployTest.run(
                "promtool",
                "test",
                "rules",
                Files.writeString(home.resolve("test.yml"), test).toString());
        assertTrue(result.contains("SUCCESS"), result);
    }
}
