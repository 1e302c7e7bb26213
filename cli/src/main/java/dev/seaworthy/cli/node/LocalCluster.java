package dev.seaworthy.cli.node;

import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.node.transport.HostPort;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A cluster on this machine, each node a process of its own that ends when this one does, however it does. One thread
 * at a time.
 */
public final class LocalCluster implements AutoCloseable {
    private static final int CLIENT_PORT = 2379;
    private static final int PORTS_APART = 10;
    private static final Duration PROBE = Duration.ofSeconds(1);
    private static final Pattern LEADER_METRIC = Pattern.compile("\\nseaworthy_raft_leader_id (\\S+)");
    private static final long STOP_SECONDS = 10;
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private final Path folder;
    private final TreeMap<Long, HostPort> clients;
    private final Launch launch;
    private final Map<Long, Process> processes = new TreeMap<>();

    /** How the processes of a cluster are started. */
    public interface Launch {
        /** As this process was, with nothing but a configuration file. */
        Launch PLAIN = node -> List.of();

        /** Where the node's classes are. */
        default String classPath() {
            return System.getProperty("java.class.path");
        }

        /** The command-line options of this node, in addition to its configuration file. */
        List<String> options(long node);

        /** The main class and its first arguments. The program must exit at the end of its input. */
        default List<String> program(Path home) {
            return List.of(
                    NodeJvm.MAIN,
                    "node",
                    "--config",
                    home.resolve(NodeConfigFile.NAME).toString(),
                    "--stop-at-end-of-input");
        }
    }

    /** The cluster that was made in this folder, of which nothing runs. */
    public LocalCluster(Path folder, TreeMap<Long, HostPort> clients, Launch launch) {
        this.folder = folder;
        this.clients = clients;
        this.launch = launch;
    }

    /**
     * The cluster in this folder; a new one where it holds none, at any free ports.
     *
     * @param nodes how many nodes a new one gets
     * @throws BadInputException where the folder cannot be used
     */
    public static LocalCluster in(Path folder, int nodes) {
        return in(folder, nodes, (ports, usual) -> ports.free());
    }

    /** As {@link #in}, but a new one gets the ports at which clients look first, as far as they are free. */
    static LocalCluster atUsualPorts(Path folder, int nodes) {
        return in(folder, nodes, LoopbackPorts::freeOr);
    }

    /** Holds a port for a new cluster, which may be the one that is usual. */
    private interface PortChoice {
        HostPort reservePorts(LoopbackPorts ports, int usual) throws IOException;
    }

    private static LocalCluster in(Path folder, int nodes, PortChoice choice) {
        Path first = ClusterInitializer.nodeFolder(folder, 1).resolve(NodeConfigFile.NAME);
        if (!Files.exists(first)) {
            makeNew(folder, nodes, choice);
        }
        AddressMap clients = NodeConfigFile.read(first)
                .addresses("clients")
                .orElseThrow(() -> new BadInputException(first + " does not set 'clients'"));
        return new LocalCluster(folder, clients.byNode(), Launch.PLAIN);
    }

    private static void makeNew(Path folder, int nodes, PortChoice choice) {
        TreeMap<Long, HostPort> peers = new TreeMap<>();
        TreeMap<Long, HostPort> clients = new TreeMap<>();
        try (LoopbackPorts ports = new LoopbackPorts()) {
            for (int i = 0; i < nodes; i++) {
                clients.put(i + 1L, choice.reservePorts(ports, CLIENT_PORT + i * PORTS_APART));
                peers.put(i + 1L, choice.reservePorts(ports, CLIENT_PORT + 1 + i * PORTS_APART));
            }
        } catch (IOException e) {
            throw new BadInputException("no free ports on the loopback interface: " + e.getMessage(), e);
        }
        long clusterId = ClusterInitializer.randomId(new SecureRandom());
        ClusterInitializer.create(folder, clusterId, new AddressMap(peers), new AddressMap(clients));
    }

    /** Where each node listens for clients, by node id. */
    public TreeMap<Long, HostPort> clients() {
        return clients;
    }

    /** Where this node's log goes. */
    public Path logOf(long node) {
        return ClusterInitializer.nodeFolder(folder, node).resolve("node.log");
    }

    public void startAll() {
        clients.keySet().forEach(this::start);
    }

    /** Starts a node that does not run. */
    public void start(long node) {
        List<String> command = new ArrayList<>();
        command.add(ProcessHandle.current().info().command().orElse("java"));
        command.addAll(NodeJvm.OPTIONS);
        command.addAll(List.of("-XX:+UseSerialGC", "-Xmx512m", "-Dfile.encoding=UTF-8", "-Xshare:auto"));
        Optional.ofNullable(System.getProperty("library.leveldbjni.path"))
                .ifPresent(path -> command.add("-Dlibrary.leveldbjni.path=" + path));
        Optional.ofNullable(System.getProperty("seaworthy.node.jvm")).ifPresent(command::add);
        command.addAll(List.of("-cp", launch.classPath()));
        command.addAll(launch.program(ClusterInitializer.nodeFolder(folder, node)));
        command.addAll(launch.options(node));
        try {
            ProcessBuilder.Redirect log =
                    ProcessBuilder.Redirect.appendTo(logOf(node).toFile());
            ProcessBuilder process =
                    new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log);
            // What is meant for one node would overrule every one's file.
            process.environment().keySet().removeIf(variable -> variable.startsWith(NodeConfigKeys.PREFIX));
            processes.put(node, process.start());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The process of a node that was started. */
    public Process process(long node) {
        return processes.get(node);
    }

    /** Ends a node as kill -9 does. */
    public void kill(long node) throws InterruptedException {
        processes.get(node).destroyForcibly().waitFor();
    }

    /** Ends all nodes as kill -9 does, as nearly at once as can be. */
    public void killAll() throws InterruptedException {
        processes.values().forEach(Process::destroyForcibly);
        for (Process process : processes.values()) {
            process.waitFor();
        }
    }

    /** The first node that does not run any more though it was started; 0 where all do. */
    public long firstDeadNode() {
        for (Map.Entry<Long, Process> entry : processes.entrySet()) {
            if (!entry.getValue().isAlive()) {
                return entry.getKey();
            }
        }
        return 0;
    }

    /**
     * Waits until every running node knows the same leader, which is one of them.
     *
     * @return the leader, or 0 where there is none in time
     */
    public long awaitLeader(Duration patience) throws IOException {
        long deadline = System.nanoTime() + patience.toNanos();
        while (System.nanoTime() < deadline) {
            long leader = agreedLeader();
            if (leader != 0) {
                return leader;
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
        return 0;
    }

    private long agreedLeader() throws IOException {
        long agreed = 0;
        for (Map.Entry<Long, HostPort> entry : clients.entrySet()) {
            if (!processes.get(entry.getKey()).isAlive()) {
                continue;
            }
            long leader = leaderAccordingTo(entry.getValue());
            if (leader == 0 || agreed != 0 && leader != agreed) {
                return 0;
            }
            agreed = leader;
        }
        return agreed != 0 && processes.get(agreed).isAlive() ? agreed : 0;
    }

    /** Reads the metrics, because the status needs a user once authentication is enabled. */
    private static long leaderAccordingTo(HostPort endpoint) throws IOException {
        URLConnection page =
                URI.create("http://" + endpoint + "/metrics").toURL().openConnection(Proxy.NO_PROXY);
        page.setConnectTimeout((int) PROBE.toMillis());
        page.setReadTimeout((int) PROBE.toMillis());
        page.setRequestProperty("Connection", "close");
        try (InputStream in = page.getInputStream()) {
            Matcher leader = LEADER_METRIC.matcher(new String(in.readAllBytes(), StandardCharsets.UTF_8));
            return leader.find() ? (long) Double.parseDouble(leader.group(1)) : 0;
        } catch (IOException notYet) {
            return 0;
        }
    }

    /** Stops all in an orderly way; those that do not stop in time are killed. */
    @Override
    public void close() {
        processes.values().forEach(LocalCluster::requestStop);
        for (Process process : processes.values()) {
            try {
                if (!process.waitFor(STOP_SECONDS, TimeUnit.SECONDS)) {
                    process.destroyForcibly();
                }
            } catch (InterruptedException e) {
                process.destroyForcibly();
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Windows has no signal for that, but a node also stops at the end of its input. */
    private static void requestStop(Process node) {
        try {
            if (node.supportsNormalTermination()) {
                node.destroy();
            } else {
                node.getOutputStream().close();
            }
        } catch (IOException e) {
            node.destroy();
        }
    }
}
