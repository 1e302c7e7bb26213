package dev.seaworthy.bench.node;

import dev.seaworthy.bench.machine.ResourceUsage;
import dev.seaworthy.storage.Directories;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
        Launcher own = Launcher.CURRENT;
        for (Launcher launcher : baseline == null ? List.of(own) : List.of(own, new Launcher(baseline))) {
            Path root = Files.createTempDirectory(directory.toAbsolutePath(), "start-bench");
            try {
                launcher.prepare();
                System.out.println(launcher.equals(own) ? "seaworthy" : "baseline");
                measureStarts(launcher, root.resolve("one"));
                if (seconds >= FINAL_WINDOWS * WINDOW_SECONDS) {
                    measureWarmUp(launcher, root.resolve("three"));
                }
            } finally {
                Directories.delete(root);
            }
        }
        return 0;
    }

    private void measureStarts(Launcher launcher, Path folder) throws IOException, InterruptedException {
        double[] starts = new double[ROUNDS];
        double[] cpu = new double[ROUNDS];
        double[] gets = new double[ROUNDS];
        ServerCluster node = launcher.start(folder, 1, ClusterSecurity.PLAINTEXT);
        try {
            node.awaitRead();
            String endpoints =
                    "--endpoints=127.0.0.1:" + node.processes().get(0).port();
            launcher.run("put", "k", "v", endpoints);
            for (int round = 0; round < ROUNDS; round++) {
                node.close();
                long begun = System.nanoTime();
                node = node.startAgain();
                node.awaitRead();
                starts[round] = secondsSince(begun);
                cpu[round] = ResourceUsage.of(node.pids()).cpuSeconds();
                begun = System.nanoTime();
                launcher.run("get", "k", endpoints);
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

    private void measureWarmUp(Launcher launcher, Path folder) throws IOException, InterruptedException {
        double[] rates = new double[seconds / WINDOW_SECONDS];
        try (ServerCluster nodes = launcher.start(folder, 3, ClusterSecurity.PLAINTEXT)) {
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
        List<ManagedChannel> connections = Stream.generate(() -> ClusterSecurity.PLAINTEXT.connect(port))
                .limit(CONNECTIONS)
                .toList();
        try {
            RoundResult round = new LoadGenerator(PUTS, connections)
                    .run(nodes, 0, TimeUnit.SECONDS.toNanos(WINDOW_SECONDS), nodes.pids());
            return round.perSecond();
        } finally {
            connections.forEach(ManagedChannel::shutdownNow);
        }
    }

    private static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }

    private static double median(double[] values) {
        return Arrays.stream(values).sorted().toArray()[values.length / 2];
    }
}
