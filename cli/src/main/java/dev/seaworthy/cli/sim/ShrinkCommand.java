package dev.seaworthy.cli.sim;

import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.CommandContext;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.cli.common.JobsOption;
import dev.seaworthy.cli.zoo.ZooOption;
import dev.seaworthy.sim.campaign.Runs;
import dev.seaworthy.sim.report.RunRecorder;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.scenario.ScenarioJson;
import dev.seaworthy.sim.schedule.ClusterSchedule;
import dev.seaworthy.sim.shrink.ShrinkResult;
import dev.seaworthy.sim.shrink.Shrinker;
import dev.seaworthy.sim.story.Story;
import dev.seaworthy.sim.story.TracedRun;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code seaworthy shrink}: the smallest scenario that fails as this one does. */
@Command(
        name = "shrink",
        description = "Reduce a failing scenario to the smallest one that still fails in the same way.",
        footer = "0 shrunk, 1 the scenario does not fail, 2 bad usage or a scenario that cannot be read.")
public final class ShrinkCommand implements Callable<Integer> {
    private final CommandContext commandContext;

    @Spec
    private CommandSpec spec;

    @Mixin
    private ScenarioArgument what;

    @Option(
            names = {"-o", "--out"},
            paramLabel = "FILE",
            description = "Write the small scenario to this file; default: standard output, which then "
                    + "contains nothing else.")
    private Path out;

    @Option(
            names = "--html",
            paramLabel = "REPORT.html",
            description = "Write the run of the small scenario as one HTML file, which can itself be replayed.")
    private Path html;

    @Mixin
    private ZooOption zoo;

    @Mixin
    private JobsOption jobs;

    public ShrinkCommand(CommandContext commandContext) {
        this.commandContext = commandContext;
    }

    @Override
    public Integer call() {
        int threads = jobs.threads(commandContext);
        Optional<ClusterSchedule> schedule = what.schedule(spec.commandLine());
        if (schedule.isPresent()) {
            return new ScheduleCommands(commandContext, spec.commandLine(), zoo, html)
                    .shrink(schedule.get(), this::write);
        }
        Scenario scenario = what.scenario(commandContext, spec.commandLine());
        Runs runs = zoo.runs(commandContext);
        PrintWriter err = spec.commandLine().getErr();
        ShrinkProgressLine line =
                new ShrinkProgressLine(err, commandContext.nanoTime(), commandContext.errorIsTerminal());
        Optional<ShrinkResult> shrunk;
        try (ParallelCandidateSearch probe = new ParallelCandidateSearch(threads)) {
            shrunk = new Shrinker(runs, probe, line, Shrinker.TRIES_MAX).shrink(scenario);
        } finally {
            line.erase();
        }
        if (shrunk.isEmpty()) {
            err.println("seed " + scenario.seed() + " does not fail: there is nothing to shrink");
            err.flush();
            return ExitCode.FOUND;
        }
        Scenario small = shrunk.get().scenario();
        write(ScenarioJson.write(small));
        line.summary(scenario, shrunk.get(), Story.of(TracedRun.of(runs, small)));
        if (html != null) {
            RunRecorder recorder = new RunRecorder(null);
            new RunReport(html, zoo, runs).write(small, recorder, runs.run(small, recorder), scenario);
        }
        return ExitCode.CLEAN;
    }

    private void write(String json) {
        if (out == null) {
            spec.commandLine().getOut().println(json.strip());
            return;
        }
        try {
            Files.writeString(out, json);
        } catch (IOException failure) {
            throw new BadInputException("cannot write to " + out + ": " + failure.getMessage(), failure);
        }
    }
}
