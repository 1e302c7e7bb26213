package dev.seaworthy.cli.node;

import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.cli.common.Folders;
import dev.seaworthy.cli.common.NumberFormats;
import dev.seaworthy.cli.common.ShutdownHook;
import dev.seaworthy.node.transport.HostPort;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code seaworthy cluster}: a whole cluster on this machine, to try things out. */
@Command(
        name = "cluster",
        description = "Run a cluster on this machine, with one process for each node, until SIGTERM or " + "SIGINT.",
        footer = "0 stopped by a signal, or the demonstration succeeded; 1 its processes have ended, there is "
                + "no leader, or something was lost; 2 bad usage; 130 or 143 a signal ended the demonstration.")
public final class ClusterCommand implements Callable<Integer> {
    private static final int NODES_MAX = 9;
    private static final int DEMO_NODES_MIN = 3;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final long POLL_MILLIS = 500;

    /** Whether the user was referred to the logs, in which case they are kept. */
    private volatile boolean logsNamed;

    /** Whether a signal has stopped the cluster, in which case node exits are expected. */
    private final AtomicBoolean signalled = new AtomicBoolean();

    private boolean stopped;

    @Spec
    private CommandSpec spec;

    @Option(names = "--nodes", paramLabel = "N", description = "Number of nodes of a new cluster, 1 to 9; default: 3.")
    private int nodes = 3;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "The cluster's data directory, kept between runs; default: a temporary folder, "
                    + "removed at the end unless the output refers to a log in it.")
    private Path data;

    @Option(
            names = "--demo",
            description =
                    "Write keys, kill the leader with SIGKILL, write more, check that nothing is lost, " + "and exit.")
    private boolean demo;

    @Override
    public Integer call() throws IOException, InterruptedException {
        int least = demo ? DEMO_NODES_MIN : 1;
        if (nodes < least || nodes > NODES_MAX) {
            throw new ParameterException(
                    spec.commandLine(), "--nodes must be " + least + " to " + NODES_MAX + ", not " + nodes);
        }
        if (demo && data != null && Files.exists(ClusterInitializer.nodeFolder(data, 1))) {
            throw new BadInputException("the demonstration needs a new cluster, but there is already one in " + data);
        }
        Path folder = data != null ? data : Files.createTempDirectory("seaworthy-cluster-");
        LocalCluster cluster = LocalCluster.atUsualPorts(folder, nodes);

        ShutdownHook hook = new ShutdownHook(() -> stopOnSignal(cluster, folder));
        try {
            cluster.startAll();
            return run(cluster);
        } finally {
            stop(cluster, folder);
            hook.remove();
        }
    }

    /** In a hook the JVM ends with the code of the signal; an orderly stop is a success, except of a demonstration. */
    private void stopOnSignal(LocalCluster cluster, Path folder) {
        signalled.set(true);
        stop(cluster, folder);
        if (!demo) {
            Runtime.getRuntime().halt(ExitCode.CLEAN);
        }
    }

    /** Runs once, on the signal or on the normal exit, whichever comes first. */
    private synchronized void stop(LocalCluster cluster, Path folder) {
        if (stopped) {
            return;
        }
        cluster.close();
        if (data == null && !logsNamed) {
            Folders.remove(folder);
        }
        stopped = true;
    }

    private int run(LocalCluster cluster) throws IOException, InterruptedException {
        PrintWriter out = spec.commandLine().getOut();
        PrintWriter err = spec.commandLine().getErr();
        long leader = cluster.awaitLeader(TIMEOUT);
        if (leader == 0) {
            logsNamed = true;
            err.println("seaworthy cluster: no leader after " + TIMEOUT.toSeconds() + " s; see the nodes' logs:");
            cluster.clients().keySet().forEach(node -> err.println("  " + cluster.logOf(node)));
            return ExitCode.FOUND;
        }
        out.println(NumberFormats.count(cluster.clients().size(), "node") + ", node " + leader + " leads.");
        if (demo) {
            return new ClusterDemo(cluster, out).run() ? ExitCode.CLEAN : ExitCode.FOUND;
        }
        String endpoints =
                cluster.clients().values().stream().map(HostPort::toString).collect(Collectors.joining(","));
        out.println("  ./seaworthy put greeting hello --endpoints " + endpoints);
        out.println("  ./seaworthy status --endpoints " + endpoints);
        out.println("  etcdctl --endpoints " + endpoints + " get greeting");
        out.println("  status page: http://" + cluster.clients().firstEntry().getValue() + "/ui");
        for (long node : cluster.clients().keySet()) {
            out.println("  node " + node + " is process "
                    + cluster.process(node).pid() + ", and logs to " + cluster.logOf(node));
        }
        out.flush();
        return awaitEnd(cluster, err);
    }

    /** The others go on when a node ends, because that is what there is to try. */
    private int awaitEnd(LocalCluster cluster, PrintWriter err) throws InterruptedException {
        Set<Long> running = new TreeSet<>(cluster.clients().keySet());
        while (!running.isEmpty()) {
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
            for (long node : List.copyOf(running)) {
                if (!cluster.process(node).isAlive() && !signalled.get()) {
                    running.remove(node);
                    logsNamed = true;
                    err.println("seaworthy cluster: node " + node + " has ended; see " + cluster.logOf(node)
                            + ". To start it again: ./seaworthy node --config "
                            + cluster.logOf(node).resolveSibling(NodeConfigFile.NAME));
                    err.flush();
                }
            }
        }
        return ExitCode.FOUND;
    }
}
