package dev.seaworthy.cli.torture;

import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.Folders;
import dev.seaworthy.cli.node.AddressMap;
import dev.seaworthy.cli.node.ClusterInitializer;
import dev.seaworthy.cli.node.LocalCluster;
import dev.seaworthy.cli.node.LoopbackPorts;
import dev.seaworthy.client.ConnectOptions;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.node.RaftHost;
import dev.seaworthy.node.RaftNode;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.storage.StoreIdentity;
import dev.seaworthy.torture.DiskFullInjector;
import dev.seaworthy.torture.FaultTargets;
import dev.seaworthy.torture.ProxyNetwork;
import dev.seaworthy.torture.workload.SpareNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A new cluster on this machine whose nodes call each other through a {@link dev.seaworthy.torture.ProxyNetwork} of
 * this process, and whose processes are killed and stopped. However this process ends, unless it is killed itself,
 * nothing of it stays but files. Any thread.
 */
final class TortureCluster implements FaultTargets, SpareNode, AutoCloseable {
    /** Few, so that restarts go through snapshots, and replicas that were away are sent them. */
    private static final int SNAPSHOT_ENTRIES = 2_000;

    private final Path folder;
    private final ProxyNetwork network;
    private final LocalCluster cluster;
    private final DiskFullInjector disks = new DiskFullInjector();
    private final TreeSet<Long> down = new TreeSet<>();
    private final long clusterId = ClusterInitializer.randomId(new SecureRandom());
    private final Addresses addresses;
    private boolean closed;
    /** The member that the spare node runs; 0 before its first start. */
    private long spare;

    private boolean spareRetired;

    private record Addresses(
            TreeMap<Long, HostPort> peers, TreeMap<Long, HostPort> clients, HostPort sparePeer, HostPort spareClient) {}

    /**
     * How nodes are started.
     *
     * @param classPath where their classes are
     * @param electionTimeout the shortest silence after which a follower suspects its leader
     * @param hosts whether they are hosts of groups instead of members
     * @param bank whether those run the {@link TortureBank}
     */
    record NodeStart(String classPath, Duration electionTimeout, boolean hosts, boolean bank) {}

    /**
     * Makes its data; starts nothing.
     *
     * @param folder where; each node gets a folder in it
     * @param tiny whether each node's data gets a file system of its own
     * @param start how nodes are started
     * @throws BadInputException where the folder cannot be used, or there are no ports
     */
    static TortureCluster create(Path folder, int nodes, boolean tiny, NodeStart start) {
        TreeMap<Long, HostPort> peers = new TreeMap<>();
        TreeMap<Long, HostPort> clients = new TreeMap<>();
        try {
            List<HostPort> free = LoopbackPorts.free(2 * nodes + 2);
            for (int i = 0; i < nodes; i++) {
                peers.put(i + 1L, free.get(2 * i));
                clients.put(i + 1L, free.get(2 * i + 1));
            }
            ProxyNetwork network = new ProxyNetwork(peers, clients);
            Addresses addresses = new Addresses(peers, clients, free.get(2 * nodes), free.get(2 * nodes + 1));
            TortureCluster made = new TortureCluster(folder, addresses, network, start);
            made.format(peers, tiny, start.hosts());
            return made;
        } catch (IOException e) {
            throw new BadInputException("no free ports on the loopback interface: " + e.getMessage(), e);
        }
    }

    private TortureCluster(Path folder, Addresses addresses, ProxyNetwork network, NodeStart start) {
        this.addresses = addresses;
        this.folder = folder;
        this.network = network;
        cluster = new LocalCluster(folder, addresses.clients(), new LocalCluster.Launch() {
            @Override
            public String classPath() {
                return start.classPath();
            }

            @Override
            public List<String> program(Path home) {
                return start.hosts()
                        ? List.of(
                                TortureHost.class.getName(),
                                home.resolve("data").toString())
                        : LocalCluster.Launch.super.program(home);
            }

            @Override
            public List<String> options(long node) {
                if (start.hosts()) {
                    return List.of(
                            Long.toString(node),
                            with(
                                            network.peerRoutes(node),
                                            node,
                                            addresses.peers().get(node))
                                    .toString(),
                            with(
                                            network.clientRoutes(node),
                                            node,
                                            addresses.clients().get(node))
                                    .toString(),
                            start.electionTimeout().toString(),
                            start.bank() ? folder.resolve(BankWorkload.RECEIPTS).toString() : "");
                }
                return List.of(
                        "--peer-routes",
                        new AddressMap(network.peerRoutes(machineOf(node))).toString(),
                        "--snapshot-entries",
                        Integer.toString(SNAPSHOT_ENTRIES),
                        "--election-timeout-millis",
                        Long.toString(start.electionTimeout().toMillis()));
            }
        });
    }

    private void format(TreeMap<Long, HostPort> peers, boolean tiny, boolean hosts) {
        boolean made = false;
        TreeMap<Long, Path> drafts = new TreeMap<>();
        try {
            ClusterInitializer.create(
                    folder,
                    clusterId,
                    new AddressMap(peers),
                    new AddressMap(cluster.clients()),
                    (directory, id, self, initial) -> {
                        if (tiny) {
                            mount(directory);
                            drafts.put(self.nodeId(), directory);
                        }
                        if (hosts) {
                            RaftHost.format(directory, id, self, initial, logStoreOf(self));
                        } else {
                            formatMember(directory, id, self, initial);
                        }
                    });
            drafts.forEach((node, draft) -> disks.onRenamed(
                    draft, ClusterInitializer.nodeFolder(folder, node).resolve("data")));
            made = true;
        } finally {
            if (!made) {
                close();
            }
        }
    }

    /** Both kinds of log store meet every fault, in one cluster. */
    private static void formatMember(Path directory, long clusterId, Member self, Configuration initial) {
        RaftNode.format(directory, clusterId, self, initial, logStoreOf(self));
    }

    private static LogStoreKind logStoreOf(Member self) {
        return self.nodeId() % 2 == 0 ? LogStoreKind.SEGMENTS : LogStoreKind.LEVELDB;
    }

    private static AddressMap with(TreeMap<Long, HostPort> others, long node, HostPort address) {
        TreeMap<Long, HostPort> all = new TreeMap<>(others);
        all.put(node, address);
        return new AddressMap(all);
    }

    /** The node itself; for the spare one, the founder whose outgoing links it uses, and with which it is killed. */
    private long machineOf(long node) {
        return (node - 1) % addresses.peers().size() + 1;
    }

    @Override
    public HostPort sparePeerAddress() {
        return addresses.sparePeer();
    }

    @Override
    public synchronized void startSpare(long node, long disk) {
        if (closed) {
            return;
        }
        discardSpare();
        ClusterInitializer.join(
                folder,
                new StoreIdentity(clusterId, new Member(node, disk)),
                with(addresses.peers(), node, addresses.sparePeer()),
                with(addresses.clients(), node, addresses.spareClient()),
                TortureCluster::formatMember);
        start(node);
        spare = node;
        spareRetired = false;
    }

    @Override
    public synchronized void retireSpare() {
        spareRetired = true;
    }

    private void discardSpare() {
        if (spare != 0) {
            cluster.process(spare).destroyForcibly().onExit().join();
            Folders.remove(data(spare));
        }
    }

    private void mount(Path directory) {
        try {
            Files.createDirectories(directory);
            disks.mount(directory);
        } catch (IOException e) {
            throw new BadInputException("cannot make a file system: " + e.getMessage(), e);
        }
    }

    ConnectOptions connectOptions() {
        return ConnectOptions.of(
                clients().values().stream().map(HostPort::toString).toArray(String[]::new));
    }

    ProxyNetwork network() {
        return network;
    }

    Path logOf(long node) {
        return cluster.logOf(node);
    }

    synchronized void startAll() {
        clients().keySet().forEach(this::start);
    }

    /** See {@link LocalCluster#awaitLeader}. */
    long awaitLeader(Duration patience) throws IOException {
        return cluster.awaitLeader(patience);
    }

    @Override
    public TreeMap<Long, HostPort> clients() {
        return cluster.clients();
    }

    @Override
    public synchronized void start(long node) {
        if (!closed) {
            down.remove(node);
            cluster.start(node);
            if (machineOf(spare) == node && !spareRetired && down.remove(spare)) {
                cluster.start(spare);
            }
        }
    }

    @Override
    public synchronized void kill(long node) throws InterruptedException {
        down.add(node);
        cluster.kill(node);
        if (spare != 0 && machineOf(spare) == node) {
            down.add(spare);
            cluster.kill(spare);
        }
    }

    /** A process of its own lets it go on: also where this one has ended meanwhile, however it did. */
    @Override
    public synchronized void pause(long node, long millis) throws IOException {
        String pid = Long.toString(cluster.process(node).pid());
        String seconds = String.format(Locale.ROOT, "%d.%03d", millis / 1_000, millis % 1_000);
        var _ = new ProcessBuilder(
                        "sh",
                        "-c",
                        "trap '' INT TERM HUP; kill -STOP $1 && sleep $2; kill -CONT $1",
                        "seaworthy-pause",
                        pid,
                        seconds)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    @Override
    public void fillDisk(long node) throws IOException {
        disks.shrinkToFull(data(node));
    }

    @Override
    public void freeDisk(long node) throws IOException {
        disks.restoreSpace(data(node));
    }

    private Path data(long node) {
        return ClusterInitializer.nodeFolder(folder, node).resolve("data");
    }

    @Override
    public synchronized boolean isRunning(long node) {
        return !down.contains(node) && cluster.process(node).isAlive();
    }

    /** Reports a node that has exited without being killed. */
    synchronized Optional<String> unexpectedExit() {
        if (closed) {
            return Optional.empty();
        }
        List<Long> nodes = new ArrayList<>(clients().keySet());
        if (spare != 0) {
            nodes.add(spare);
        }
        for (long node : nodes) {
            Process process = cluster.process(node);
            if (!down.contains(node)
                    && !process.isAlive()
                    && !(node == spare && spareRetired && process.exitValue() == 0)) {
                return Optional.of("node " + node + " has ended by itself, with exit code " + process.exitValue()
                        + "; see " + cluster.logOf(node));
            }
        }
        return Optional.empty();
    }

    /** Ends whatever there is, at once: processes that are stopped, too. */
    @Override
    public synchronized void close() {
        closed = true;
        try {
            cluster.killAll();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        discardSpare();
        network.close();
        disks.close();
    }
}
