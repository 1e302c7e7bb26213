package dev.seaworthy.cli.torture;

import dev.seaworthy.checker.History;
import dev.seaworthy.checker.edn.EdnHistoryWriter;
import dev.seaworthy.cli.check.CheckPage;
import dev.seaworthy.cli.check.CheckReport;
import dev.seaworthy.cli.check.HistoryCheck;
import dev.seaworthy.cli.common.AnsiStyle;
import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.CommandContext;
import dev.seaworthy.cli.common.DurationConverter;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.cli.common.Folders;
import dev.seaworthy.cli.common.Json;
import dev.seaworthy.cli.common.NumberFormats;
import dev.seaworthy.cli.common.ProgressLine;
import dev.seaworthy.cli.common.ShutdownHook;
import dev.seaworthy.cli.node.ClusterInitializer;
import dev.seaworthy.cli.zoo.ZooOption;
import dev.seaworthy.service.ServerSettings;
import dev.seaworthy.torture.DiskFullInjector;
import dev.seaworthy.torture.FaultKind;
import dev.seaworthy.torture.FaultSchedule;
import dev.seaworthy.torture.NemesisLog;
import dev.seaworthy.torture.workload.WorkloadKind;
import dev.seaworthy.torture.workload.WorkloadRunner;
import dev.seaworthy.zoo.PatchedBuild;
import java.io.BufferedWriter;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code seaworthy torture}: a real cluster under real faults, and a verdict on what its clients saw. */
@Command(
        name = "torture",
        description = {
            "Run a cluster on this machine under faults, and check its clients' history.",
            "Nodes are killed and paused, their network is partitioned and their disks are "
                    + "filled while clients read, write, watch, and use transactions, leases, locks, users and "
                    + "membership changes."
        },
        footer = "0 clean; 1 not linearizable, a workload's check failed, or a node ended by itself, does not serve "
                + "again, or differs from the others; 2 bad usage; 3 the checker's budget ran out.")
public final class TortureCommand implements Callable<Integer> {
    private static final int NODES_MAX = 9;
    private static final int GROUPS_MAX = 100;
    private static final int CLIENTS_MAX = 200;
    private static final Duration TIME_MIN = Duration.ofSeconds(4);
    private static final Duration TIME_MAX = Duration.ofHours(1);
    private static final Duration ELECTION_MIN = Duration.ofMillis(50);
    private static final Duration ELECTION_MAX = Duration.ofSeconds(10);
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration CHECK = Duration.ofMinutes(3);
    private static final long SEED_MAX = 1_000_000;

    private final CommandContext commandContext;

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--time",
            paramLabel = "60s",
            converter = DurationConverter.class,
            description = "How long clients work (ms, s, m, h); default: 60s.")
    private Duration time = Duration.ofSeconds(60);

    @Option(names = "--nodes", paramLabel = "N", description = "Number of nodes, 3 to 9; default: 5.")
    private int nodes = 5;

    @Option(
            names = "--groups",
            paramLabel = "N",
            description = "Run hosts with so many groups, at most 100, instead of members; default: 0, for members.")
    private int groups;

    @Option(
            names = "--faults",
            paramLabel = "FAULT",
            split = ",",
            description = "The faults to inject: kill, pause, partition, disk, or none; default: all.")
    private List<String> faults = List.of();

    @Option(
            names = "--workloads",
            paramLabel = "NAME",
            split = ",",
            description = "What runs beside reads and writes: leases, watches, locks, users, members, voters, "
                    + "compactions, appends; with --groups, moves, bank; or none; default: all but bank.")
    private List<String> workloadNames = List.of();

    @Option(
            names = "--seed",
            paramLabel = "S",
            description = "The seed of the schedule of faults; default: random. The same seed gives the same "
                    + "schedule, but not the same run.")
    private Long seed;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "An empty or new folder for the schedule, the chronicle, the history, its "
                    + "explanation, and the nodes' logs. Default: a temporary one, kept if something was "
                    + "found.")
    private Path out;

    @Option(names = "--clients", paramLabel = "N", description = "Number of clients; default: 12.")
    private int clients = 12;

    @Option(
            names = "--election-timeout",
            paramLabel = "500ms",
            converter = DurationConverter.class,
            description = "The nodes' shortest election timeout. Increase it on a busy machine; default: 500ms.")
    private Duration electionTimeout = ServerSettings.ELECTION_TIMEOUT;

    @Mixin
    private ZooOption zoo;

    @Option(names = "--json", description = "Print one JSON object and nothing else.")
    private boolean json;

    public TortureCommand(CommandContext commandContext) {
        this.commandContext = commandContext;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        Set<FaultKind> kinds = kinds();
        Set<WorkloadKind> workloads = workloads();
        refuseBadNumbers();
        Optional<PatchedBuild> broken = zoo.build(commandContext);
        Path folder = folder();
        if (kinds.contains(FaultKind.DISK) && !DiskFullInjector.areAllowed(folder)) {
            kinds.remove(FaultKind.DISK);
            if (kinds.isEmpty()) {
                throw new BadInputException(
                        "the fault 'disk' needs permission to mount file systems, which this process does "
                                + "not have");
            }
            printMessage("seaworthy torture: no full disks, because this process may not mount file systems");
        }
        long chosen = seed != null ? seed : 1 + new SecureRandom().nextInt((int) SEED_MAX);
        FaultSchedule schedule = FaultSchedule.generate(chosen, nodes, time.toMillis(), kinds);
        Files.writeString(folder.resolve("schedule.json"), Json.text(schedule.toJson()) + "\n");
        printMessage("seed " + chosen + ", "
                + NumberFormats.count(schedule.faults().size(), "fault") + " in " + folder.resolve("schedule.json"));
        TortureRun.Outcome outcome = torture(folder, schedule, workloads, kinds.contains(FaultKind.DISK), broken);
        TortureReport report = report(folder, schedule, outcome);
        boolean kept = out != null || report.exitCode() != ExitCode.CLEAN;
        if (!kept) {
            Folders.remove(folder);
        }
        TortureReport finalReport = new TortureReport(
                schedule, outcome, report.check(), report.appends(), kept ? Optional.of(folder) : Optional.empty());
        PrintWriter lines = spec.commandLine().getOut();
        if (json) {
            Json.print(lines, finalReport.toJson());
        } else {
            finalReport.print(lines, new AnsiStyle(commandContext.colours()));
        }
        return finalReport.exitCode();
    }

    private Set<FaultKind> kinds() {
        try {
            return faults.equals(List.of("none"))
                    ? FaultKind.named(List.of())
                    : FaultKind.named(faults.isEmpty() ? List.of("kill", "pause", "partition", "disk") : faults);
        } catch (IllegalArgumentException unknown) {
            throw new ParameterException(spec.commandLine(), unknown.getMessage(), unknown);
        }
    }

    private Set<WorkloadKind> workloads() {
        try {
            return WorkloadKind.named(workloadNames, groups > 0);
        } catch (IllegalArgumentException unknown) {
            throw new ParameterException(spec.commandLine(), unknown.getMessage(), unknown);
        }
    }

    private void refuseBadNumbers() {
        if (nodes < 3 || nodes > NODES_MAX) {
            throw new ParameterException(spec.commandLine(), "--nodes must be 3 to " + NODES_MAX + ", not " + nodes);
        }
        if (groups < 0 || groups > GROUPS_MAX) {
            throw new ParameterException(spec.commandLine(), "--groups must be 0 to " + GROUPS_MAX + ", not " + groups);
        }
        if (clients < 1 || clients > CLIENTS_MAX) {
            throw new ParameterException(
                    spec.commandLine(), "--clients must be 1 to " + CLIENTS_MAX + ", not " + clients);
        }
        if (electionTimeout.compareTo(ELECTION_MIN) < 0 || electionTimeout.compareTo(ELECTION_MAX) > 0) {
            throw new ParameterException(spec.commandLine(), "--election-timeout must be 50ms to 10s");
        }
        if (time.compareTo(TIME_MIN) < 0 || time.compareTo(TIME_MAX) > 0) {
            throw new ParameterException(spec.commandLine(), "--time must be 4s to 1h");
        }
    }

    private Path folder() throws IOException {
        if (out == null) {
            return Files.createTempDirectory("seaworthy-torture-");
        }
        Folders.create(out);
        try (Stream<Path> content = Files.list(out)) {
            if (content.findAny().isPresent()) {
                throw new BadInputException("the folder " + out + " is not empty; --out needs an empty or new one");
            }
        }
        return out;
    }

    private TortureRun.Outcome torture(
            Path folder, FaultSchedule schedule, Set<WorkloadKind> kinds, boolean tiny, Optional<PatchedBuild> broken)
            throws IOException, InterruptedException {
        String classPath = System.getProperty("java.class.path");
        if (broken.isPresent()) {
            Path classes = folder.resolve("broken-classes");
            PatchedBuild.write(broken.get().classes(), classes);
            classPath = classes + File.pathSeparator + classPath;
        }
        TortureCluster cluster = TortureCluster.create(
                folder,
                nodes,
                tiny,
                new TortureCluster.NodeStart(
                        classPath, electionTimeout, groups > 0, kinds.contains(WorkloadKind.BANK)));
        ShutdownHook hook = new ShutdownHook(() -> abandon(cluster, folder));
        ProgressLine line = new ProgressLine(spec.commandLine().getErr(), commandContext);
        try (cluster) {
            cluster.startAll();
            // Hosts are waited for when their groups are created.
            long leader = groups > 0 ? 0 : cluster.awaitLeader(TIMEOUT);
            if (groups == 0 && leader == 0 && broken.isEmpty()) {
                return TortureRun.Outcome.notStarted(List.of("there is no leader, although no fault is active"));
            }
            try (NemesisLog chronicle = new NemesisLog(folder.resolve("chronicle.txt"));
                    BankWorkload bank = new BankWorkload(cluster.connectOptions(), groups, folder, schedule.seed());
                    WorkloadRunner workloads =
                            new WorkloadRunner(cluster.clients(), groups, cluster, kinds, chronicle::log)) {
                workloads.setBank(bank::clients);
                chronicle.log(
                        groups > 0 ? "creating " + NumberFormats.count(groups, "group") : "node " + leader + " leads");
                return new TortureRun(schedule, cluster, cluster.network(), chronicle, clients)
                        .run(
                                workloads,
                                kinds().contains(FaultKind.KILL),
                                cluster::unexpectedExit,
                                (millis, operations, doing) -> showProgress(line, millis, operations, doing));
            }
        } finally {
            line.erase();
            hook.remove();
            keepLogsOnly(folder);
        }
    }

    private void showProgress(ProgressLine line, long millis, long operations, String doing) {
        if (!json && line.isDue()) {
            line.show(TimeUnit.MILLISECONDS.toSeconds(millis) + " s of " + NumberFormats.duration(time.toNanos()) + "  "
                    + NumberFormats.count(operations, "operation") + "  active faults: " + doing);
        }
    }

    /** What is left when a signal ends it: files where they were asked for. */
    private void abandon(TortureCluster cluster, Path folder) {
        cluster.close();
        if (out == null) {
            Folders.remove(folder);
        } else {
            keepLogsOnly(folder);
        }
    }

    /** The data directories are useless: the nodes were killed without a clean shutdown. */
    private void keepLogsOnly(Path folder) {
        for (long node = 1; node <= nodes; node++) {
            Folders.remove(ClusterInitializer.nodeFolder(folder, node).resolve("data"));
        }
        Folders.remove(folder.resolve("broken-classes"));
    }

    private TortureReport report(Path folder, FaultSchedule schedule, TortureRun.Outcome outcome) throws IOException {
        CheckReport check = check(folder, "history", outcome.history(), "kv");
        Optional<CheckReport> appends = outcome.transactions().size() == 0
                ? Optional.empty()
                : Optional.of(check(folder, "appends", outcome.transactions(), "list-append"));
        return new TortureReport(schedule, outcome, check, appends, Optional.of(folder));
    }

    private CheckReport check(Path folder, String name, History history, String model) throws IOException {
        Path file = folder.resolve(name + ".edn");
        try (BufferedWriter text = Files.newBufferedWriter(file)) {
            EdnHistoryWriter.write(history, text);
        }
        CheckReport check =
                HistoryCheck.withDefaults(commandContext, model, CHECK).of(file, verdict -> {});
        if (check.story().explanation().isPresent() == check.result().conflict().isPresent()
                && check.input().isPresent()) {
            CheckPage.write(folder.resolve(name + ".html"), check);
        }
        return check;
    }

    private void printMessage(String sentence) {
        if (!json) {
            spec.commandLine().getErr().println(sentence);
            spec.commandLine().getErr().flush();
        }
    }
}
