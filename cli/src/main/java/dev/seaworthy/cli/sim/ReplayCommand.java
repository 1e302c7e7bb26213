package dev.seaworthy.cli.sim;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.seaworthy.cli.common.AnsiStyle;
import dev.seaworthy.cli.common.CommandContext;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.cli.common.Json;
import dev.seaworthy.cli.common.NumberFormats;
import dev.seaworthy.cli.common.TerminalEscaper;
import dev.seaworthy.cli.disk.RunStorage;
import dev.seaworthy.cli.disk.StorageOption;
import dev.seaworthy.cli.zoo.ZooOption;
import dev.seaworthy.sim.Breakpoint;
import dev.seaworthy.sim.RunResult;
import dev.seaworthy.sim.RunSink;
import dev.seaworthy.sim.Violation;
import dev.seaworthy.sim.campaign.CampaignResult;
import dev.seaworthy.sim.campaign.CrashViolation;
import dev.seaworthy.sim.campaign.Finding;
import dev.seaworthy.sim.campaign.Runs;
import dev.seaworthy.sim.campaign.ScenarioVerdict;
import dev.seaworthy.sim.event.RunEnded;
import dev.seaworthy.sim.report.RunRecorder;
import dev.seaworthy.sim.scenario.Departures;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.schedule.ClusterSchedule;
import dev.seaworthy.sim.story.Evidence;
import dev.seaworthy.sim.story.TracedRun;
import dev.seaworthy.sim.story.UnusedInput;
import dev.seaworthy.sweep.SweepStep;
import dev.seaworthy.sweep.Sweeps;
import dev.seaworthy.zoo.PatchedRunner;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code seaworthy replay}: one run again, the same to the last event. */
@Command(
        name = "replay",
        description = "Run one seed, scenario, schedule or step of a sweep again: the same run, with the same hash.",
        footer = "0 no violation, 1 a property was violated, 2 bad usage or a scenario that cannot be read.")
public final class ReplayCommand implements Callable<Integer> {
    private final CommandContext commandContext;

    @Spec
    private CommandSpec spec;

    @Mixin
    private ScenarioArgument what;

    @Mixin
    private StorageOption storage;

    @Option(
            names = "--trace",
            description = "Print the timeline of the run; for a sweep, the stacks of its faults and failure.")
    private boolean trace;

    @Option(
            names = "--html",
            paramLabel = "REPORT.html",
            description = "Write the run as one HTML file, which can itself be replayed.")
    private Path html;

    @Option(
            names = "--break-at",
            paramLabel = "EVENT",
            description = "At the event with this number, call"
                    + " dev.seaworthy.sim.Breakpoint.reached, where a debugger can stop.")
    private Long breakAt;

    @Mixin
    private ZooOption zoo;

    @Option(names = "--json", description = "Print one JSON object and nothing else.")
    private boolean json;

    public ReplayCommand(CommandContext commandContext) {
        this.commandContext = commandContext;
    }

    @Override
    public Integer call() {
        if (json && trace) {
            throw new ParameterException(spec.commandLine(), "--trace and --json cannot be combined");
        }

        if (breakAt != null && breakAt < 1) {
            throw new ParameterException(spec.commandLine(), "--break-at: events are numbered from 1, as in --trace");
        }
        if (zoo.bug() != null && !storage.asArguments().isEmpty()) {
            throw new ParameterException(spec.commandLine(), "--zoo works only with simulated disks: omit --storage");
        }
        Optional<SweepStep> step = what.sweepStep(spec.commandLine());
        if (step.isPresent()) {
            return run(step.get());
        }
        Optional<ClusterSchedule> schedule = what.schedule(spec.commandLine());
        if (schedule.isPresent()) {
            if (!storage.asArguments().isEmpty()) {
                throw new ParameterException(spec.commandLine(), "a schedule runs without storage: omit --storage");
            }
            if (breakAt != null) {
                throw new ParameterException(
                        spec.commandLine(), "a schedule has its events only after it has run: omit --break-at");
            }
            return new ScheduleCommands(commandContext, spec.commandLine(), zoo, html)
                    .replay(schedule.get(), trace, json);
        }
        Scenario scenario = what.scenario(commandContext, spec.commandLine());
        if (scenario.hosts() != null && storage.isGiven()) {
            spec.commandLine().getErr().println("seaworthy: hosts run on simulated disks, whatever --storage says");
        }
        try (RunStorage disks = storage.open(commandContext, spec.commandLine())) {
            return run(scenario, disks);
        }
    }

    private int run(SweepStep step) {
        SimCommand.requireSweeps();
        if (html != null || breakAt != null || storage.isGiven()) {
            throw new ParameterException(
                    spec.commandLine(), "a step of a sweep takes none of --html, --break-at, --storage and --data");
        }
        PrintWriter out = spec.commandLine().getOut();
        Consumer<Throwable> onFailure = trace ? failure -> failure.printStackTrace(out) : failure -> {};
        Optional<PatchedRunner> bug = zoo.build(commandContext).map(PatchedRunner::new);
        long start = commandContext.nanoTime().getAsLong();
        ScenarioVerdict verdict = bug.map(it -> it.verdict(step, onFailure))
                .orElseGet(() -> new Sweeps().apply(step.toString(), onFailure));
        CampaignResult result = CampaignResult.ofOne(
                Sweeps.resultOf(step, verdict), commandContext.nanoTime().getAsLong() - start);
        LongFunction<String> replay = seed -> step.replayCommand();
        Function<Finding, String> command = finding -> CampaignJson.replayOf(finding, replay) + zoo.asArguments();
        if (json) {
            ObjectNode object = CampaignJson.of(result, replay).putNull("expected");
            result.findings().forEach(it -> object.withObject("/violations/0").put("replay", command.apply(it)));
            Json.print(out, object);
        } else {
            CampaignSummary summary = new CampaignSummary(out, new AnsiStyle(commandContext.colours()));
            out.println("Step " + step + ":");
            summary.printSweeps(result);
            result.findings().stream()
                    .findFirst()
                    .ifPresentOrElse(
                            it -> summary.printFinding(it, command.apply(it)),
                            () -> summary.printFindings(result, replay));
        }
        return result.isClean() ? ExitCode.CLEAN : ExitCode.FOUND;
    }

    private int run(Scenario scenario, RunStorage disks) {
        PrintWriter out = spec.commandLine().getOut();
        Runs runs = zoo.bug() == null
                ? (one, sink) -> CrashViolation.orViolation(disks.simulator(), one, sink)
                : zoo.runs(commandContext);
        UnusedInput unused = new UnusedInput(scenario);
        RunSink timeline = trace || breakAt != null || !what.isSeed() ? listener(unused) : null;
        boolean isRecorded = html != null || zoo.bug() != null;
        RunRecorder recorder = isRecorded ? new RunRecorder(timeline) : null;
        long start = commandContext.nanoTime().getAsLong();
        RunResult run = null;
        CampaignResult result;
        try {
            RunSink sink = isRecorded ? recorder : timeline;
            run = runs instanceof PatchedRunner bug
                    ? runPatched(bug, scenario, recorder)
                    : disks.simulator().run(scenario, sink);
            result = CampaignResult.ofOne(run, commandContext.nanoTime().getAsLong() - start);
        } catch (RuntimeException | AssertionError | StackOverflowError crash) {
            result = CampaignResult.ofCrash(
                    scenario.seed(), crash, commandContext.nanoTime().getAsLong() - start);
            if (trace) {
                crash.printStackTrace(out);
            }
        }
        if (!what.isSeed()) {
            unused.warnings().forEach(it -> spec.commandLine().getErr().println("seaworthy: warning: " + it));
        }
        if (html != null) {
            Optional<Violation> violation =
                    result.findings().stream().map(Finding::violation).findFirst();
            new RunReport(html, zoo, runs).write(scenario, recorder, violation, null);
        }
        print(disks, scenario, run == null || run.hash().isEmpty() ? null : run.hash(), runs, result);
        return result.isClean() ? ExitCode.CLEAN : ExitCode.FOUND;
    }

    private RunSink listener(UnusedInput unused) {
        TerminalEscaper shown = TerminalEscaper.onOutput();
        RunSink timeline = trace ? new Timeline(spec.commandLine().getOut(), shown) : (atNanos, event) -> {};
        RunSink both = (atNanos, event) -> {
            timeline.event(atNanos, event);
            unused.event(atNanos, event);
        };
        return breakAt == null
                ? both
                : new Breakpoint(
                        breakAt, both, line -> spec.commandLine().getErr().println(shown.line(line)));
    }

    /** A run with a bug, in another class loader. */
    private static RunResult runPatched(PatchedRunner runs, Scenario scenario, RunRecorder recorder) {
        ScenarioVerdict verdict = runs.verdict(scenario, recorder);
        RunEnded figures = recorder.recording().figures().orElse(new RunEnded("", 0, 0, 0, 0, 0, 0));
        return new RunResult(
                scenario.seed(),
                figures.hash(),
                figures.events(),
                figures.virtualNanos(),
                figures.elections(),
                figures.commits(),
                figures.operations(),
                figures.unknown(),
                verdict.faults(),
                PatchedRunner.violationOf(verdict),
                new TreeMap<>(),
                new TreeMap<>());
    }

    private void print(RunStorage disks, Scenario scenario, String hash, Runs runs, CampaignResult result) {
        PrintWriter out = spec.commandLine().getOut();
        LongFunction<String> replay =
                seed -> "./seaworthy replay " + what.asArguments() + zoo.asArguments() + storage.asArguments();
        if (json) {
            ObjectNode object = CampaignJson.of(result, replay);
            object.put("hash", hash);
            object.put(
                    "expected",
                    Reproduction.of(scenario, result).map(Reproduction::name).orElse(null));
            disks.addTo(object, disks.counts());
            Json.print(out, object);
            return;
        }
        if (trace) {
            out.println();
        }
        AnsiStyle paint = new AnsiStyle(commandContext.colours());
        CampaignSummary summary = new CampaignSummary(out, paint);
        TerminalEscaper shown = TerminalEscaper.onOutput();
        out.println(paint.bold("Seed " + scenario.seed()) + ", " + NumberFormats.count(scenario.nodes(), "node")
                + ", profile " + shown.line(scenario.profile()) + ":");
        if (hash != null) {
            summary.printTotals(result, disks.counts());
        }
        out.println("  hash   " + (hash == null ? "none: the run crashed" : hash));
        summary.printFindings(result, replay);
        String expected = shown.line(String.valueOf(scenario.expect()));
        Reproduction.of(scenario, result).ifPresent(reproduction -> {
            out.println();
            out.println(paint.bold(reproduction.description()) + " It was expected to violate " + expected + ".");
        });
        if (!result.isClean()) {
            out.println();
            out.println(shown.text(Evidence.withStory(TracedRun.of(runs, scenario))));
            String departures = Departures.sentence(scenario);
            if (!departures.isEmpty()) {
                out.println();
                out.println(shown.text(departures));
            }
        }
        disks.printKept(out);
    }
}
