package dev.seaworthy.bench.groups;

import dev.seaworthy.bench.machine.ResourceUsage;
import dev.seaworthy.bench.machine.Spread;
import dev.seaworthy.bench.machine.Turns;
import dev.seaworthy.engine.group.HostOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code groups}: what idle groups cost, how fast busy ones are, and how soon they fail over. */
@Command(
        name = "groups",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Many groups on three host processes: the cost of idle groups, durable puts of 16 bytes, and the"
                + " time until all groups serve again after a host is killed.")
public final class GroupsBench implements Callable<Integer> {
    private static final int FAILOVER_ROUNDS = 3;

    @Option(names = "--dir", paramLabel = "DIR", description = "Where to write; default: the current directory.")
    private Path directory = Path.of("");

    @Option(names = "--idle", paramLabel = "N", description = "Idle groups; 0 skips them. Default: 10000.")
    private int idleGroups = 10_000;

    @Option(names = "--busy", split = ",", paramLabel = "N", description = "Busy groups; default: 1,48,1000.")
    private List<Integer> busyGroups = List.of(1, 48, 1_000);

    @Option(
            names = "--systems",
            split = ",",
            paramLabel = "NAME",
            description = "For busy groups: host, node (one group), jraft, ratis. Ratios are to the first."
                    + " Default: host,node.")
    private List<GroupSystem> systems = List.of(GroupSystem.HOST, GroupSystem.NODE);

    @Option(
            names = "--in-flight",
            paramLabel = "N",
            description = "Puts in flight, divided among the groups, at least one each. Default: 1000.")
    private int inFlight = 1_000;

    @Option(names = "--failover", paramLabel = "N", description = "Groups that fail over; 0 skips that. Default: 1000.")
    private int failoverGroups = 1_000;

    @Option(names = "--warm-up", paramLabel = "SECONDS", description = "Before each measurement; default: 40.")
    private int warmUpSeconds = 40;

    @Option(names = "--seconds", paramLabel = "SECONDS", description = "Of each measurement; default: 15.")
    private int seconds = 15;

    @Option(names = "--runs", paramLabel = "N", description = "Runs of each system with busy groups; default: 3.")
    private int runs = 3;

    @Option(names = "--jvm", split = " ", paramLabel = "OPTIONS", description = "Of the hosts; default: -Xmx2g.")
    private List<String> jvmOptions = List.of("-Xmx2g");

    @Override
    public Integer call() throws Exception {
        systems.forEach(GroupSystem::javaArguments);
        if (idleGroups > 0) {
            measureIdle();
        }
        for (int groups : busyGroups) {
            if (groups > 0) {
                measureBusy(groups);
            }
        }
        for (int round = 0; failoverGroups > 0 && round < FAILOVER_ROUNDS; round++) {
            measureFailover();
        }
        return 0;
    }

    private void measureIdle() throws Exception {
        try (HostProcesses hosts = new HostProcesses(GroupSystem.HOST, directory, jvmOptions)) {
            long[] emptyHeap = hosts.numbers("heap");
            double createSeconds = hosts.createGroups(idleGroups);
            awaitBalance(hosts, idleGroups);
            TimeUnit.SECONDS.sleep(warmUpSeconds);
            List<Long> pids = hosts.pids();
            double[] before = cpuSeconds(pids);
            TimeUnit.SECONDS.sleep(seconds);
            double[] after = cpuSeconds(pids);
            long[] heap = hosts.numbers("heap");
            long[] leaders = hosts.numbers("leaders");
            print("%,d idle groups had their leaders %.1f s after the first request", idleGroups, createSeconds);
            for (int i = 0; i < pids.size(); i++) {
                print(
                        "  host %d: %,d leaders, %.2f %% of a core, %d threads, %d file descriptors, %,d bytes of heap"
                                + " per group",
                        i + 1,
                        leaders[i],
                        100 * (after[i] - before[i]) / seconds,
                        count(pids.get(i), "task"),
                        count(pids.get(i), "fd"),
                        (heap[i] - emptyHeap[i]) / idleGroups);
            }
        }
    }

    private void measureBusy(int groups) throws Exception {
        List<GroupSystem> able =
                systems.stream().filter(system -> groups <= system.groupsMax).toList();
        int perGroup = Math.max(1, Math.round((float) inFlight / groups));
        List<HostProcesses> clusters = new ArrayList<>();
        try {
            for (GroupSystem system : able) {
                HostProcesses hosts = new HostProcesses(system, directory, jvmOptions);
                clusters.add(hosts);
                hosts.createGroups(groups);
                PutRun.measure(hosts, PutState.VALUE_BYTES, perGroup, warmUpSeconds);
            }
            List<List<PutRun>> taken =
                    Turns.take(runs, clusters, hosts -> PutRun.measure(hosts, PutState.VALUE_BYTES, perGroup, seconds));
            for (int i = 0; i < able.size(); i++) {
                print(
                        "%,5d groups x %,d in flight, %-5s %s; slowest group %.2f of the mean",
                        groups,
                        perGroup,
                        able.get(i).name().toLowerCase(Locale.ROOT),
                        PutRun.summarize(taken.get(i), taken.get(0)),
                        Spread.of(taken.get(i), PutRun::slowestShare).median());
            }
        } finally {
            for (HostProcesses hosts : clusters) {
                hosts.close();
            }
        }
    }

    private void measureFailover() throws Exception {
        try (HostProcesses hosts = new HostProcesses(GroupSystem.HOST, directory, jvmOptions)) {
            hosts.createGroups(failoverGroups);
            awaitBalance(hosts, failoverGroups);
            // The groups go quiet, which is the harder case.
            TimeUnit.NANOSECONDS.sleep(2 * HostOptions.DEFAULT.limits().electionTimeoutMaxNanos());
            long led = hosts.numbers("leaders")[0];
            long begun = System.nanoTime();
            hosts.killFirst();
            hosts.ask("once");
            HostProcesses.await(
                    "a put in every group",
                    () -> Arrays.stream(hosts.committed()).allMatch(count -> count > 0));
            print(
                    "%,d groups had each committed a put %.2f s after the leader of %,d was killed",
                    failoverGroups, (System.nanoTime() - begun) / 1e9, led);
        }
    }

    private static void awaitBalance(HostProcesses hosts, int groups) throws Exception {
        HostProcesses.await("evenly spread leaders", () -> {
            var leaders = Arrays.stream(hosts.numbers("leaders")).summaryStatistics();
            return leaders.getSum() == groups && leaders.getMax() - leaders.getMin() <= 1;
        });
    }

    private static double[] cpuSeconds(List<Long> pids) throws IOException {
        double[] used = new double[pids.size()];
        for (int i = 0; i < used.length; i++) {
            used[i] = ResourceUsage.of(List.of(pids.get(i))).cpuSeconds();
        }
        return used;
    }

    private static long count(long pid, String folder) throws IOException {
        try (Stream<Path> entries = Files.list(Path.of("/proc", Long.toString(pid), folder))) {
            return entries.count();
        }
    }

    @SuppressWarnings("AnnotateFormatMethod") // The annotation is not on the class path.
    private static void print(String format, Object... values) {
        System.out.printf(Locale.ROOT, format + "%n", values);
    }
}
