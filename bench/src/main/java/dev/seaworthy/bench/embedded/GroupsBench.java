package dev.seaworthy.bench.embedded;

import dev.seaworthy.bench.machine.Footprint;
import dev.seaworthy.bench.machine.Turns;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * {@code groups}: how fast many busy groups are, and what idle ones cost.
 *
 * <p>Unlike in {@link EmbeddedBench}, only one system exists at a time. The heartbeats of a system that waited for its
 * turn would take much of the machine from the system that is measured. Each turn therefore starts new processes.
 */
@Command(
        name = "groups",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Many groups on three processes: durable puts per second, processor time and bytes written, or"
                + " the memory and processor time of idle groups. A system that cannot run so many groups is reported"
                + " and left out, and the exit code is then 1.")
public final class GroupsBench implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Option(names = "--dir", paramLabel = "DIR", description = "Where to write; default: the current directory.")
    private Path directory = Path.of("");

    @Option(
            names = "--systems",
            split = ",",
            paramLabel = "NAME",
            description = "jraft, ratis, host, host_segments. Each is compared with those before it."
                    + " Default: the first three.")
    private List<GroupSystem> systems = List.of(GroupSystem.JRAFT, GroupSystem.RATIS, GroupSystem.HOST);

    @Option(names = "--groups", paramLabel = "N", description = "Default: 1000.")
    private int groups = 1_000;

    @Option(names = "--idle", description = "Measure the groups without a load, after a garbage collection.")
    private boolean idle;

    @Option(names = "--value", paramLabel = "BYTES", description = "At least 16, which is the default.")
    private int valueBytes = PutState.VALUE_BYTES;

    @Option(names = "--in-flight", paramLabel = "N", description = "Puts in flight in each group; default: 1.")
    private int inFlight = 1;

    @Option(
            names = "--election-timeout",
            paramLabel = "MILLIS",
            description = "The minimum, in all systems; the maximum is twice that. 0 gives hosts their default, and the"
                    + " others 3000. Hosts create a few hundred groups per timeout, so use 0 for thousands of groups."
                    + " Default: 10000.")
    private int electionTimeoutMillis = 10_000;

    @Option(
            names = "--start-timeout",
            paramLabel = "SECONDS",
            description = "Until every group must have a leader; default: 120.")
    private int startTimeoutSeconds = 120;

    @Option(names = "--turns", paramLabel = "N", description = "Starts of each system; default: 3.")
    private int turns = 3;

    @Option(names = "--warm-up", paramLabel = "SECONDS", description = "After each start; default: 60.")
    private int warmUpSeconds = 60;

    @Option(names = "--runs", paramLabel = "N", description = "After each warm-up; default: 1.")
    private int runs = 1;

    @Option(names = "--seconds", paramLabel = "SECONDS", description = "Of each run; default: 10.")
    private int seconds = 10;

    @Option(names = "--jvm", split = " ", paramLabel = "OPTIONS", description = "Of the processes; default: -Xmx2g.")
    private List<String> jvmOptions = List.of("-Xmx2g");

    @Override
    public Integer call() throws InterruptedException {
        if (groups < 1 || inFlight < 1 || turns < 1 || runs < 1 || seconds < 1) {
            throw new ParameterException(
                    spec.commandLine(), "--groups, --in-flight, --turns, --runs and --seconds must be at least 1");
        }
        for (GroupSystem system : systems) {
            if (groups > 1 && !system.runsManyGroups()) {
                throw new ParameterException(spec.commandLine(), system + " runs only one group");
            }
        }
        systems.forEach(GroupSystem::javaArguments);
        boolean complete = idle
                ? print(takeTurns(hosts -> IdleRun.observe(hosts, seconds)), IdleRun::summarize, IdleRun::ratios)
                : print(takeTurns(hosts -> PutRun.observe(hosts, seconds)), PutRun::summarize, PutRun::ratios);
        return complete ? 0 : 1;
    }

    /** Returns the runs of the systems that have completed all turns. */
    private <R> Map<GroupSystem, List<R>> takeTurns(Turns.Measurement<HostProcesses, R> measurement)
            throws InterruptedException {
        Map<GroupSystem, List<R>> taken = new LinkedHashMap<>();
        systems.forEach(system -> taken.put(system, new ArrayList<>()));
        for (int turn = 0; turn < turns; turn++) {
            for (GroupSystem system : List.copyOf(taken.keySet())) {
                try {
                    taken.get(system).addAll(takeTurn(system, measurement));
                } catch (IOException failure) {
                    System.out.printf(
                            Locale.ROOT, "%s cannot run %,d groups here: %s%n", system, groups, failure.getMessage());
                    taken.remove(system);
                }
            }
        }
        return taken;
    }

    private <R> List<R> takeTurn(GroupSystem system, Turns.Measurement<HostProcesses, R> measurement)
            throws IOException, InterruptedException {
        long begun = System.nanoTime();
        try (HostProcesses hosts = new HostProcesses(
                system.javaArguments(),
                directory,
                jvmOptions,
                new GroupSettings(groups, electionTimeoutMillis),
                Duration.ofSeconds(startTimeoutSeconds))) {
            hosts.awaitLeaders();
            double startSeconds = (System.nanoTime() - begun) / 1e9;
            String detail = "";
            if (idle) {
                detail = String.format(Locale.ROOT, "%,d MiB of live heap", hosts.ask("collect") >> 20);
            } else {
                hosts.ask("value " + valueBytes);
                hosts.ask("load " + inFlight);
            }
            TimeUnit.SECONDS.sleep(warmUpSeconds);
            hosts.ask("served");
            List<R> taken = Turns.take(runs, List.of(hosts), measurement).get(0);
            if (!idle) {
                detail = String.format(Locale.ROOT, "%,d leaders committed puts", hosts.ask("served"));
            }
            printTurn(system, hosts, startSeconds, detail);
            return taken;
        }
    }

    /** Shows whether the turn is valid: groups that have lost their leaders cost less, and commit nothing. */
    private static void printTurn(GroupSystem system, HostProcesses hosts, double startSeconds, String detail)
            throws IOException {
        LongSummaryStatistics leaders = hosts.answers("leaders");
        Footprint footprint = Footprint.of(hosts.pids());
        System.out.printf(
                Locale.ROOT,
                "    %s started in %.0f s, and ended with %,d leaders, %,d to %,d per process; %s; %,d threads,"
                        + " %,d descriptors, %,d MiB resident%n",
                system,
                startSeconds,
                leaders.getSum(),
                leaders.getMin(),
                leaders.getMax(),
                detail,
                footprint.threads(),
                footprint.descriptors(),
                footprint.residentBytes() >> 20);
    }

    /** Returns whether every system has a result. */
    private <R> boolean print(
            Map<GroupSystem, List<R>> taken,
            Function<List<R>, String> summary,
            BiFunction<List<R>, List<R>, String> ratios) {
        List<GroupSystem> earlier = new ArrayList<>();
        taken.forEach((system, own) -> {
            System.out.printf(Locale.ROOT, "%-8s %,d groups: %s%n", system, groups, summary.apply(own));
            for (GroupSystem other : earlier) {
                System.out.printf("    %s / %s: %s%n", system, other, ratios.apply(own, taken.get(other)));
            }
            earlier.add(system);
        });
        return taken.keySet().containsAll(systems);
    }
}
