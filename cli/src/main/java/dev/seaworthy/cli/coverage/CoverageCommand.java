package dev.seaworthy.cli.coverage;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.CommandContext;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.cli.common.Json;
import dev.seaworthy.cli.common.NumberFormats;
import dev.seaworthy.cli.common.PoolWorkers;
import dev.seaworthy.cli.common.ProgressLine;
import dev.seaworthy.cli.sim.SeedRange;
import dev.seaworthy.sim.campaign.EndlessRunException;
import dev.seaworthy.sim.campaign.RunWatchdog;
import dev.seaworthy.sim.campaign.Runs;
import dev.seaworthy.sim.scenario.Portfolio;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.zoo.coverage.CoverageRun;
import dev.seaworthy.zoo.coverage.ModuleCoverage;
import dev.seaworthy.zoo.coverage.ProductionClasses;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code seaworthy sim coverage}: branch coverage under simulation, per module. */
@Command(
        name = "coverage",
        description = "Run seeds, and count the branches of the production code that they execute.",
        footer = "0 no violation, 1 a seed has a violation, 2 bad usage.")
public final class CoverageCommand implements Callable<Integer> {
    private static final int JOBS_MAX = 1_024;
    /** Threads share their counters, so seeds are counted in batches. A rare branch seldom occurs twice in one. */
    private static final int BATCH_SEEDS_MIN = 10;

    private final CommandContext commandContext;

    /** For each seed with a violation, how to see it again. */
    private final SortedMap<Long, String> failed = new ConcurrentSkipListMap<>();

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--seeds",
            paramLabel = "FROM..TO",
            converter = SeedRange.Converter.class,
            description = "The seeds to run; default: 1..1000.")
    private SeedRange seeds = new SeedRange(1, 1_000);

    @Option(names = "--jobs", paramLabel = "J", description = "Number of threads; default: one per core.")
    private Integer jobs;

    @Option(
            names = "--missed",
            paramLabel = "MODULE",
            split = ",",
            description = "Also list the lines of these modules that have a branch that no seed executes.")
    private List<String> missed = List.of();

    @Option(
            names = "--rare",
            paramLabel = "MODULE",
            split = ",",
            description = "Also list the lines of these modules that have a branch that some seeds execute, but"
                    + " fewer than one in 100.")
    private List<String> rare = List.of();

    @Option(names = "--json", description = "Print one JSON object and nothing else.")
    private boolean json;

    /** The command in these surroundings. */
    public CoverageCommand(CommandContext commandContext) {
        this.commandContext = commandContext;
    }

    @Override
    public Integer call() {
        checkOptions();
        try (CoverageRun run = new CoverageRun()) {
            boolean isClean = runSeeds(run);
            if (json) {
                Json.print(spec.commandLine().getOut(), toJson(run.coverage(), rareLines(run)));
            } else {
                rareLines(run)
                        .forEach(it -> spec.commandLine()
                                .getOut()
                                .println(it.file() + ":" + it.line() + ": " + it.executed() + " of " + it.branches()
                                        + " branches executed by one in 100 seeds or more"));
                print(spec.commandLine().getOut(), run.coverage());
            }
            return isClean ? ExitCode.CLEAN : ExitCode.FOUND;
        } catch (IOException failure) {
            throw new BadInputException("cannot read the classes of Seaworthy: " + failure.getMessage(), failure);
        }
    }

    private void checkOptions() {
        if (jobs != null && (jobs < 1 || jobs > JOBS_MAX)) {
            throw new ParameterException(
                    spec.commandLine(), "--jobs must be from 1 to " + NumberFormats.count(JOBS_MAX));
        }
        checkModules("--missed", missed);
        checkModules("--rare", rare);
    }

    private void checkModules(String option, List<String> modules) {
        for (String module : modules) {
            if (!ProductionClasses.MODULES.contains(module)) {
                throw new ParameterException(
                        spec.commandLine(),
                        option + ": '" + module + "' is not one of " + String.join(", ", ProductionClasses.MODULES));
            }
        }
    }

    /** Returns whether all are clean. */
    boolean runSeeds(CoverageRun run) {
        ProgressLine progress = new ProgressLine(spec.commandLine().getErr(), commandContext);
        int threads = jobs == null ? commandContext.cores() : jobs;
        long batchSeeds = rare.isEmpty() ? seeds.size() : Math.max(BATCH_SEEDS_MIN, threads);
        try (PoolWorkers workers = new PoolWorkers(threads)) {
            for (long done = 0; done < seeds.size(); done += batchSeeds) {
                AtomicLong next = new AtomicLong(done);
                long end = done + Math.min(batchSeeds, seeds.size() - done);
                Runnable job = () -> {
                    for (long nth = next.getAndIncrement(); nth < end; nth = next.getAndIncrement()) {
                        runSeed(run, seeds.from() + nth);
                        showProgress(progress, nth + 1);
                    }
                };
                workers.runAll(Collections.nCopies(threads, job));
                run.endBatch();
            }
        }
        progress.erase();
        return failed.isEmpty();
    }

    private synchronized void showProgress(ProgressLine progress, long done) {
        if (!json && progress.isDue()) {
            progress.show(NumberFormats.count(done) + " of " + NumberFormats.count(seeds.size(), "seed"));
        }
    }

    private void runSeed(CoverageRun run, long seed) {
        if (!run.runFormation(seed)) {
            failed.put(seed, "run FormationSimulationTest with -Dseaworthy.formation.seeds=" + seed);
        }
        if (fails(run.runs(), seed, Portfolio.GROUPS)) {
            failed.put(seed, "./seaworthy replay --groups " + seed);
        }
        if (fails(run.runs(), seed, Portfolio.DEFAULT)) {
            failed.put(seed, "./seaworthy replay " + seed);
        }
    }

    private boolean fails(Runs runs, long seed, Portfolio portfolio) {
        Scenario scenario = commandContext.simulator().scenario(seed, portfolio);
        try {
            return RunWatchdog.DEFAULT.run(() -> runs.run(scenario, null)).isPresent();
        } catch (EndlessRunException endless) {
            return true;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private void print(PrintWriter out, List<ModuleCoverage> modules) {
        for (ModuleCoverage.MissedLine line : missedLines(modules)) {
            out.println(line.file() + ":" + line.line() + ": " + line.executed() + " of " + line.branches()
                    + " branches executed");
        }
        List<ModuleCoverage> rows = new ArrayList<>(modules);
        rows.add(ModuleCoverage.total(modules));
        out.println("module   branches   executed");
        for (ModuleCoverage row : rows) {
            out.println(String.format(Locale.ROOT, "%-8s %,8d %8.1f %%", row.name(), row.branches(), row.percent()));
        }
        if (!failed.isEmpty()) {
            out.println();
            out.println(
                    NumberFormats.count(failed.size(), "seed") + " ended early with a violation. To see the first:");
            out.println("  " + failed.get(failed.firstKey()));
        }
    }

    private ObjectNode toJson(List<ModuleCoverage> modules, List<ModuleCoverage.MissedLine> rareLines) {
        ObjectNode result = Json.object().put("seeds", seeds.size()).put("violationsFound", failed.size());
        ObjectNode byName = result.putObject("modules");
        for (ModuleCoverage module : modules) {
            byName.putObject(module.name()).put("branches", module.branches()).put("executed", module.executed());
        }
        addTo(result.putArray("missed"), missedLines(modules));
        addTo(result.putArray("rare"), rareLines);
        return result;
    }

    private static void addTo(ArrayNode array, List<ModuleCoverage.MissedLine> lines) {
        for (ModuleCoverage.MissedLine line : lines) {
            array.addObject()
                    .put("file", line.file())
                    .put("line", line.line())
                    .put("branches", line.branches())
                    .put("executed", line.executed());
        }
    }

    /** Each line counts only its branches that are not rare. */
    private List<ModuleCoverage.MissedLine> rareLines(CoverageRun run) throws IOException {
        List<ModuleCoverage.MissedLine> lines = new ArrayList<>();
        for (String module : rare) {
            Set<ModuleCoverage.MissedLine> neverExecuted =
                    Set.copyOf(run.coverage(module, 1).missed());
            run.coverage(module, (seeds.size() + 99) / 100).missed().stream()
                    .filter(it -> !neverExecuted.contains(it))
                    .forEach(lines::add);
        }
        return lines;
    }

    private List<ModuleCoverage.MissedLine> missedLines(List<ModuleCoverage> modules) {
        return modules.stream()
                .filter(module -> missed.contains(module.name()))
                .flatMap(module -> module.missed().stream())
                .toList();
    }
}
