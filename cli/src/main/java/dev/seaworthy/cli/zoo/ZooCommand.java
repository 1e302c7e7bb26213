package dev.seaworthy.cli.zoo;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.seaworthy.cli.common.AnsiStyle;
import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.CommandContext;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.cli.common.Json;
import dev.seaworthy.cli.common.NumberFormats;
import dev.seaworthy.sim.campaign.CrashViolation;
import dev.seaworthy.sim.campaign.RaftSimulator;
import dev.seaworthy.sim.campaign.Runs;
import dev.seaworthy.sim.campaign.Simulator;
import dev.seaworthy.sim.scenario.Hazards;
import dev.seaworthy.sim.scenario.Portfolio;
import dev.seaworthy.sim.scenario.Profile;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.scenario.ScenarioJson;
import dev.seaworthy.zoo.PatchableSimulator;
import dev.seaworthy.zoo.PatchedBuild;
import dev.seaworthy.zoo.PatchedRunner;
import dev.seaworthy.zoo.SteeredScenarios;
import dev.seaworthy.zoo.ZooFolder;
import dev.seaworthy.zoo.ZooPatch;
import dev.seaworthy.zoo.ZooPatchException;
import dev.seaworthy.zoo.ZooResult;
import dev.seaworthy.zoo.ZooRow;
import dev.seaworthy.zoo.ZooSearch;
import dev.seaworthy.zoo.ZooShrink;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code seaworthy zoo}: breaks the engine on purpose and says how fast the simulator notices. */
@Command(
        name = "zoo",
        description = "Plant known bugs in the sources of Seaworthy, one at a time, and measure how "
                + "quickly the simulator finds each.",
        footerHeading = "%nExit codes: ",
        footer = {
            "0 all found, 1 a bug was not found, 2 bad usage, or a patch does not apply.",
            "",
            "CPU seconds are those of the thread that ran the seeds, without compilation."
        })
public final class ZooCommand implements Callable<Integer> {
    private static final long SEEDS_MAX = 10_000;
    /** Faults at times that know nothing of the protocol: what a hunt at moments of the protocol is compared with. */
    private static final Portfolio RANDOM = new Portfolio(0, Profile.EVERYTHING, Hazards.ALL);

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

    @Option(names = "--seeds", paramLabel = "N", description = "Number of seeds to try for each bug; default: 10,000.")
    private long seeds = SEEDS_MAX;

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

    @Option(names = "--table", description = "Print only the table, as Markdown, as on the track record page.")
    private boolean table;

    @Option(names = "--json", description = "Print one JSON object and nothing else.")
    private boolean json;

    /** The command in these surroundings. */
    public ZooCommand(CommandContext commandContext) {
        this.commandContext = commandContext;
    }

    @Override
    public Integer call() throws InterruptedException {
        if (seeds < 1 || from < 1 || jobs != null && jobs < 1) {
            throw new ParameterException(spec.commandLine(), "--from, --seeds and --jobs must be at least 1");
        }
        if (json && table) {
            throw new ParameterException(spec.commandLine(), "--table and --json cannot be combined");
        }
        if (corpus != null && !Files.isDirectory(corpus)) {
            throw new BadInputException("there is no folder " + corpus + " to write scenarios to");
        }
        Path home = commandContext.requireHome();
        List<ZooPatch> patches = ZooOption.select(dir == null ? home.resolve(ZooFolder.PATCHES) : dir, only);
        List<ZooRow> rows = searchAll(patches, home);
        print(rows);
        return rows.stream().allMatch(row -> row.found().isFound()) ? ExitCode.CLEAN : ExitCode.FOUND;
    }

    private void print(List<ZooRow> rows) {
        PrintWriter out = spec.commandLine().getOut();
        if (json) {
            Json.print(out, toJson(rows));
        } else if (table) {
            new ZooMarkdown(out).print(rows);
        } else {
            List<ZooResult> results = rows.stream().map(ZooRow::found).toList();
            new ZooTable(out, new AnsiStyle(commandContext.colours()))
                    .print(results, !only.isEmpty() || results.size() == 1);
        }
        if (steer && !json) {
            new ZooMarkdown(out).printSteering(rows);
        }
    }

    private List<ZooRow> searchAll(List<ZooPatch> patches, Path home) throws InterruptedException {
        Simulator good = new RaftSimulator();
        Runs judge = (scenario, trace) -> CrashViolation.orViolation(good, scenario, trace);
        ZooSearch search = new ZooSearch(nth -> good.scenario(from + nth - 1, Portfolio.DEFAULT), judge, seeds);
        ZooSearch atRandom = new ZooSearch(nth -> good.scenario(from + nth - 1, RANDOM), judge, seeds);
        ZooSearch steered = new ZooSearch(new SteeredScenarios(from)::get, judge, seeds);
        ExecutorService threads = Executors.newFixedThreadPool(jobs == null ? commandContext.cores() : jobs);
        try {
            // All patches are compiled before the first search starts, so that a typo is not reported only after an
            // hour.
            List<PatchedBuild> builds = inParallel(threads, patches, patch -> PatchedBuild.of(patch, home));
            AtomicInteger done = new AtomicInteger();
            ThreadLocal<PatchableSimulator> simulators = ThreadLocal.withInitial(PatchableSimulator::new);
            return inParallel(threads, builds, build -> {
                // The multi-group simulation has no other portfolios, and no scenarios for the corpus.
                ZooRow row = build.patch().needsGroups()
                        ? new ZooRow(ZooSearch.huntInGroups(build, from, seeds), null, null, null)
                        : row(build, simulators.get().with(build), search, atRandom, steered);
                progress(row, done.incrementAndGet(), builds.size());
                return row;
            });
        } finally {
            threads.shutdownNow();
        }
    }

    private ZooRow row(
            PatchedBuild build, Runs reused, ZooSearch search, ZooSearch randomSearch, ZooSearch steeredSearch)
            throws ZooPatchException {
        Runs fresh = new PatchedRunner(build);
        ZooResult found = search.hunt(build.patch(), reused, fresh);
        ZooResult atRandom = random ? randomSearch.hunt(build.patch(), reused, fresh) : null;
        ZooResult steered = steer ? steeredSearch.hunt(build.patch(), reused, fresh) : null;
        ZooShrink small = found.isFound() && (shrink || corpus != null) ? ZooShrink.of(found, fresh) : null;
        if (small != null && corpus != null) {
            write(build.patch(), small.shrunk().scenario());
        }
        return new ZooRow(found, atRandom, steered, small);
    }

    private void write(ZooPatch patch, Scenario scenario) {
        String name = patch.file().getFileName().toString().replace(".patch", ".json");
        try {
            Files.writeString(corpus.resolve(name), ScenarioJson.write(scenario));
        } catch (IOException failure) {
            throw new BadInputException("cannot write to " + corpus.resolve(name) + ": " + failure, failure);
        }
    }

    private interface Step<A, B> {
        B of(A input) throws ZooPatchException;
    }

    /** The results in the order of the inputs. */
    private static <A, B> List<B> inParallel(ExecutorService threads, List<A> inputs, Step<A, B> step)
            throws InterruptedException {
        List<Future<B>> futures = new ArrayList<>();
        for (A input : inputs) {
            futures.add(threads.submit(() -> step.of(input)));
        }
        List<B> results = new ArrayList<>();
        try {
            for (Future<B> future : futures) {
                results.add(future.get());
            }
        } catch (ExecutionException failure) {
            if (failure.getCause() instanceof ZooPatchException unusable) {
                throw new BadInputException(unusable.getMessage(), unusable);
            }
            throw new IllegalStateException("a hunt failed", failure.getCause());
        }
        return results;
    }

    private synchronized void progress(ZooRow row, int done, int all) {
        if (!json) {
            ZooResult result = row.found();
            String end = result.isFound() ? "found in seed " + result.seed() : "not found";
            if (row.shrink() != null) {
                Scenario small = row.shrink().shrunk().scenario();
                end += ", shrunk to " + NumberFormats.count(ZooShrink.faults(small), "fault") + " and "
                        + NumberFormats.count(ZooShrink.operations(small), "operation");
            }
            spec.commandLine()
                    .getErr()
                    .println(done + "/" + all + " " + result.patch().name() + ": " + end);
            spec.commandLine().getErr().flush();
        }
    }

    private static ObjectNode toJson(List<ZooRow> rows) {
        ObjectNode object = Json.object();
        ArrayNode bugs = object.putArray("bugs");
        for (ZooRow row : rows) {
            ObjectNode bug = bugs.addObject();
            bug.put("name", row.found().patch().name());
            put(bug, row.found());
            if (row.random() != null) {
                put(bug.putObject("random"), row.random());
            }
            if (row.steered() != null) {
                put(bug.putObject("steered"), row.steered());
            }
            if (row.shrink() != null) {
                ObjectNode small = bug.putObject("shrink");
                put(small.putObject("before"), row.shrink().before());
                put(small.putObject("after"), row.shrink().shrunk().scenario());
                small.put("minimal", row.shrink().shrunk().minimal());
                small.put("cpuSeconds", row.shrink().cpuSeconds());
            }
        }
        return object;
    }

    private static void put(ObjectNode bug, ZooResult result) {
        bug.put("found", result.isFound());
        bug.put("property", result.isFound() ? result.violation().property() : null);
        bug.put("story", result.isFound() ? result.violation().story() : null);
        bug.put("seed", result.isFound() ? result.seed() : null);
        bug.put("seeds", result.seeds());
        bug.put("cpuSeconds", result.cpuSeconds());
    }

    private static void put(ObjectNode size, Scenario scenario) {
        size.put("faults", ZooShrink.faults(scenario));
        size.put("operations", ZooShrink.operations(scenario));
    }
}
