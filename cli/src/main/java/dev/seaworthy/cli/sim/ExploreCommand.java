package dev.seaworthy.cli.sim;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.seaworthy.cli.common.AnsiStyle;
import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.CommandContext;
import dev.seaworthy.cli.common.DurationConverter;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.cli.common.Folders;
import dev.seaworthy.cli.common.Heap;
import dev.seaworthy.cli.common.JobsOption;
import dev.seaworthy.cli.common.Json;
import dev.seaworthy.cli.common.NumberFormats;
import dev.seaworthy.cli.common.PoolWorkers;
import dev.seaworthy.cli.common.ProgressLine;
import dev.seaworthy.cli.zoo.ZooOption;
import dev.seaworthy.sim.schedule.Bounds;
import dev.seaworthy.sim.schedule.ClusterSchedule;
import dev.seaworthy.sim.schedule.Coverage;
import dev.seaworthy.sim.schedule.Exploration;
import dev.seaworthy.sim.schedule.Explorer;
import dev.seaworthy.sim.schedule.Reduction;
import dev.seaworthy.sim.schedule.ReplayResult;
import dev.seaworthy.sim.schedule.ScheduleJson;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code seaworthy explore}: every schedule of a small cluster. */
@Command(
        name = "explore",
        description = {
            "Try every schedule of a small cluster of consensus cores, shortest first.",
            "Counts are upper bounds for all nodes together: at most 15, and 0 unless a default is given."
        },
        footer = "0 complete without a violation, 1 a property was violated, 2 bad usage, 3 out of time or memory.")
public final class ExploreCommand implements Callable<Integer> {
    private static final double NANOS_PER_SECOND = 1e9;

    private final CommandContext commandContext;

    @Spec
    private CommandSpec spec;

    @Mixin
    private BoundsOptions options;

    @Mixin
    private ZooOption zoo;

    @Option(
            names = "--without",
            paramLabel = "REDUCTION",
            split = ",",
            description = "Switch off reductions: symmetry, subsumption, answers, staleness, bookkeeping, verdicts.")
    private List<String> without = new ArrayList<>();

    @Option(
            names = "--time",
            paramLabel = "DURATION",
            converter = DurationConverter.class,
            description = "Stop after this time, such as 60s or 10m; default: no limit.")
    private Duration time;

    @Mixin
    private JobsOption jobs;

    @Option(
            names = {"-o", "--out"},
            paramLabel = "FILE",
            description = "Write the schedule of a violation to this file; default: print it.")
    private Path file;

    @Option(names = "--json", description = "Print one JSON object and nothing else.")
    private boolean json;

    public ExploreCommand(CommandContext commandContext) {
        this.commandContext = commandContext;
    }

    @Override
    public Integer call() {
        int threads = jobs.threads(commandContext);
        Bounds bounds = checkedBounds();
        Set<Reduction> reductions = reductions();
        Explorer explorer = zoo.explorer(commandContext);
        ProgressLine line = new ProgressLine(spec.commandLine().getErr(), commandContext);
        Exploration result;
        try (PoolWorkers workers = new PoolWorkers(threads)) {
            result = explorer.explore(bounds, reductions, workers, coverage -> shouldContinue(line, coverage));
        } finally {
            line.erase();
        }
        if (json) {
            printJson(result, line.nanos());
        } else {
            print(bounds, result, line.nanos());
        }
        if (result.counterexample() != null && file != null) {
            Folders.write(file, ScheduleJson.write(result.counterexample().made()));
        }
        return switch (result.ending()) {
            case COMPLETE -> ExitCode.CLEAN;
            case VIOLATED -> ExitCode.FOUND;
            case STOPPED, OUT_OF_MEMORY -> ExitCode.UNKNOWN;
        };
    }

    private Bounds checkedBounds() {
        if (file != null
                && (Files.isDirectory(file)
                        || !Files.isDirectory(file.toAbsolutePath().getParent()))) {
            throw new BadInputException("cannot write " + file + ": name a file in a folder that exists");
        }
        try {
            return options.bounds();
        } catch (IllegalArgumentException outOfRange) {
            throw new ParameterException(spec.commandLine(), outOfRange.getMessage(), outOfRange);
        }
    }

    private Set<Reduction> reductions() {
        Set<Reduction> reductions = EnumSet.allOf(Reduction.class);
        String known = reductions.toString().toLowerCase(Locale.ROOT);
        for (String name : without) {
            try {
                reductions.remove(Reduction.valueOf(name.toUpperCase(Locale.ROOT)));
            } catch (IllegalArgumentException unknown) {
                throw new ParameterException(
                        spec.commandLine(), "--without takes some of " + known + ", not '" + name + "'", unknown);
            }
        }
        return reductions;
    }

    private boolean shouldContinue(ProgressLine line, Coverage coverage) {
        Heap.requireFreeMemory();
        if (!json && line.isDue()) {
            line.show("depth " + coverage.depth() + ": " + figures(coverage, line.nanos()));
        }
        return time == null || Duration.ofNanos(line.nanos()).compareTo(time) < 0;
    }

    private void print(Bounds bounds, Exploration result, long nanos) {
        PrintWriter out = spec.commandLine().getOut();
        out.println("Bounds: " + bounds.describe() + ".");
        out.println(figures(result.coverage(), nanos) + ".");
        out.println(new AnsiStyle(commandContext.colours()).bold(verdict(result)));
        if (result.counterexample() != null) {
            ClusterSchedule schedule = result.counterexample().made();
            if (file == null) {
                out.print(ScheduleJson.write(schedule));
            } else {
                ScheduleCommands.list(out, schedule);
                out.println("See it again: ./seaworthy replay " + file + zoo.asArguments() + " --trace");
            }
        }
        out.flush();
    }

    private static String verdict(Exploration result) {
        String steps = NumberFormats.count(result.coverage().depth(), "step");
        String covered = "No schedule of up to " + steps + " violates a property; longer ones were not all tried.";
        return switch (result.ending()) {
            case COMPLETE -> "Complete: no schedule within these bounds violates a property.";
            case STOPPED -> "Not complete: the time is up. " + covered;
            case OUT_OF_MEMORY -> "Not complete: the heap is full (raise -Xmx in SEAWORTHY_JAVA_OPTS). " + covered;
            case VIOLATED ->
                "After " + steps + ", the fewest within these bounds, "
                        + result.counterexample().violated().line() + ".";
        };
    }

    private static String figures(Coverage coverage, long nanos) {
        long rate = nanos == 0 ? 0 : Math.round(coverage.states() * NANOS_PER_SECOND / nanos);
        return NumberFormats.count(coverage.states(), "state") + " and "
                + NumberFormats.count(coverage.transitions(), "transition") + " in " + NumberFormats.duration(nanos)
                + ", " + NumberFormats.count(rate) + " states/s";
    }

    private void printJson(Exploration result, long nanos) {
        ObjectNode object = Json.object();
        object.put("ending", result.ending().name());
        object.put("states", result.coverage().states());
        object.put("transitions", result.coverage().transitions());
        object.put("depth", result.coverage().depth());
        object.put("seconds", nanos / NANOS_PER_SECOND);
        ReplayResult found = result.counterexample();
        object.set("violation", ScheduleCommands.json(found == null ? null : found.violated()));
        object.set("counterexample", found == null ? null : Json.parse(ScheduleJson.write(found.made())));
        Json.print(spec.commandLine().getOut(), object);
    }
}
