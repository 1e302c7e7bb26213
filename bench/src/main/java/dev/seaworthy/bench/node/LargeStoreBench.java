package dev.seaworthy.bench.node;

import com.google.protobuf.ByteString;
import dev.seaworthy.bench.machine.MachineCpuTime;
import dev.seaworthy.bench.machine.ResourceUsage;
import dev.seaworthy.bench.machine.Spread;
import dev.seaworthy.bench.machine.Turns;
import dev.seaworthy.cli.node.LoopbackPorts;
import dev.seaworthy.etcd.ClusterGrpc;
import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.etcd.MemberAddRequest;
import dev.seaworthy.etcd.MemberRemoveRequest;
import dev.seaworthy.etcd.RangeRequest;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.storage.files.Directories;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code large}: what updates and a new member cost in a well-filled store, compared with etcd. */
@Command(
        name = "large",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "One member with a large store, beside etcd in turns: the bytes written while as much is updated"
                + " as it holds, with ten compactions; and the processor time of a learner that joins it.")
public final class LargeStoreBench implements Callable<Integer> {
    private static final int VALUE_BYTES = 6_000;
    private static final int CLIENTS = 64;
    private static final int COMPACTIONS = 10;
    private static final long POLL_MILLIS = 100;
    private static final long JOIN_SECONDS = 300;

    /** A member that was started with etcd's flags by {@code program}. */
    private record Store(List<String> program, Path folder, String peerUrl, ServerCluster cluster) {}

    private record Run(double writtenPerByte, double learnerSeconds, double leaderSeconds, double stolenShare) {}

    @Option(names = "--dir", paramLabel = "DIR", description = "Where to write; default: the current directory.")
    private Path directory = Path.of("");

    @Option(names = "--runs", paramLabel = "N", description = "Runs of each system; default: 3.")
    private int runs = 3;

    @Option(names = "--state", paramLabel = "MB", description = "The size of all values; default: 1000.")
    private int stateMegabytes = 1000;

    @Override
    public Integer call() throws Exception {
        String launcher = SeaworthyServers.withLauncher().program().get(0);
        Path root = Files.createTempDirectory(directory.toAbsolutePath(), "large-bench");
        List<Store> stores = new ArrayList<>();
        try {
            String heap = "SEAWORTHY_JAVA_OPTS=-Xmx" + (150 + 2 * stateMegabytes) + "m";
            fill(List.of("env", heap, launcher, "node"), root.resolve("seaworthy"), stores);
            for (Path etcd : EtcdServers.program().stream().toList()) {
                fill(EtcdServers.command(etcd), root.resolve("etcd"), stores);
            }
            List<List<Run>> results = Turns.take(runs, stores, this::run);
            print("bytes written per byte", stores, results, Run::writtenPerByte);
            print("processor seconds of the learner", stores, results, Run::learnerSeconds);
            print("processor seconds of its leader", stores, results, Run::leaderSeconds);
            System.out.printf(
                    Locale.ROOT,
                    "the host kept up to %.0f %% of the time%n",
                    100
                            * Spread.of(results.stream().flatMap(List::stream).toList(), Run::stolenShare)
                                    .max());
            return 0;
        } finally {
            stores.forEach(store -> store.cluster().close());
            Directories.delete(root);
        }
    }

    private static void print(String title, List<Store> stores, List<List<Run>> results, ToDoubleFunction<Run> figure) {
        System.out.println(title);
        for (int i = 0; i < stores.size(); i++) {
            System.out.printf("  %-10s %s%n", stores.get(i).cluster().name(), Spread.of(results.get(i), figure));
        }
        if (stores.size() > 1) {
            System.out.println("  ratio      " + Spread.ofRatios(results.get(0), results.get(1), figure));
        }
    }

    private int keys() {
        return (int) (stateMegabytes * 1_000_000L / VALUE_BYTES);
    }

    private void fill(List<String> program, Path folder, List<Store> stores) throws IOException {
        List<HostPort> ports = LoopbackPorts.free(2);
        String peerUrl = ClusterSecurity.PLAINTEXT.url(ports.get(1));
        ServerProcess first = start(program, folder, "first", ports, "first=" + peerUrl, "new");
        ServerCluster cluster =
                ServerCluster.of(folder.getFileName().toString(), List.of(first), ClusterSecurity.PLAINTEXT);
        stores.add(new Store(program, folder, peerUrl, cluster));
        cluster.awaitLeader();
        LoadGenerator.fill(cluster.channels(), keys(), VALUE_BYTES);
    }

    /** @param ports for clients and for peers */
    private static ServerProcess start(
            List<String> program, Path folder, String name, List<HostPort> ports, String cluster, String state)
            throws IOException {
        Path home = Files.createDirectories(folder.resolve(name));
        List<String> command = new ArrayList<>(program);
        command.addAll(EtcdServers.memberFlags(name, home, ports.get(0), ports.get(1), ClusterSecurity.PLAINTEXT));
        command.addAll(List.of("--initial-cluster=" + cluster, "--initial-cluster-state=" + state));
        return ServerProcess.start(command, ports.get(0), home.resolve("log"));
    }

    private Run run(Store store) throws IOException, InterruptedException {
        ServerCluster cluster = store.cluster();
        MachineCpuTime machine = MachineCpuTime.now();
        ResourceUsage before = ResourceUsage.of(cluster.pids());
        long updates = 0;
        for (int i = 0; i < COMPACTIONS; i++) {
            LoadGenerator load =
                    new LoadGenerator(new BenchCase(RequestMix.PUT, VALUE_BYTES, CLIENTS, keys()), cluster.channels());
            load.start();
            while (load.answered() < keys() / COMPACTIONS) {
                cluster.awaitLeader();
                TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
            }
            load.stop();
            updates += load.answered();
            cluster.compact();
        }
        ResourceUsage updated = ResourceUsage.of(cluster.pids());
        double learnerSeconds = join(store);
        return new Run(
                (double) updated.since(before).writtenBytes() / updates / VALUE_BYTES,
                learnerSeconds,
                ResourceUsage.of(cluster.pids()).since(updated).cpuSeconds(),
                MachineCpuTime.now().since(machine).stolenShare());
    }

    /** Returns the processor time of a new learner until it has the leader's revision, and removes it again. */
    private static double join(Store store) throws IOException, InterruptedException {
        Channel leader = store.cluster().channels().get(0);
        List<HostPort> ports = LoopbackPorts.free(2);
        String peerUrl = ClusterSecurity.PLAINTEXT.url(ports.get(1));
        long id = ClusterGrpc.newBlockingStub(leader)
                .memberAdd(MemberAddRequest.newBuilder()
                        .addPeerURLs(peerUrl)
                        .setIsLearner(true)
                        .build())
                .getMember()
                .getID();
        long revision = revisionAt(leader);
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(JOIN_SECONDS);
        ManagedChannel channel = ClusterSecurity.PLAINTEXT.connect(ports.get(0));
        String members = "first=" + store.peerUrl() + ",second=" + peerUrl;
        double seconds;
        try (ServerProcess learner = start(store.program(), store.folder(), "second", ports, members, "existing")) {
            while (revisionAt(channel) < revision) {
                if (!learner.process().isAlive() || System.nanoTime() > deadline) {
                    throw new IOException("the learner does not catch up: " + Files.readString(learner.log()));
                }
                channel.resetConnectBackoff();
                TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
            }
            seconds = ResourceUsage.of(List.of(learner.pid())).cpuSeconds();
        } finally {
            channel.shutdownNow();
        }
        ClusterGrpc.newBlockingStub(leader)
                .memberRemove(MemberRemoveRequest.newBuilder().setID(id).build());
        Directories.delete(store.folder().resolve("second"));
        return seconds;
    }

    /** 0 if the member does not answer. */
    private static long revisionAt(Channel member) {
        RangeRequest local = RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("k"))
                .setSerializable(true)
                .build();
        try {
            return KVGrpc.newBlockingStub(member)
                    .withDeadlineAfter(2, TimeUnit.SECONDS)
                    .range(local)
                    .getHeader()
                    .getRevision();
        } catch (StatusRuntimeException notYet) {
            return 0;
        }
    }
}
