package dev.seaworthy.cli.sim;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.seaworthy.cli.common.AnsiStyle;
import dev.seaworthy.cli.common.CommandContext;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.cli.common.Json;
import dev.seaworthy.cli.common.TerminalEscaper;
import dev.seaworthy.cli.zoo.ZooOption;
import dev.seaworthy.sim.RunResult;
import dev.seaworthy.sim.Violation;
import dev.seaworthy.sim.campaign.CampaignResult;
import dev.seaworthy.sim.campaign.CrashViolation;
import dev.seaworthy.sim.campaign.GroupRunner;
import dev.seaworthy.sim.group.GroupSimulator;
import dev.seaworthy.zoo.PatchedRunner;
import java.io.PrintWriter;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongFunction;

/** What {@code replay --groups} does. */
final class GroupReplay {
    private final CommandContext context;
    private final PrintWriter out;
    private final ZooOption zoo;
    private final GroupRunner runner;
    private final TerminalEscaper shown = TerminalEscaper.onOutput();

    GroupReplay(CommandContext context, PrintWriter out, ZooOption zoo) {
        this.context = context;
        this.out = out;
        this.zoo = zoo;
        runner = zoo.groupRunner(context);
    }

    /** Returns the exit code. */
    int replay(long seed, boolean trace, boolean json) {
        if (trace) {
            runner.verdict(seed, line -> out.println(shown.line(line)));
            out.println();
        }
        long start = context.nanoTime().getAsLong();
        RunResult run = run(seed);
        CampaignResult result = CampaignResult.ofOne(run, context.nanoTime().getAsLong() - start);
        LongFunction<String> replay = again -> "./seaworthy replay --groups " + again + zoo.asArguments();
        if (json) {
            ObjectNode object = CampaignJson.of(result, replay);
            Json.print(out, object.put("hash", run.hash().isEmpty() ? null : run.hash()));
        } else {
            print(run, result, replay);
        }
        return result.isClean() ? ExitCode.CLEAN : ExitCode.FOUND;
    }

    /** A run that crashes, or that is in another class loader, has a verdict but no figures. */
    private RunResult run(long seed) {
        RunResult[] completed = new RunResult[1];
        Optional<Violation> violation = runner instanceof GroupSimulator own
                ? CrashViolation.orViolation(() -> completed[0] = own.run(seed))
                : PatchedRunner.violationOf(runner.verdict(seed, null));
        return Objects.requireNonNullElseGet(
                completed[0], () -> new RunResult(seed, "", 0, 0, 0, 0, 0, 0, new TreeMap<>(), violation));
    }

    private void print(RunResult run, CampaignResult result, LongFunction<String> replay) {
        AnsiStyle paint = new AnsiStyle(context.colours());
        CampaignSummary summary = new CampaignSummary(out, paint);
        out.println(paint.bold("Seed " + run.seed()) + ", many groups:");
        if (!run.hash().isEmpty()) {
            summary.printTotals(result, Optional.empty());
            summary.hash(run.hash());
        }
        summary.printFindings(result, replay);
        if (!result.isClean()) {
            out.println();
            runner.explain(run.seed()).lines().map(shown::line).forEach(out::println);
        }
    }
}
