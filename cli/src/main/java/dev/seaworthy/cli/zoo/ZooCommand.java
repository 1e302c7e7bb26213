package dev.seaworthy.cli.zoo;

import dev.seaworthy.cli.common.AnsiStyle;
import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.CommandContext;
import dev.seaworthy.cli.common.DurationConverter;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.cli.common.Json;
import dev.seaworthy.sim.shrink.Shrinker;
import dev.seaworthy.zoo.PatchedBuild;
import dev.seaworthy.zoo.ZooCorpus;
import dev.seaworthy.zoo.ZooFolder;
import dev.seaworthy.zoo.ZooPatch;
import dev.seaworthy.zoo.ZooReplay;
import dev.seaworthy.zoo.ZooSearch;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code seaworthy zoo}: breaks the engine on purpose, and checks that the simulator notices. */
@Command(
        name = "zoo",
        description = {
            "Plant known bugs in the sources of Seaworthy, one at a time, and check that the simulator detects each.",
            "Replays the recorded scenario of each bug, and searches seeds for a bug that has none. With --seeds, or "
                    + "another option of the search, it searches for all, and measures how quickly each is found."
        },
        footer = {
            "0 all replayed or found, 1 a bug was not, 2 bad usage, or a patch does not apply.",
            "",
            "CPU seconds are those of the thread that ran the seeds and sweeps, without compilation."
        })
public final class ZooCommand implements Callable<Integer> {
    private static final long SEEDS_MAX = 10_000;
    /** Enough to remove most of a scenario in seconds. A minimal one can take minutes. */
    private static final long RECORD_SHRINK_TRIES = 400;

    /** The launcher has the same list, to choose the JVM's options. */
    private static final List<String> SEARCH_OPTIONS = List.of(
            "--seeds",
            "--time",
            "--no-sweeps",
            "--from",
            "--dir",
            "--random",
            "--steer",
            "--shrink",
            "--corpus",
            "--table");

    private final CommandContext commandContext;

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--only",
            paramLabel = "NAME",
            split = ",",
            description = "Only this bug, by name, number or file name; may be repeated.")
    private List<String> only = new ArrayList<>();

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "The folder of the patches; default: testing/zoo/patches in the project's folder.")
    private Path dir;

    @Option(
            names = "--seeds",
            paramLabel = "N",
            description = "Number of seeds to try for each bug; default: 10,000, with --time any.")
    private Long seeds;

    @Option(
            names = "--time",
            paramLabel = "10m",
            converter = DurationConverter.class,
            description = "Processor time for each bug, after which no further seed begins.")
    private Duration time;

    @Option(
            names = "--no-sweeps",
            description = "Search with scenarios only. Otherwise, a seed of the sweeps follows every 50th.")
    private boolean noSweeps;

    @Option(names = "--from", paramLabel = "SEED", description = "The first seed to try; default: 1.")
    private int from = 1;

    @Option(
            names = "--jobs",
            paramLabel = "J",
            description = "Number of bugs hunted in parallel; default: one per core.")
    private Integer jobs;

    @Option(
            names = "--random",
            description =
                    "Hunt each bug a second time with faults at random times only, independent of the " + "protocol.")
    private boolean random;

    @Option(names = "--steer", description = "Hunt each bug a second time with the seeds of a steered campaign.")
    private boolean steer;

    @Option(names = "--shrink", description = "Shrink what was found, and print how small it became.")
    private boolean shrink;

    @Option(
            names = "--corpus",
            paramLabel = "DIR",
            description = "Shrink what was found, and write each small scenario to DIR/NNN-name.json.")
    private Path corpus;

    @Option(
            names = "--record",
            description =
                    "Replay, then search for each bug whose scenario is missing or no longer shows it, and record "
                            + "a new one that violates the same property.")
    private boolean record;

    @Option(names = "--table", description = "Print only the table, as Markdown.")
    private boolean table;

    @Option(names = "--json", description = "Print one JSON object and nothing else.")
    private boolean json;

    /** The command in these surroundings. */
    public ZooCommand(CommandContext commandContext) {
        this.commandContext = commandContext;
    }

    @Override
    public Integer call() throws InterruptedException {
        checkOptions();
        Path home = commandContext.requireHome();
        List<ZooPatch> patches = ZooOption.select(dir == null ? home.resolve(ZooFolder.PATCHES) : dir, only);
        PrintWriter progress =
                json ? new PrintWriter(Writer.nullWriter()) : spec.commandLine().getErr();
        ZooReport report;
        try (ZooRunner runner = new ZooRunner(home, jobs == null ? commandContext.cores() : jobs, progress)) {
            report = run(runner, patches, ZooCorpus.of(home));
        }
        print(report);
        return report.showsAllBugs() ? ExitCode.CLEAN : ExitCode.FOUND;
    }

    private void checkOptions() {
        if (seeds != null && seeds < 1 || from < 1 || jobs != null && jobs < 1) {
            throw new ParameterException(spec.commandLine(), "--from, --seeds and --jobs must be at least 1");
        }
        if (json && table) {
            throw new ParameterException(spec.commandLine(), "--table and --json cannot be combined");
        }
        if (record && (dir != null || corpus != null || table)) {
            throw new ParameterException(
                    spec.commandLine(), "--record cannot be combined with --dir, --corpus or --table");
        }
        if (corpus != null && !Files.isDirectory(corpus)) {
            throw new BadInputException("there is no folder " + corpus + " to write scenarios to");
        }
    }

    private ZooReport run(ZooRunner runner, List<ZooPatch> patches, ZooCorpus recorded) throws InterruptedException {
        // All patches are compiled first, so that a typo is not reported only after an hour of searching.
        List<PatchedBuild> builds = runner.compile(patches);
        boolean searchesAll =
                !record && SEARCH_OPTIONS.stream().anyMatch(spec.commandLine().getParseResult()::hasMatchedOption);
        List<ZooReplay> replays = new ArrayList<>(searchesAll ? List.of() : runner.replay(builds, recorded));
        if (record) {
            // A scenario that fails without its patch shows a real bug, and must not be replaced.
            replays.removeIf(replay -> !replay.isReproduced() && replay.unpatched() == null);
        }
        List<ZooPatch> replayed = replays.stream().map(ZooReplay::patch).toList();
        List<PatchedBuild> remaining = builds.stream()
                .filter(build -> !replayed.contains(build.patch()))
                .toList();
        ZooCorpus output = record ? recorded : corpus == null ? null : new ZooCorpus(corpus);
        long shrinkTries = shrink || corpus != null ? Shrinker.TRIES_MAX : record ? RECORD_SHRINK_TRIES : 0;
        ZooSearch.Budget budget = new ZooSearch.Budget(
                seeds != null ? seeds : time == null ? SEEDS_MAX : Long.MAX_VALUE,
                time == null ? Long.MAX_VALUE : time.toNanos(),
                !noSweeps);
        BugSearch search =
                new BugSearch(new BugSearch.Options(from, budget, random, steer, shrinkTries, output, record));
        return new ZooReport(replays, runner.search(remaining, search));
    }

    private void print(ZooReport report) {
        PrintWriter out = spec.commandLine().getOut();
        if (json) {
            Json.print(out, ZooJson.of(report));
        } else if (table) {
            new ZooMarkdown(out).print(report.searches());
        } else {
            int bugs = report.replays().size() + report.searches().size();
            new ZooTable(out, new AnsiStyle(commandContext.colours())).print(report, !only.isEmpty() || bugs == 1);
        }
        if (steer && !json) {
            new ZooMarkdown(out).printSteering(report.searches());
        }
    }
}
