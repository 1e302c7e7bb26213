package dev.seaworthy.cli.sim;

import dev.seaworthy.cli.common.AnsiStyle;
import dev.seaworthy.cli.common.NumberFormats;
import dev.seaworthy.cli.common.TerminalEscaper;
import dev.seaworthy.cli.common.TwoColumnTable;
import dev.seaworthy.cli.disk.DirectoryCounts;
import dev.seaworthy.sim.campaign.CampaignResult;
import dev.seaworthy.sim.campaign.Finding;
import dev.seaworthy.sim.campaign.Totals;
import dev.seaworthy.sim.oracle.ghost.Check;
import dev.seaworthy.sim.story.Story;
import dev.seaworthy.sweep.SweepStep;
import dev.seaworthy.sweep.Sweeps;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.LongFunction;

/** A campaign's result for people: two columns, then what broke. */
public record CampaignSummary(PrintWriter out, AnsiStyle style) {
    private static final int VIOLATIONS_SHOWN_MAX = 5;

    /** Fewer seeds miss most probes. */
    private static final int PROBES_SEEDS_MIN = 100;

    private static final String INDENT = "  ";

    /** Prints the totals, and what was done with directories, where disks were such. */
    void printTotals(CampaignResult result, Optional<DirectoryCounts> directories) {
        TwoColumnTable columns = counts(result.totals());
        directories.ifPresent(counts -> directories(columns, counts));
        columns.row("wall time", NumberFormats.duration(result.wallNanos()));
        columns.row("events per second", Math.round(result.eventsPerSecond()));
        columns.row("  and core", Math.round(result.eventsPerSecondPerCore()));
        columns.row("seeds per second and core", NumberFormats.rate(result.seedsPerSecondPerCore()));
        columns.row("violations", result.violations());
        columns.print(out);
        probes(result.totals());
    }

    private void probes(Totals totals) {
        if (totals.seeds() < PROBES_SEEDS_MIN || totals.probes().isEmpty()) {
            return;
        }
        List<String> missed = totals.probesNeverHit();
        out.println(INDENT + "probes never hit: " + missed.size() + " of "
                + totals.probes().size());
        missed.forEach(name -> out.println(INDENT + INDENT + name));
    }

    /** Prints what the checks with exemptions have judged and excused. */
    void printCases(Totals totals) {
        out.println();
        out.println("Cases judged, and excused:");
        TwoColumnTable columns = new TwoColumnTable();
        totals.cases()
                .headMap(Check.CELL)
                .forEach((name, count) -> columns.row(name.replaceFirst(".*?" + Check.SEPARATOR, INDENT), count));
        columns.print(out);
    }

    /** Prints the totals of what ran at several times or on several machines. */
    public void printSum(CampaignResult result) {
        TwoColumnTable columns = counts(result.totals());
        columns.row("time at work", NumberFormats.duration(result.busyNanos()));
        columns.row("events per second and core", Math.round(result.eventsPerSecondPerCore()));
        columns.row("seeds per second and core", NumberFormats.rate(result.seedsPerSecondPerCore()));
        columns.row("violations", result.violations());
        columns.print(out);
        probes(result.totals());
        hash(result.totals().hash());
    }

    /** Prints the hash that identifies these runs. */
    void hash(String hash) {
        out.println(INDENT + "hash   " + hash);
    }

    private static TwoColumnTable counts(Totals totals) {
        TwoColumnTable columns = new TwoColumnTable();
        columns.row("seeds", totals.seeds());
        // The timeline of one run numbers other events than these.
        columns.row(totals.seeds() == 1 ? "simulator steps" : "events", totals.events());
        columns.row("virtual time", NumberFormats.duration(totals.virtualNanos()));
        columns.row("elections", totals.elections());
        columns.row("commits", totals.commits());
        columns.row("operations checked", totals.operations());
        columns.row("  of unknown outcome", totals.unknownOperations());
        columns.row(
                "faults injected",
                totals.faults().values().stream().mapToLong(Long::longValue).sum());
        totals.faults().forEach((kind, count) -> {
            if (count > 0) {
                columns.row(INDENT + kind.replace('_', ' '), count);
            }
        });
        sweeps(columns, totals);
        return columns;
    }

    /** Prints the totals of sweeps that ran without scenarios. */
    void printSweeps(CampaignResult result) {
        TwoColumnTable columns = new TwoColumnTable();
        sweeps(columns, result.totals());
        columns.row("wall time", NumberFormats.duration(result.wallNanos()));
        columns.row("violations", result.violations());
        columns.print(out);
    }

    private static void sweeps(TwoColumnTable columns, Totals totals) {
        SortedMap<String, Long> steps = Sweeps.stepsIn(totals);
        if (!steps.isEmpty()) {
            columns.row(
                    "steps of sweeps",
                    steps.values().stream().mapToLong(Long::longValue).sum());
            steps.forEach((sweep, count) -> columns.row(INDENT + sweep, count));
        }
    }

    private static void directories(TwoColumnTable columns, DirectoryCounts counts) {
        columns.row("storage", "LevelDB");
        columns.row(INDENT + "directories", counts.directories());
        columns.row(INDENT + "opened after a power failure", counts.powerFailures());
        columns.row(INDENT + "batches lost in those", counts.lostBatches());
        columns.row(INDENT + "torn tails cut", counts.tornTails());
        columns.row(INDENT + "opened after a kill", counts.kills());
    }

    /** Prints the findings of the seeds that have run, if any have, and then what is missing. */
    void printVerdict(CampaignResult result, List<String> missing, LongFunction<String> replay) {
        if (result.totals().seeds() > 0 || missing.isEmpty()) {
            printFindings(result, replay);
        }
        if (!missing.isEmpty()) {
            out.println();
            out.println(style.bold("Not complete:"));
            missing.forEach(line -> out.println(INDENT + line));
        }
    }

    /** Prints the first findings, and how each is seen again. */
    public void printFindings(CampaignResult result, LongFunction<String> replay) {
        if (result.isClean()) {
            out.println();
            out.println(style.green("No violation."));
            return;
        }
        result.findings().stream().limit(VIOLATIONS_SHOWN_MAX).forEach(finding -> printFinding(finding, replay));
        long hidden = result.violations()
                - Math.min(VIOLATIONS_SHOWN_MAX, result.findings().size());
        if (hidden > 0) {
            out.println();
            out.println("and " + NumberFormats.count(hidden, "more violation") + ".");
        }
    }

    /** Prints one finding, and how it is seen again. */
    public void printFinding(Finding finding, LongFunction<String> replay) {
        printFinding(finding, CampaignJson.replayOf(finding, replay));
    }

    void printFinding(Finding finding, String replay) {
        TerminalEscaper shown = TerminalEscaper.onOutput();
        out.println();
        out.println(style.red("VIOLATION") + " "
                + style.bold(finding.violation().property()) + " in "
                + SweepStep.of(finding.violation()).map(step -> "step " + step).orElse("seed " + finding.seed())
                + (finding.violation().atNanos() > 0
                        ? " at " + NumberFormats.millis(finding.violation().atNanos()) + " ms"
                        : ""));
        out.println(INDENT
                + shown.text(
                        SweepStep.of(finding.violation()).isPresent()
                                ? finding.violation().story()
                                : Story.headline(finding.violation())));
        out.println(INDENT + style.dim("replay: ") + shown.text(replay));
    }
}
