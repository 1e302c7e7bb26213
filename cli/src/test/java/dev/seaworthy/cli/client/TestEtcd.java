package dev.seaworthy.cli.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.cli.node.Nodes;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * An etcd owned by the test. It has a unique name, which is verified before anything is sent to it: an unrelated etcd
 * could have taken the address in the meantime.
 */
final class TestEtcd implements AutoCloseable {
    static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private final Path home;
    private final Path log;
    private final Process process;
    private final String endpoint;

    /**
     * @param snapshot what it begins with; null for nothing
     * @param flags further flags of etcd
     */
    TestEtcd(Path home, Path snapshot, String... flags) throws Exception {
        this.home = home;
        String name = "test-" + UUID.randomUUID();
        List<String> free = Nodes.freeAddresses(2);
        endpoint = free.get(0);
        String client = "http://" + endpoint;
        String peer = "http://" + free.get(1);
        String data = home.resolve(name).toString();
        log = home.resolve(name + ".log");
        List<String> member =
                List.of("--name", name, "--initial-cluster", name + "=" + peer, "--initial-advertise-peer-urls", peer);
        if (snapshot != null) {
            List<String> restore = new ArrayList<>(List.of("snapshot", "restore", snapshot.toString()));
            restore.addAll(member);
            restore.addAll(List.of("--data-dir", data));
            var _ = etcdctl(restore);
        }
        List<String> command = new ArrayList<>(List.of("etcd", "--data-dir", data, "--listen-peer-urls", peer));
        command.addAll(List.of("--listen-client-urls", client, "--advertise-client-urls", client));
        command.addAll(member);
        command.addAll(List.of(flags));
        process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            awaitName(name);
        } catch (AssertionError | IOException e) {
            close();
            throw e;
        }
    }

    private void awaitName(String name) throws Exception {
        while (!Files.readString(log).contains("ready to serve client requests")) {
            assertTrue(process.isAlive(), () -> "etcd has ended: " + log());
            LockSupport.parkNanos(PAUSE_NANOS);
        }
        String members = run("member", "list");
        assertTrue(process.isAlive() && members.contains(name), () -> "somebody else's etcd: " + members);
    }

    private String log() {
        try {
            return Files.readString(log);
        } catch (IOException e) {
            return e.toString();
        }
    }

    static boolean isInstalled() {
        String path = System.getenv("PATH");
        return path != null
                && Stream.of("etcd", "etcdctl")
                        .allMatch(tool -> Stream.of(path.split(File.pathSeparator))
                                .anyMatch(it -> Files.isExecutable(Path.of(it, tool))));
    }

    String endpoint() {
        return endpoint;
    }

    /** Runs etcdctl with this etcd. Returns what it has printed. */
    String run(String... arguments) throws Exception {
        List<String> all = new ArrayList<>(List.of("--endpoints", endpoint));
        all.addAll(List.of(arguments));
        return etcdctl(all);
    }

    private String etcdctl(List<String> arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of("etcdctl"));
        command.addAll(arguments);
        Path errors = home.resolve("etcdctl.err");
        ProcessBuilder builder = new ProcessBuilder(command).redirectError(errors.toFile());
        builder.environment().put("ETCDCTL_API", "3");
        Process run = builder.start();
        String out = new String(run.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, run.waitFor(), command + ": " + out + Files.readString(errors));
        return out;
    }

    @Override
    public void close() {
        var _ = process.destroyForcibly().onExit().join();
    }
}
