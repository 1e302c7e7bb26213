package dev.seaworthy.bench.embedded;

import dev.seaworthy.bench.machine.Turns;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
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
    @Option(names = "--dir", paramLabel = "DIR", description = "Where to write; default: the current directory.")
    private Path directory = Path.of("");

    @Option(
            names = "--systems",
            split = ",",
            paramLabel = "NAME",
            description = "node (with LevelDB), segments, host, host_segments, jraft, ratis. Ratios are to the first."
                    + " Default: node,segments.")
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
                HostProcesses hosts = new HostProcesses(system.javaArguments(), directory, jvmOptions);
                clusters.add(hosts);
                hosts.awaitLeaders();
            }
            for (int value : values) {
                int warmUp = (value == values.get(0) ? warmUpSeconds : warmUpSeconds / 4) / inFlight.size();
                for (int puts : inFlight) {
                    Turns.take(1, clusters, hosts -> PutRun.measure(hosts, value, puts, warmUp));
                }
                for (int puts : inFlight) {
                    print(
                            value,
                            puts,
                            Turns.take(runs, clusters, hosts -> PutRun.measure(hosts, value, puts, seconds)));
                }
            }
        } finally {
            for (HostProcesses hosts : clusters) {
                hosts.close();
            }
        }
        return 0;
    }

    private void print(int value, int inFlightPuts, List<List<PutRun>> taken) {
        for (int i = 0; i < systems.size(); i++) {
            System.out.printf(
                    Locale.ROOT,
                    "%-8s %,5d B x %,5d: %s%n",
                    systems.get(i),
                    value,
                    inFlightPuts,
                    PutRun.summarize(taken.get(i)));
            if (i > 0) {
                System.out.printf(
                        "    %s / %s: %s%n", systems.get(i), systems.get(0), PutRun.ratios(taken.get(i), taken.get(0)));
            }
        }
    }
}
