package dev.seaworthy.bench.node;

import dev.seaworthy.bench.machine.Turns;
import dev.seaworthy.cli.node.LogStoreOption;
import dev.seaworthy.storage.files.Directories;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code node}: three local servers under a load of gRPC requests, compared with three etcd servers. */
@Command(
        name = "node",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Three nodes on this machine, each a process, under a load of etcd's requests, beside three"
                + " servers of etcd in turns: throughput, latencies, processor time and bytes written.")
public final class NodeBench implements Callable<Integer> {
    static final String JVM_OPTIONS = "-XX:+UseG1GC -XX:MaxGCPauseMillis=25 -ea:dev.seaworthy... -Xmx2g";

    private static final int NODES = 3;
    private static final double NANOS_PER_SECOND = 1e9;
    private static final long RAMP_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final double WARM_UP_ROUND_SECONDS = 10;
    private static final double COMPILING_SHARE_MAX = 0.03;
    private static final double WHOLE = 100;

    /** How many clients share a connection. */
    private static final int CLIENTS_PER_CONNECTION = 16;

    @Option(names = "--dir", paramLabel = "DIR", description = "Where to write; default: the current directory.")
    private Path directory = Path.of("");

    @Option(names = "--seconds", paramLabel = "N", description = "The length of a run; default: 15.")
    private double seconds = 15;

    @Option(
            names = {"--runs", "--turns"},
            paramLabel = "N",
            description = "Runs of each system per line, in turns; default: 3.")
    private int runs = 3;

    @Option(
            names = "--warm-up",
            paramLabel = "N",
            description = "Seconds of the measured load before the first size of values, and a quarter of that before"
                    + " each other; fewer once a system's compilers have little left to do; default: 120.")
    private int warmUpSeconds = 120;

    @Option(names = "--load", split = ",", paramLabel = "KIND", description = "put, get, mixed; default: all three.")
    private List<RequestMix> workloads = List.of(RequestMix.values());

    @Option(names = "--value", split = ",", paramLabel = "BYTES", description = "Sizes of values; default: 16,1024.")
    private List<Integer> values = List.of(16, 1024);

    @Option(
            names = "--clients",
            split = ",",
            paramLabel = "N",
            description = "Requests outstanding; default: 1,16,64,256.")
    private List<Integer> clients = List.of(1, 16, 64, 256);

    @Option(names = "--tls", description = "Mutual TLS for clients and peers. Needs openssl.")
    private boolean tls;

    @Option(names = "--alone", description = "Without etcd.")
    private boolean withoutEtcd;

    @Option(
            names = "--baseline",
            paramLabel = "JAR",
            description = "Compare with another build instead of etcd: its bench/target/seaworthy-bench.jar.")
    private Path baseline;

    @Option(
            names = "--jvm",
            split = " ",
            paramLabel = "OPTIONS",
            description = "Options of the nodes' JVMs; default: ${DEFAULT-VALUE}.",
            defaultValue = JVM_OPTIONS)
    private List<String> jvm;

    @Mixin
    private LogStoreOption logStore;

    @Override
    public Integer call() throws Exception {
        if (baseline != null && !Files.isRegularFile(baseline)) {
            System.err.println("--baseline: " + baseline + " is not a file. Run bench/run --help in the other"
                    + " checkout to build its bench/target/seaworthy-bench.jar.");
            return ExitCode.USAGE;
        }
        Path root = Files.createTempDirectory(directory.toAbsolutePath(), "node-bench");
        List<ServerCluster> systems = new ArrayList<>();
        try {
            ClusterSecurity security = tls ? ClusterSecurity.tls(root) : ClusterSecurity.PLAINTEXT;
            systems.add(SeaworthyServers.onClassPath("seaworthy", System.getProperty("java.class.path"), jvm)
                    .start(root, NODES, security, logStore.kind()));
            Optional<Path> etcd = withoutEtcd ? Optional.empty() : EtcdServers.program();
            if (baseline != null) {
                systems.add(SeaworthyServers.onClassPath(
                                "baseline", baseline.toAbsolutePath().toString(), jvm)
                        .start(root, NODES, security, logStore.kind()));
            } else if (etcd.isPresent()) {
                systems.add(EtcdServers.start(etcd.get(), root.resolve("etcd"), NODES, security));
            } else if (!withoutEtcd) {
                System.out.println("There is no etcd on the PATH, so there is nothing to compare with (on Debian:"
                        + " apt-get install etcd-server).");
                System.out.println();
            }
            measure(systems);
            return 0;
        } finally {
            systems.forEach(ServerCluster::close);
            Directories.delete(root);
        }
    }

    private void measure(List<ServerCluster> systems) throws IOException, InterruptedException {
        Map<String, Long> terms = new TreeMap<>();
        for (ServerCluster servers : systems) {
            terms.put(servers.name(), servers.term());
        }
        LoadTable table = new LoadTable();
        table.printHeader();
        for (int value : values) {
            for (ServerCluster servers : systems) {
                warmUp(servers, value, systems);
            }
            for (RequestMix workload : workloads) {
                for (int outstanding : clients) {
                    BenchCase cell = new BenchCase(workload, value, outstanding, LoadGenerator.KEYS);
                    table.print(cell, figures(cell, systems));
                }
            }
        }
        for (ServerCluster servers : systems) {
            System.out.println(
                    servers.name() + ": " + (servers.term() - terms.get(servers.name())) + " elections under load");
        }
        table.printVerdict();
    }

    /** Runs loads of all shapes that will be measured, until JIT compilers use little of the servers' time. */
    private void warmUp(ServerCluster servers, int valueBytes, List<ServerCluster> systems) throws IOException {
        fill(servers, valueBytes);
        double turnSeconds = WARM_UP_ROUND_SECONDS / (workloads.size() * clients.size());
        double share = 1;
        double seconds = 0;
        int secondsMax = valueBytes == values.get(0) ? warmUpSeconds : warmUpSeconds / 4;
        while (seconds < secondsMax && share > COMPILING_SHARE_MAX) {
            double cpu = 0;
            double compiling = 0;
            for (RequestMix workload : workloads) {
                for (int outstanding : clients) {
                    RoundResult turn = run(
                            new BenchCase(workload, valueBytes, outstanding, LoadGenerator.KEYS),
                            servers,
                            turnSeconds,
                            systems);
                    cpu += turn.servers().cpuSeconds();
                    compiling += turn.servers().compilingSeconds();
                    seconds += turnSeconds + RAMP_NANOS / NANOS_PER_SECOND;
                }
            }
            share = compiling / cpu;
        }
        System.out.printf(
                Locale.ROOT,
                "%s: warmed up for %.0f s; compilers took %.0f %% of the last round%n",
                servers.name(),
                seconds,
                WHOLE * share);
    }

    private List<BenchCaseResult> figures(BenchCase cell, List<ServerCluster> systems)
            throws IOException, InterruptedException {
        List<List<RoundResult>> taken = Turns.take(runs, systems, servers -> run(cell, servers, seconds, systems));
        return IntStream.range(0, systems.size())
                .mapToObj(i -> new BenchCaseResult(systems.get(i).name(), taken.get(i)))
                .toList();
    }

    private RoundResult run(BenchCase cell, ServerCluster servers, double forSeconds, List<ServerCluster> systems)
            throws IOException {
        List<Long> all = systems.stream().flatMap(it -> it.pids().stream()).toList();
        servers.compact();
        List<ManagedChannel> connections =
                servers.connectToLeader(Math.max(1, cell.clients() / CLIENTS_PER_CONNECTION));
        try {
            return new LoadGenerator(cell, connections)
                    .run(servers, RAMP_NANOS, (long) (forSeconds * NANOS_PER_SECOND), all);
        } finally {
            connections.forEach(ManagedChannel::shutdownNow);
        }
    }

    private void fill(ServerCluster servers, int valueBytes) throws IOException {
        LoadGenerator.fill(List.of(servers.channels().get(servers.awaitLeader())), LoadGenerator.KEYS, valueBytes);
    }
}
