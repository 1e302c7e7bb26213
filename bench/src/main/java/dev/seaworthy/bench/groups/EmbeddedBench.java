package dev.seaworthy.bench.groups;

import dev.seaworthy.bench.machine.ResourceUsage;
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

    @Option(names = "--warm-up", paramLabel = "SECONDS", description = "Of each system; default: 20.")
    private int warmUpSeconds = 20;

    @Option(names = "--seconds", paramLabel = "SECONDS", description = "Of each line; default: 5.")
    private int seconds = 5;

    @Option(names = "--jvm", split = " ", paramLabel = "OPTIONS", description = "Of the processes; default: -Xmx2g.")
    private List<String> jvmOptions = List.of("-Xmx2g");

    @Override
    public Integer call() throws Exception {
        systems.forEach(GroupSystem::javaArguments);
        List<Double> baselines = new ArrayList<>();
        for (GroupSystem system : systems) {
            try (HostProcesses hosts = new HostProcesses(system, directory, jvmOptions)) {
                hosts.createGroups(1);
                hosts.ask("load 64");
                TimeUnit.SECONDS.sleep(warmUpSeconds);
                int line = 0;
                for (int value : values) {
                    for (int puts : inFlight) {
                        double baseline = line < baselines.size() ? baselines.get(line) : 0;
                        baselines.add(measure(system, hosts, value, puts, baseline));
                        line++;
                    }
                }
            }
        }
        return 0;
    }

    /** @param baseline the rate of the first system; 0 if this is the first */
    private double measure(GroupSystem system, HostProcesses hosts, int value, int inFlightPuts, double baseline)
            throws IOException, InterruptedException {
        hosts.ask("value " + value);
        hosts.ask("load " + inFlightPuts);
        TimeUnit.SECONDS.sleep(1);
        long failedBefore = hosts.sum("failures");
        ResourceUsage usageBefore = ResourceUsage.of(hosts.pids());
        long before = hosts.committed()[0];
        long begun = System.nanoTime();
        TimeUnit.SECONDS.sleep(seconds);
        long puts = hosts.committed()[0] - before;
        double rate = puts / ((System.nanoTime() - begun) / 1e9);
        ResourceUsage usage = ResourceUsage.of(hosts.pids()).since(usageBefore);
        System.out.printf(
                Locale.ROOT,
                "%-8s %,5d B x %,3d in flight: %,8.0f puts/s (%.2f), %6.1f us of processor time per put, %2.0f %% of it"
                        + " compiling; %,6.0f B written per put and node; %,d failed%n",
                system.name().toLowerCase(Locale.ROOT),
                value,
                inFlightPuts,
                rate,
                baseline == 0 ? 1 : rate / baseline,
                1e6 * usage.cpuSeconds() / puts,
                100 * usage.compilingSeconds() / usage.cpuSeconds(),
                (double) usage.writtenBytes() / puts / HOSTS,
                hosts.sum("failures") - failedBefore);
        return rate;
    }
}
