package dev.seaworthy.cli.sim;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.seaworthy.cli.common.CommandContext;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.cli.common.Folders;
import dev.seaworthy.cli.common.Json;
import dev.seaworthy.cli.common.NumberFormats;
import dev.seaworthy.cli.common.TerminalEscaper;
import dev.seaworthy.cli.zoo.ZooOption;
import dev.seaworthy.sim.Violation;
import dev.seaworthy.sim.event.Violated;
import dev.seaworthy.sim.report.Recording;
import dev.seaworthy.sim.report.ReportPage;
import dev.seaworthy.sim.report.RunFindings;
import dev.seaworthy.sim.report.RunRecorder;
import dev.seaworthy.sim.report.RunSubject;
import dev.seaworthy.sim.schedule.ClusterSchedule;
import dev.seaworthy.sim.schedule.Explorer;
import dev.seaworthy.sim.schedule.ReplayResult;
import dev.seaworthy.sim.schedule.ScheduleJson;
import dev.seaworthy.sim.schedule.ScheduleShrinker;
import dev.seaworthy.sim.story.Story;
import dev.seaworthy.sim.story.TracedRun;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import picocli.CommandLine;

/** What {@code replay} and {@code shrink} do if their file holds a schedule. */
final class ScheduleCommands {
    private final CommandLine command;
    private final ZooOption zoo;
    private final Explorer explorer;
    private final Path html;

    /** @param html where to write the report; null for none */
    ScheduleCommands(CommandContext context, CommandLine command, ZooOption zoo, Path html) {
        this.command = command;
        this.zoo = zoo;
        this.html = html;
        explorer = zoo.explorer(context);
    }

    /** Returns the exit code. */
    int replay(ClusterSchedule schedule, boolean trace, boolean json) {
        PrintWriter out = command.getOut();
        RunRecorder recorder = new RunRecorder(trace ? new Timeline(out, TerminalEscaper.onOutput()) : null);
        ReplayResult replayed = run(schedule, recorder);
        Optional<Reproduction> reproduction = reproduction(schedule, replayed);
        if (json) {
            ObjectNode object = Json.object();
            object.put("moves", replayed.made().moves().size());
            object.put("skipped", replayed.skipped().size());
            object.set("violation", json(replayed.violated()));
            object.put("expected", reproduction.map(Reproduction::name).orElse(null));
            Json.print(out, object);
        } else {
            out.println(
                    (trace ? "\n" : "") + "Schedule for " + schedule.shape().describe() + "; move n is shown at n ms:");
            list(out, replayed.made());
            replayed.skipped().forEach(move -> out.println("Skipped, because it was not possible: " + move));
            out.println();
            reproduction.ifPresent(it -> out.println(it.description() + " It was expected to violate "
                    + TerminalEscaper.onOutput().line(schedule.expect()) + "."));
            out.println(replayed.violated() == null ? "No violation." : story(replayed, recorder));
        }
        return replayed.violated() == null ? ExitCode.CLEAN : ExitCode.FOUND;
    }

    /** Hands the small schedule's text to {@code writer}, and returns the exit code. */
    int shrink(ClusterSchedule schedule, Consumer<String> writer) {
        PrintWriter err = command.getErr();
        ReplayResult failed = explorer.replay(schedule, null);
        if (failed.violated() == null) {
            err.println("the schedule does not fail: there is nothing to shrink");
            err.flush();
            return ExitCode.FOUND;
        }
        RunRecorder recorder = new RunRecorder(null);
        ReplayResult small = run(ScheduleShrinker.shrink(explorer, failed).made(), recorder);
        writer.accept(ScheduleJson.write(small.made()));
        err.println("Kept " + small.made().moves().size() + " of "
                + NumberFormats.count(schedule.moves().size(), "move") + "; each is needed.");
        err.println(story(small, recorder));
        err.flush();
        return ExitCode.CLEAN;
    }

    static void list(PrintWriter out, ClusterSchedule schedule) {
        for (int i = 0; i < schedule.moves().size(); i++) {
            out.printf(Locale.ROOT, "%4d  %s%n", i + 1, schedule.moves().get(i));
        }
    }

    /** A violation as JSON; null for none. */
    static ObjectNode json(Violated violated) {
        return violated == null
                ? null
                : Json.object()
                        .put("property", violated.property())
                        .put("code", violated.code())
                        .put("story", violated.story().words());
    }

    private ReplayResult run(ClusterSchedule schedule, RunRecorder recorder) {
        ReplayResult replayed = explorer.replay(schedule, recorder);
        if (html != null) {
            Recording recording = recorder.recording();
            String again = "./seaworthy replay " + html + zoo.asArguments();
            RunFindings findings = new RunFindings(
                    RunSubject.of(schedule, recording), violation(replayed), again, zoo.bug(), List.of(), List.of());
            Folders.write(html, ReportPage.of(recording, findings));
        }
        return replayed;
    }

    private static String story(ReplayResult replayed, RunRecorder recorder) {
        return TerminalEscaper.onOutput()
                .text(Story.of(
                        new TracedRun(violation(replayed), recorder.recording().run())));
    }

    private static Optional<Violation> violation(ReplayResult replayed) {
        long atNanos = replayed.made().moves().size() * ReplayResult.MOVE_NANOS;
        return Optional.ofNullable(replayed.violated()).map(violated -> new Violation(violated, atNanos));
    }

    private static Optional<Reproduction> reproduction(ClusterSchedule schedule, ReplayResult replayed) {
        if (schedule.expect().isEmpty()) {
            return Optional.empty();
        }
        if (replayed.violated() == null) {
            return Optional.of(Reproduction.PASSES);
        }
        boolean same = replayed.made().expect().equals(schedule.expect());
        return Optional.of(same ? Reproduction.STILL_FAILS : Reproduction.FAILS_DIFFERENTLY);
    }
}
