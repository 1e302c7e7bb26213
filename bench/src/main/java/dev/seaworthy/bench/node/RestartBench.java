package dev.seaworthy.bench.node;

import dev.seaworthy.bench.machine.MachineCpuTime;
import dev.seaworthy.bench.machine.ResourceUsage;
import dev.seaworthy.bench.machine.Spread;
import dev.seaworthy.bench.machine.Turns;
import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.storage.files.Directories;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code restart}: how long a follower that was killed under load takes to serve again, compared with etcd's. */
@Command(
        name = "restart",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "With the launcher's defaults: a follower is killed for four seconds under a steady rate of puts."
                + " The time from its start to its first linearizable read, beside etcd in turns.")
public final class RestartBench implements Callable<Integer> {
    private static final int NODES = 3;
    private static final int CLIENTS = 256;
    private static final int CONNECTIONS = 16;
    private static final int LOAD_BEFORE_SECONDS = 5;
    private static final int DOWN_SECONDS = 4;

    /**
     * @param statusSeconds until the server first answered at all
     * @param cpuSeconds the processor time that it used until it served
     */
    private record Restart(
            double seconds, double statusSeconds, double cpuSeconds, double putsPerSecond, double stolenShare) {}

    @Option(names = "--dir", paramLabel = "DIR", description = "Where to write; default: the current directory.")
    private Path directory = Path.of("");

    @Option(
            names = "--runs",
            paramLabel = "N",
            description = "Restarts of each system, after one as a warm-up; default: 3.")
    private int runs = 3;

    @Option(names = "--value", paramLabel = "BYTES", description = "The size of values; default: 1024.")
    private int valueBytes = 1024;

    @Option(names = "--rate", paramLabel = "N", description = "Puts per second, for each system; default: 2000.")
    private int rate = 2000;

    @Option(names = "--tls", description = "Mutual TLS for clients and peers. Needs openssl.")
    private boolean tls;

    @Override
    public Integer call() throws Exception {
        SeaworthyServers seaworthy = SeaworthyServers.withLauncher();
        Path root = Files.createTempDirectory(directory.toAbsolutePath(), "restart-bench");
        List<ServerCluster> systems = new ArrayList<>();
        try {
            ClusterSecurity security = tls ? ClusterSecurity.tls(root) : ClusterSecurity.PLAINTEXT;
            systems.add(seaworthy.start(root, NODES, security, LogStoreKind.LEVELDB));
            Optional<Path> etcd = EtcdServers.program();
            if (etcd.isPresent()) {
                systems.add(EtcdServers.start(etcd.get(), root.resolve("etcd"), NODES, security));
            }
            Turns.take(1, systems, this::restart);
            print(systems, Turns.take(runs, systems, this::restart));
            return 0;
        } finally {
            systems.forEach(ServerCluster::close);
            Directories.delete(root);
        }
    }

    private static void print(List<ServerCluster> systems, List<List<Restart>> restarts) {
        for (int i = 0; i < systems.size(); i++) {
            System.out.printf(
                    Locale.ROOT,
                    "%-10s %s s, with its first status after %.1f s and %.1f s of processor time, under %,.0f puts/s;"
                            + " the host kept up to %.0f %% of the time%n",
                    systems.get(i).name(),
                    Spread.of(restarts.get(i), Restart::seconds),
                    Spread.of(restarts.get(i), Restart::statusSeconds).median(),
                    Spread.of(restarts.get(i), Restart::cpuSeconds).median(),
                    Spread.of(restarts.get(i), Restart::putsPerSecond).median(),
                    100 * Spread.of(restarts.get(i), Restart::stolenShare).max());
        }
        if (systems.size() > 1) {
            System.out.println("ratio      " + Spread.ofRatios(restarts.get(0), restarts.get(1), Restart::seconds));
        }
    }

    private Restart restart(ServerCluster servers) throws IOException, InterruptedException {
        servers.compact();
        int follower = (servers.awaitLeader() + 1) % NODES;
        List<ManagedChannel> connections = servers.connectToLeader(CONNECTIONS);
        try {
            LoadGenerator load = new LoadGenerator(
                    new BenchCase(RequestMix.PUT, valueBytes, CLIENTS, LoadGenerator.KEYS), connections);
            load.start(rate);
            TimeUnit.SECONDS.sleep(LOAD_BEFORE_SECONDS);
            servers.processes().get(follower).close();
            long putsBefore = load.answered();
            TimeUnit.SECONDS.sleep(DOWN_SECONDS);
            MachineCpuTime machine = MachineCpuTime.now();
            long begun = System.nanoTime();
            servers.restart(follower);
            double statusSeconds = (System.nanoTime() - begun) / 1e9;
            servers.awaitCaughtUp(follower);
            double seconds = (System.nanoTime() - begun) / 1e9;
            double cpuSeconds =
                    ResourceUsage.of(List.of(servers.pids().get(follower))).cpuSeconds();
            double achieved = (double) (load.answered() - putsBefore) / (DOWN_SECONDS + seconds);
            load.stop();
            return new Restart(
                    seconds,
                    statusSeconds,
                    cpuSeconds,
                    achieved,
                    MachineCpuTime.now().since(machine).stolenShare());
        } finally {
            connections.forEach(ManagedChannel::shutdownNow);
        }
    }
}
