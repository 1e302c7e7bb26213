package dev.seaworthy.bench.node;

import dev.seaworthy.bench.machine.FreePorts;
import dev.seaworthy.bench.machine.ResourceUsage;
import dev.seaworthy.storage.Directories;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code start}: how long the command takes to start, and a new cluster to reach its speed. Uses the launcher. */
@Command(
        name = "start",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "With the launcher's defaults: the start of a node until its first read, a whole 'get', and the"
                + " puts of three nodes from their first second on.")
public final class StartBench implements Callable<Integer> {
    private static final int ROUNDS = 5;
    private static final int WINDOW_SECONDS = 5;

    /** The last so many windows define the full speed. */
    private static final int FINAL_WINDOWS = 3;

    private static final BenchCase PUTS = new BenchCase(RequestMix.PUT, 16, 64, LoadGenerator.KEYS);
    private static final int CONNECTIONS = 4;

    @Option(names = "--dir", paramLabel = "DIR", description = "Where to write; default: the current directory.")
    private Path directory = Path.of("");

    @Option(names = "--baseline", paramLabel = "FILE", description = "The launcher of another build, to compare with.")
    private Path baseline;

    @Option(names = "--seconds", paramLabel = "N", description = "How long the puts last; 0 skips them. Default: 90.")
    private int seconds = 90;

    @Override
    public Integer call() throws Exception {
        Path own = Path.of(System.getProperty("seaworthy.home", "."), "seaworthy");
        for (Path launcher : baseline == null ? List.of(own) : List.of(own, baseline)) {
            Path root = Files.createTempDirectory(directory.toAbsolutePath(), "start-bench");
            try {
                run("env", "SEAWORTHY_CLASS_CACHE=wait", launcher.toString(), "--version");
                System.out.println(launcher.equals(own) ? "seaworthy" : "baseline");
                measureStarts(launcher.toString(), root.resolve("one"));
                if (seconds >= FINAL_WINDOWS * WINDOW_SECONDS) {
                    measureWarmUp(launcher.toString(), root.resolve("three"));
                }
            } finally {
                Directories.delete(root);
            }
        }
        return 0;
    }

    private void measureStarts(String launcher, Path folder) throws IOException, InterruptedException {
        double[] starts = new double[ROUNDS];
        double[] cpu = new double[ROUNDS];
        double[] gets = new double[ROUNDS];
        ServerCluster node = start(launcher, folder, 1);
        try {
            node.awaitRead();
            String endpoints =
                    "--endpoints=127.0.0.1:" + node.processes().get(0).port();
            run(launcher, "put", "k", "v", endpoints);
            for (int round = 0; round < ROUNDS; round++) {
                node.close();
                long begun = System.nanoTime();
                node = node.startAgain();
                node.awaitRead();
                starts[round] = secondsSince(begun);
                cpu[round] = ResourceUsage.of(node.pids()).cpuSeconds();
                begun = System.nanoTime();
                run(launcher, "get", "k", endpoints);
                gets[round] = secondsSince(begun);
            }
            // The warm-up of the load generator must not count as that of the cluster.
            for (int window = 0; seconds > 0 && window < FINAL_WINDOWS; window++) {
                putsPerSecond(node);
            }
        } finally {
            node.close();
        }
        System.out.printf(
                Locale.ROOT,
                "  medians of %d: first read after %.2f s, with %.2f s of processor time; get %.2f s%n",
                ROUNDS,
                median(starts),
                median(cpu),
                median(gets));
    }

    private void measureWarmUp(String launcher, Path folder) throws IOException, InterruptedException {
        double[] rates = new double[seconds / WINDOW_SECONDS];
        try (ServerCluster nodes = start(launcher, folder, 3)) {
            for (int window = 0; window < rates.length; window++) {
                rates[window] = putsPerSecond(nodes);
            }
        }
        double full = Arrays.stream(rates, rates.length - FINAL_WINDOWS, rates.length)
                .average()
                .orElseThrow();
        System.out.printf(
                Locale.ROOT,
                "  %,.0f puts/s at the end; per cent of that, every %d s: %s%n",
                full,
                WINDOW_SECONDS,
                Arrays.stream(rates)
                        .mapToObj(rate -> Long.toString(Math.round(100 * rate / full)))
                        .collect(Collectors.joining(" ")));
    }

    private static double putsPerSecond(ServerCluster nodes) throws IOException {
        int port = nodes.ports(TargetServers.LEADER).get(0);
        List<ManagedChannel> connections = Stream.generate(() -> ServerCluster.connect(port))
                .limit(CONNECTIONS)
                .toList();
        try {
            RoundResult round = new LoadGenerator(PUTS, connections)
                    .run(nodes, 0, TimeUnit.SECONDS.toNanos(WINDOW_SECONDS), nodes.pids());
            return round.nanos().getTotalCount() / round.seconds();
        } finally {
            connections.forEach(ManagedChannel::shutdownNow);
        }
    }

    private static ServerCluster start(String launcher, Path folder, int nodes)
            throws IOException, InterruptedException {
        int[] ports = FreePorts.find(2 * nodes);
        run(
                launcher,
                "init",
                "--dir=" + folder,
                "--clients=" + SeaworthyServers.addresses(ports, 0, nodes),
                "--peers=" + SeaworthyServers.addresses(ports, nodes, nodes));
        List<ServerProcess> processes = new ArrayList<>();
        for (int i = 0; i < nodes; i++) {
            Path home = folder.resolve("node-" + (i + 1));
            List<String> command =
                    List.of(launcher, "node", "--config=" + home.resolve("node.properties"), "--stop-at-end-of-input");
            processes.add(ServerProcess.start(command, ports[i], home.resolve("log")));
        }
        return ServerCluster.of(launcher, processes);
    }

    private static void run(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        if (process.waitFor() != 0) {
            throw new IOException("this command has failed: " + String.join(" ", command));
        }
    }

    private static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }

    private static double median(double[] values) {
        return Arrays.stream(values).sorted().toArray()[values.length / 2];
    }
}
