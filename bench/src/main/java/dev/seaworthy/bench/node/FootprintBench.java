package dev.seaworthy.bench.node;

import dev.seaworthy.bench.machine.ResourceUsage;
import dev.seaworthy.cli.node.LogStoreOption;
import dev.seaworthy.storage.Directories;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code footprint}: the memory use and restart time of nodes. */
@Command(
        name = "footprint",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Resident memory of three nodes, idle and with many keys; the time from the start of a killed"
                + " node's process to its first linearizable read: with those keys, with a long log, with a large"
                + " state. Then etcd, if it is on the PATH. A size of 0 leaves that part out.")
public final class FootprintBench implements Callable<Integer> {
    private static final int NODES = 3;
    private static final int CONNECTIONS = 4;
    private static final int ROUNDS = 3;
    private static final int LARGE_VALUE_BYTES = 1024;
    private static final long SETTLE_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final double NANOS_PER_MILLI = 1e6;

    @Option(names = "--dir", paramLabel = "DIR", description = "Where to write; default: the current directory.")
    private Path directory = Path.of("");

    @Option(names = "--keys", paramLabel = "N", description = "How many keys of 100 bytes; default: 1,000,000.")
    private int keys = 1_000_000;

    @Option(names = "--entries", paramLabel = "N", description = "How long the long log is; default: 1,000,000.")
    private int entries = 1_000_000;

    @Option(names = "--state", paramLabel = "MIB", description = "How large the large state is; default: 1024.")
    private int stateMebibytes = 1024;

    @Option(
            names = "--jvm",
            split = " ",
            paramLabel = "OPTIONS",
            description = "Options of the nodes' JVMs; default: ${DEFAULT-VALUE}.",
            defaultValue = "-XX:+UseSerialGC -Xmx4g")
    private List<String> jvm;

    @Option(
            names = "--baseline",
            paramLabel = "JAR",
            description = "Also measure the build of this seaworthy-bench.jar.")
    private Path baseline;

    @Mixin
    private LogStoreOption logStore;

    /** Creates and starts a cluster. */
    private interface ClusterFactory {
        ServerCluster start(Path folder, int nodes) throws IOException, InterruptedException;
    }

    @Override
    public Integer call() throws Exception {
        List<ClusterFactory> systems = new ArrayList<>(List.of(factory(SeaworthyServers.Build.CURRENT)));
        if (baseline != null) {
            systems.add(factory(SeaworthyServers.Build.baseline(baseline)));
        }
        EtcdServers.program().ifPresent(etcd -> systems.add((folder, nodes) -> EtcdServers.start(etcd, folder, nodes)));
        Path root = Files.createTempDirectory(directory.toAbsolutePath(), "footprint-bench");
        Path folder = root.resolve("cluster");
        try {
            if (entries > 0) {
                longLog(folder);
                Directories.delete(folder);
            }
            for (ClusterFactory system : systems) {
                if (keys > 0) {
                    memory(system.start(folder, NODES));
                    Directories.delete(folder);
                }
                if (stateMebibytes > 0) {
                    largeState(system.start(folder, 1));
                    Directories.delete(folder);
                }
            }
            return 0;
        } finally {
            Directories.delete(root);
        }
    }

    private ClusterFactory factory(SeaworthyServers.Build build) {
        return (folder, nodes) -> SeaworthyServers.createCluster(folder, build, nodes, jvm, logStore.kind())
                .start();
    }

    private void memory(ServerCluster servers) throws IOException {
        System.out.println(servers.name());
        try (servers) {
            servers.awaitLeader();
            settle();
            System.out.printf(Locale.ROOT, "resident, idle:                  %s%n", servers.resident());
            fill(servers, keys, 100);
            settle();
            System.out.printf(Locale.ROOT, "resident, %,d keys of 100 B: %s%n", keys, servers.resident());
        }
        System.out.printf(Locale.ROOT, "restart of all, %,d keys of 100 B: %s%n", keys, restarts(servers));
    }

    private void longLog(Path folder) throws IOException, InterruptedException {
        Files.createDirectories(folder);
        Path data = folder.resolve("data");
        String nothing = runLoneNode(data, folder.resolve("log"));
        if (!nothing.isEmpty()) {
            throw new IOException("the log could not be made: " + nothing);
        }
        List<String> millis = new ArrayList<>();
        for (int round = 0; round < ROUNDS; round++) {
            millis.add(runLoneNode(data, folder.resolve("log")) + " ms");
        }
        System.out.printf(
                Locale.ROOT, "restart, log of %,d entries, no snapshot: %s%n", entries, String.join(", ", millis));
    }

    private String runLoneNode(Path data, Path errors) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        command.add(ProcessHandle.current().info().command().orElse("java"));
        command.addAll(jvm);
        command.addAll(List.of("--enable-native-access=ALL-UNNAMED", "-cp", System.getProperty("java.class.path")));
        command.addAll(List.of(
                SingleNodeMain.class.getName(),
                data.toString(),
                Integer.toString(entries),
                logStore.kind().word()));
        Process process =
                new ProcessBuilder(command).redirectError(errors.toFile()).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new IOException("a node alone failed: " + Files.readString(errors));
        }
        return output.strip();
    }

    private void largeState(ServerCluster servers) throws IOException {
        System.out.println(servers.name());
        try (servers) {
            fill(servers, stateMebibytes << 10, LARGE_VALUE_BYTES);
            settle();
            System.out.printf(
                    Locale.ROOT, "resident, one node with a state of %d MiB: %s%n", stateMebibytes, servers.resident());
        }
        System.out.printf(
                Locale.ROOT, "restart, one node with a state of %d MiB: %s%n", stateMebibytes, restarts(servers));
    }

    /** Repeatedly starts and kills the servers, and measures the time to the first read. */
    private static String restarts(ServerCluster killed) throws IOException {
        List<String> millis = new ArrayList<>();
        for (int round = 0; round < ROUNDS; round++) {
            long begin = System.nanoTime();
            try (ServerCluster servers = killed.startAgain()) {
                servers.awaitRead();
                double elapsed = (System.nanoTime() - begin) / NANOS_PER_MILLI;
                double cpuSeconds = ResourceUsage.of(servers.pids()).cpuSeconds();
                millis.add(String.format(Locale.ROOT, "%.0f ms (CPU %.1f s)", elapsed, cpuSeconds));
            }
        }
        return String.join(", ", millis);
    }

    private static void fill(ServerCluster servers, int keys, int valueBytes) throws IOException {
        int leader = servers.processes().get(servers.awaitLeader()).port();
        List<ManagedChannel> channels = new ArrayList<>();
        for (int i = 0; i < CONNECTIONS; i++) {
            channels.add(ClusterSecurity.PLAINTEXT.connect(leader));
        }
        try {
            LoadGenerator.fill(channels, keys, valueBytes);
        } finally {
            channels.forEach(ManagedChannel::shutdownNow);
        }
    }

    private static void settle() {
        LockSupport.parkNanos(SETTLE_NANOS);
    }
}
