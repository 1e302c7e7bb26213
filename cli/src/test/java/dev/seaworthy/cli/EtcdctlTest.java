package dev.seaworthy.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.seaworthy.cli.node.LocalCluster;
import dev.seaworthy.cli.node.TestPorts;
import dev.seaworthy.node.transport.HostPort;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** etcd's own command line against three nodes; where there is none on the PATH, skipped. */
@Timeout(value = 300, unit = TimeUnit.SECONDS)
@Tag("e2e")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs a POSIX shell")
class EtcdctlTest {
    @TempDir
    Path home;

    private String endpoints;
    private long leader;

    /** What etcdctl printed, and its exit code. */
    private record Run(int code, String out) {}

    @Test
    void etcdctlCommandsWorkAsWithEtcd() throws Exception {
        assumeInstalled();
        try (LocalCluster cluster = StableLeaderCluster.in(home.resolve("c"))) {
            cluster.startAll();
            leader = cluster.awaitLeader(Duration.ofSeconds(60));
            endpoints =
                    cluster.clients().values().stream().map(HostPort::toString).collect(Collectors.joining(","));
            keysAndValues();
            transactions();
            compaction();
            maintenance(cluster);
            watchesLeasesAndLocks();
            backup();
            members(cluster);
        }
    }

    private void keysAndValues() throws Exception {
        assertEquals("OK\n", done("put", "a/1", "one"));
        assertEquals("OK\n", done("put", "a/2", "two"));
        assertEquals("a/1\none\n", done("get", "a/1"));
        assertEquals("a/1\none\na/2\ntwo\n", done("get", "--prefix", "a/"));
        assertEquals(
                "a/2\na/1\n",
                done("get", "--prefix", "--keys-only", "--order=DESCEND", "a/").replace("\n\n", "\n"));
        assertEquals("1\na/2\ntwo\n", done("del", "--prev-kv", "a/2"));
        assertEquals("", done("get", "a/2"));
        assertTrue(failed("put", "", "x").contains("etcdserver: key is not provided"));
    }

    private void transactions() throws Exception {
        String chosen = "value(\"a/1\") = \"one\"\n\nput a/1 uno\nget a/1\n\nget a/1\n\n";
        assertEquals("SUCCESS\n\nOK\n\na/1\nuno\n", run(chosen, "txn").out());
        assertEquals("FAILURE\n\na/1\nuno\n", run(chosen, "txn").out());
    }

    private void compaction() throws Exception {
        assertEquals("a/1\none\n", done("get", "--rev=2", "a/1"));
        assertEquals("compacted revision 5\n", done("compaction", "5"));
        assertTrue(failed("get", "--rev=2", "a/1").contains("mvcc: required revision has been compacted"));
        assertEquals("a/1\nuno\n", done("get", "a/1"));
    }

    private void maintenance(LocalCluster cluster) throws Exception {
        assertEquals(
                3,
                done("endpoint", "health")
                        .lines()
                        .filter(it -> it.contains("is healthy"))
                        .count());
        assertEquals(3, done("endpoint", "status").lines().count());
        assertEquals(
                1,
                done("endpoint", "hashkv")
                        .lines()
                        .map(it -> it.replaceFirst(".*, ", ""))
                        .distinct()
                        .count());
        String members = done("member", "list");
        assertTrue(members.contains("2, started, node-2, http://"), members);
        long next = cluster.clients().keySet().stream()
                .filter(it -> it != leader)
                .findFirst()
                .orElseThrow();
        assertEquals(
                "Leadership transferred from " + leader + " to " + next + "\n",
                done("move-leader", Long.toHexString(next)));
        assertEquals(
                3,
                done("defrag").lines().filter(it -> it.startsWith("Finished")).count());
        assertEquals("", done("alarm", "list"));
        assertEquals("", done("user", "list"));
    }

    private void watchesLeasesAndLocks() throws Exception {
        String granted = done("lease", "grant", "60");
        assertTrue(granted.matches("lease \\w+ granted with TTL\\(60s\\)\n"), granted);
        String lease = granted.split(" ")[1];
        assertEquals("OK\n", done("put", "--lease=" + lease, "l/1", "x"));
        String left = done("lease", "timetolive", "--keys", lease);
        assertTrue(
                left.matches("lease \\w+ granted with TTL\\(60s\\), remaining\\(\\d+s\\), attached keys.*l/1.*\n"),
                left);
        assertEquals("found 1 leases\n" + lease + "\n", done("lease", "list"));
        assertEquals("lease " + lease + " keepalived with TTL(60)\n", done("lease", "keep-alive", "--once", lease));
        assertEquals("lease " + lease + " revoked\n", done("lease", "revoke", lease));
        assertEquals("", done("get", "l/1"));
        // The program that is run for an event ends the watch.
        String events = run("", "watch", "--prefix", "--rev=6", "l/", "--", "sh", "-c", "kill $PPID")
                .out();
        assertTrue(events.startsWith("PUT\nl/1\nx\n"), events);
        assertEquals("held\n", done("lock", "mine", "echo", "held"));
        assertEquals("", done("get", "--prefix", "mine/"));
    }

    private void backup() throws Exception {
        Path file = home.resolve("backup");
        // One member, as etcdctl wants it.
        String all = endpoints;
        endpoints = all.replaceFirst(",.*", "");
        assertTrue(done("snapshot", "save", file.toString()).contains("Snapshot saved"));
        endpoints = all;
        // From release 3.6 on, etcdutl has these two commands instead.
        if (done("version").matches("(?s)etcdctl version: 3\\.[45]\\..*")) {
            assertTrue(done("snapshot", "status", file.toString(), "-w", "json").contains("\"revision\":"));
            Path data = home.resolve("etcd");
            done("snapshot", "restore", file.toString(), "--data-dir", data.toString());
            assertTrue(Files.exists(data.resolve("member/snap/db")));
        }
        assertEquals(
                1,
                Shell.run("snapshot", "verify", "--json", file.toString())
                        .expect(0)
                        .json()
                        .get("keys")
                        .asInt());
    }

    private void members(LocalCluster cluster) throws Exception {
        List<HostPort> free = TestPorts.free(2);
        String peer = "http://" + free.get(0);
        String added = done("member", "add", "four", "--learner", "--peer-urls=" + peer);
        assertTrue(added.contains("Member                4 added to cluster"), added);
        awaitMembers(list -> list.contains("4, unstarted, , " + peer));
        assertTrue(failed("member", "promote", "4").contains("which is in sync with leader"));
        assertTrue(failed("member", "add", "five", "--peer-urls=" + peer).contains("Peer URLs already exists"));
        assertTrue(failed("member", "remove", "99").contains("member not found"));
        String client = free.get(1).toString();
        Shell.run(
                        "init",
                        "--join",
                        "--id",
                        "4",
                        "--client",
                        client,
                        "--dir",
                        home.resolve("c").toString(),
                        "--endpoints",
                        endpoints)
                .expect(0);
        cluster.start(4);
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        while (run("", "member", "promote", "4").code() != 0) {
            assertTrue(System.nanoTime() < deadline, () -> "it does not keep pace: " + cluster.logOf(4));
        }
        // It publishes where clients find it once it is a member.
        String started = "4, started, node-4, " + peer + ", http://" + client + ", false";
        awaitMembers(list -> list.contains(started));
        String founders = endpoints;
        endpoints += "," + client;
        assertEquals("a/1\nuno\n", done("get", "a/1"));
        assertEquals(4, done("endpoint", "status").lines().count());
        endpoints = founders;
        assertTrue(done("member", "remove", "4").contains("Member                4 removed from cluster"));
        awaitMembers(list -> list.lines().count() == 3);
    }

    /** etcdctl 3.4 takes the list of any member, which may not have the latest change yet. */
    private void awaitMembers(Predicate<String> expected) throws Exception {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        for (String list = done("member", "list"); !expected.test(list); list = done("member", "list")) {
            assertTrue(System.nanoTime() < deadline, list);
        }
    }

    private String done(String... arguments) throws Exception {
        Run run = run("", arguments);
        assertEquals(0, run.code(), run::out);
        return run.out();
    }

    private String failed(String... arguments) throws Exception {
        Run run = run("", arguments);
        assertTrue(run.code() != 0, run::out);
        return run.out();
    }

    private Run run(String input, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of("etcdctl", "--endpoints", endpoints, "--command-timeout=20s"));
        command.addAll(List.of(arguments));
        Path in = Files.writeString(home.resolve("in"), input);
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectInput(in.toFile());
        builder.environment().put("ETCDCTL_API", "3");
        Process process = builder.start();
        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Run(process.waitFor(), out);
    }

    /** Skips the test where there is no etcdctl. */
    static void assumeInstalled() {
        String path = System.getenv("PATH");
        assumeTrue(
                path != null
                        && Stream.of(path.split(File.pathSeparator))
                                .anyMatch(it -> Files.isExecutable(Path.of(it, "etcdctl"))),
                "etcdctl is not on the PATH: Debian's package etcd-client has it");
    }
}
