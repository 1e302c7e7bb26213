package dev.seaworthy.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.seaworthy.cli.node.LocalCluster;
import dev.seaworthy.cli.node.TestPorts;
import dev.seaworthy.node.transport.HostPort;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two PostgreSQL servers that Patroni manages, with the configuration of docs/operators/patroni.md and three nodes as
 * its only store. Where Patroni or PostgreSQL is missing, skipped.
 */
@Timeout(value = 300, unit = TimeUnit.SECONDS)
@Tag("e2e")
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs Debian's packages")
@Tag("release")
class PatroniTest {
    @TempDir
    Path home;

    private final HttpClient http = HttpClient.newHttpClient();
    private final List<Database> databases = new ArrayList<>();

    /** A PostgreSQL server with its Patroni. */
    private record Database(String name, HostPort rest, HostPort sql, Path folder, Process patroni) {
        void kill() throws IOException, InterruptedException {
            patroni.destroyForcibly().waitFor();
            Path pid = folder.resolve("data/postmaster.pid");
            if (Files.exists(pid)) {
                ProcessHandle.of(Long.parseLong(Files.readAllLines(pid).get(0).strip()))
                        .ifPresent(ProcessHandle::destroyForcibly);
            }
        }

        String log() throws IOException {
            List<String> lines = Files.readAllLines(folder.resolve("log"));
            return String.join("\n", lines.subList(Math.max(0, lines.size() - 30), lines.size()));
        }
    }

    @AfterEach
    void stop() throws Exception {
        for (Database database : databases) {
            database.kill();
        }
    }

    @Test
    void postgresqlFailsOverAndIsUnaffectedByASeaworthyFailover() throws Exception {
        assumeTrue(isInstalled("patroni"), "patroni is not on the PATH: Debian's package has its name");
        Optional<Path> binaries = Postgres.binaries();
        assumeTrue(binaries.isPresent(), "there is no PostgreSQL below " + Postgres.DEBIAN);
        try (LocalCluster cluster = LocalCluster.in(home.resolve("c"), 3)) {
            cluster.startAll();
            long leader = cluster.awaitLeader(Duration.ofSeconds(60));
            Database first = start("pg1", cluster, binaries.get());
            await(first, "/primary");
            Database second = start("pg2", cluster, binaries.get());
            await(second, "/replica");
            assertEquals("", sql(first, binaries.get(), "create table t as select 1 as x"));

            cluster.kill(leader);
            assertTrue(cluster.awaitLeader(Duration.ofSeconds(60)) > 0, "no new leader");
            // Patroni writes the primary's position to the store, so a change shows that it has reached the new leader.
            String before = status(cluster, leader);
            assertEquals("", sql(first, binaries.get(), "insert into t values (2)"));
            while (status(cluster, leader).equals(before)) {
                pause();
            }
            await(first, "/primary");
            assertEquals("1", sql(first, binaries.get(), "select timeline_id from pg_control_checkpoint()"));

            while (!sql(second, binaries.get(), "select sum(x) from t").equals("3")) {
                pause();
            }
            first.kill();
            await(second, "/primary");
            // Patroni says so as soon as it has begun to promote it.
            while (!sql(second, binaries.get(), "select pg_is_in_recovery()").equals("f")) {
                pause();
            }
            assertEquals("", sql(second, binaries.get(), "insert into t values (3)"));
            assertEquals("6", sql(second, binaries.get(), "select sum(x) from t"));
        }
    }

    private Database start(String name, LocalCluster cluster, Path binaries) throws Exception {
        List<HostPort> free = TestPorts.free(2);
        HostPort rest = free.get(0);
        HostPort sql = free.get(1);
        Path folder = Files.createDirectory(home.resolve(name));
        String page = Files.readString(Path.of(System.getProperty("seaworthy.home"), "docs/operators/patroni.md"));
        String config = page.replaceFirst("(?s).*```text PatroniTest\n", "").replaceFirst("(?s)```.*", "");
        String endpoints =
                cluster.clients().values().stream().map(HostPort::toString).collect(Collectors.joining(","));
        config = replaced(config, "10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379", endpoints);
        config = replaced(config, "pg1", name);
        config = replaced(config, "10.0.0.11:8008", rest.toString());
        config = replaced(config, "10.0.0.11:5432", sql.toString());
        config = replaced(config, "10.0.0.0/24", "127.0.0.1/32");
        config = replaced(
                config, "/var/lib/postgresql/patroni", folder.resolve("data").toString());
        config = replaced(config, "/usr/lib/postgresql/15/bin", binaries.toString());
        // Shorter, but enough for an election of Seaworthy's on a busy machine.
        config = replaced(config, "ttl: 30", "ttl: 14");
        config = replaced(config, "loop_wait: 10", "loop_wait: 1");
        config = replaced(config, "retry_timeout: 10", "retry_timeout: 6");
        config += "  parameters:\n    unix_socket_directories: " + folder + "\n";
        Path file = Files.writeString(folder.resolve("patroni.yml"), config);
        List<String> command = Postgres.asOwnerOf(folder);
        command.addAll(List.of("patroni", file.toString()));
        ProcessBuilder patroni = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile());
        patroni.environment().put("HOME", folder.toString());
        Database started = new Database(name, rest, sql, folder, patroni.start());
        databases.add(started);
        return started;
    }

    private static String replaced(String config, String shown, String real) {
        assertTrue(config.contains(shown), "the page does not show " + shown);
        return config.replace(shown, real);
    }

    /** Waits until Patroni says that the server has this role and runs. */
    private void await(Database database, String role) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + database.rest() + role))
                .build();
        while (true) {
            assertTrue(database.patroni().isAlive(), database.log());
            try {
                if (http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode() == 200) {
                    return;
                }
            } catch (IOException notYet) {
                // It listens a while after its start.
            }
            pause();
        }
    }

    /** What Patroni has stored about the primary's position, as a member that runs answers it. */
    private String status(LocalCluster cluster, long killed) throws Exception {
        HostPort member = cluster.clients().get(killed == 1 ? 2L : 1L);
        // The key is /service/demo/status.
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + member + "/v3/kv/range"))
                .POST(HttpRequest.BodyPublishers.ofString("{\"key\":\"L3NlcnZpY2UvZGVtby9zdGF0dXM=\"}"))
                .build();
        String answer = http.send(request, HttpResponse.BodyHandlers.ofString()).body();
        assertTrue(answer.contains("\"mod_revision\""), answer);
        return answer.replaceFirst(".*\"mod_revision\":\"(\\d+)\".*", "$1");
    }

    /** Runs a statement, and returns the values it yields. */
    private static String sql(Database database, Path binaries, String statement) throws Exception {
        ProcessBuilder psql = new ProcessBuilder(
                        binaries.resolve("psql").toString(),
                        "-qtA",
                        "-h" + database.sql().host(),
                        "-p" + database.sql().port(),
                        "-Upostgres",
                        "-c",
                        statement)
                .redirectErrorStream(true);
        psql.environment().put("PGPASSWORD", "secret");
        Process process = psql.start();
        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return out.strip();
    }

    private static void pause() throws InterruptedException {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
        if (Thread.interrupted()) {
            throw new InterruptedException("it did not come about in time");
        }
    }

    private static boolean isInstalled(String program) {
        String path = System.getenv("PATH");
        return path != null
                && Stream.of(path.split(File.pathSeparator)).anyMatch(it -> Files.isExecutable(Path.of(it, program)));
    }
}
