package dev.seaworthy.bench.groups;

import dev.seaworthy.bench.machine.MachineCpuTime;
import dev.seaworthy.bench.machine.ResourceUsage;
import dev.seaworthy.bench.machine.Spread;
import dev.seaworthy.bench.machine.Turns;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code embedded}: the durable puts of one group, proposed in its leader's process. */
@Command(
        name = "embedded",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "One group on three processes, without a client protocol: durable puts per second, processor time"
                + " and bytes written.")
public final class EmbeddedBench implements Callable<Integer> {
    private static final int HOSTS = 3;

    /** Processes that use less of a processor than this have finished their compactions. */
    private static final double IDLE_CORES_MAX = 0.2;

    private static final int IDLE_CHECK_MILLIS = 200;

    private record Run(long puts, double seconds, long failures, ResourceUsage usage, double stolenShare) {
        double perSecond() {
            return puts / seconds;
        }
    }

    @Option(names = "--dir", paramLabel = "DIR", description = "Where to write; default: the current directory.")
    private Path directory = Path.of("");

    @Option(
            names = "--systems",
            split = ",",
            paramLabel = "NAME",
            description = "node (with LevelDB), segments, host, jraft, ratis. Ratios are to the first. Default:"
                    + " node,segments.")
    private List<GroupSystem> systems = List.of(GroupSystem.NODE, GroupSystem.SEGMENTS);

    @Option(names = "--value", split = ",", paramLabel = "BYTES", description = "At least 16; default: 16,1024.")
    private List<Integer> values = List.of(16, 1024);

    @Option(names = "--in-flight", split = ",", paramLabel = "N", description = "Puts in flight; default: 1,64,256.")
    private List<Integer> inFlight = List.of(1, 64, 256);

    @Option(
            names = "--warm-up",
            paramLabel = "SECONDS",
            description = "Of each system; a quarter of it again for each further size of values. Default: 60.")
    private int warmUpSeconds = 60;

    @Option(names = "--seconds", paramLabel = "SECONDS", description = "Of each run; default: 10.")
    private int seconds = 10;

    @Option(names = "--runs", paramLabel = "N", description = "Runs of each system per line, in turns; default: 3.")
    private int runs = 3;

    @Option(names = "--jvm", split = " ", paramLabel = "OPTIONS", description = "Of the processes; default: -Xmx2g.")
    private List<String> jvmOptions = List.of("-Xmx2g");

    @Override
    public Integer call() throws Exception {
        systems.forEach(GroupSystem::javaArguments);
        List<HostProcesses> clusters = new ArrayList<>();
        try {
            for (GroupSystem system : systems) {
                HostProcesses hosts = new HostProcesses(system, directory, jvmOptions);
                clusters.add(hosts);
                hosts.createGroups(1);
            }
            for (int value : values) {
                int warmUp = (value == values.get(0) ? warmUpSeconds : warmUpSeconds / 4) / inFlight.size();
                for (int puts : inFlight) {
                    Turns.take(1, clusters, hosts -> run(hosts, value, puts, warmUp));
                }
                for (int puts : inFlight) {
                    print(value, puts, Turns.take(runs, clusters, hosts -> run(hosts, value, puts, seconds)));
                }
            }
        } finally {
            for (HostProcesses hosts : clusters) {
                hosts.close();
            }
        }
        return 0;
    }

    private static Run run(HostProcesses hosts, int value, int inFlightPuts, int forSeconds)
            throws IOException, InterruptedException {
        hosts.ask("value " + value);
        hosts.ask("load " + inFlightPuts);
        TimeUnit.MILLISECONDS.sleep(500);
        long failedBefore = hosts.sum("failures");
        MachineCpuTime machineBefore = MachineCpuTime.now();
        ResourceUsage usageBefore = ResourceUsage.of(hosts.pids());
        long before = hosts.committed()[0];
        long begun = System.nanoTime();
        TimeUnit.SECONDS.sleep(forSeconds);
        Run run = new Run(
                hosts.committed()[0] - before,
                (System.nanoTime() - begun) / 1e9,
                hosts.sum("failures") - failedBefore,
                ResourceUsage.of(hosts.pids()).since(usageBefore),
                MachineCpuTime.now().since(machineBefore).stolenShare());
        hosts.ask("load 0");
        awaitIdle(hosts);
        return run;
    }

    /** The background work of one system must not fall into the turn of the next. */
    private static void awaitIdle(HostProcesses hosts) throws IOException, InterruptedException {
        ResourceUsage before;
        do {
            before = ResourceUsage.of(hosts.pids());
            TimeUnit.MILLISECONDS.sleep(IDLE_CHECK_MILLIS);
        } while (ResourceUsage.of(hosts.pids()).since(before).cpuSeconds() > IDLE_CORES_MAX * IDLE_CHECK_MILLIS / 1e3);
    }

    private void print(int value, int inFlightPuts, List<List<Run>> taken) {
        for (int i = 0; i < systems.size(); i++) {
            List<Run> own = taken.get(i);
            System.out.printf(
                    Locale.ROOT,
                    "%-8s %,5d B x %,5d: %,8.0f puts/s, ratio %s; %5.1f us of processor time per put,"
                            + " %2.0f %% compiling;"
                            + " %,6.0f B written per put and node; %,d failed; the host kept up to %.0f %%%n",
                    systems.get(i).name().toLowerCase(Locale.ROOT),
                    value,
                    inFlightPuts,
                    Spread.of(own, Run::perSecond).median(),
                    Spread.ofRatios(own, taken.get(0), Run::perSecond),
                    Spread.of(own, it -> 1e6 * it.usage.cpuSeconds() / it.puts).median(),
                    Spread.of(own, it -> 100 * it.usage.compilingSeconds() / it.usage.cpuSeconds())
                            .median(),
                    Spread.of(own, it -> (double) it.usage.writtenBytes() / it.puts / HOSTS)
                            .median(),
                    own.stream().mapToLong(Run::failures).sum(),
                    100 * Spread.of(own, Run::stolenShare).max());
        }
    }
}
