package dev.seaworthy.bench.checker;

import dev.seaworthy.bench.machine.Spread;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code checker}: how fast the checker reads and decides histories, optionally compared with another checker. */
@Command(
        name = "checker",
        mixinStandardHelpOptions = true,
        description =
                "How fast the checker reads and decides histories, beside Porcupine if a command for it is given.")
public final class CheckerBench implements Callable<Integer> {
    private static final String SKIPPED =
            "Porcupine: skipped, because --porcupine is not set; the class ExternalChecker"
                    + " describes the input and output of that command.";
    private static final double BYTES_PER_MEGABYTE = 1 << 20;
    private static final double NANOS_PER_MILLI = 1e6;
    private static final long COUNTED_FROM_NANOS = 1_000_000;
    private static final int RUNS = 3;

    @Option(names = "--histories", paramLabel = "DIR", description = "Histories to decide: a folder with verdicts.txt.")
    private Path histories;

    @Option(names = "--recorded-only", description = "Measure only the histories of --histories.")
    private boolean recordedOnly;

    @Option(names = "--workloads-only", description = "Measure only the generated sets and lists.")
    private boolean workloadsOnly;

    @Option(
            names = "--porcupine",
            paramLabel = "COMMAND",
            description = "A command that has Porcupine decide a history.")
    private String porcupine;

    @Option(names = "--limit", paramLabel = "SECONDS", description = "When Porcupine gives up; default: 10.")
    private int limitSeconds = 10;

    @Option(
            names = "--operations",
            paramLabel = "N",
            description = "How long the longest generated history is; default: 1,000,000.")
    private int operationsMax = 1_000_000;

    @Option(names = "--rounds", paramLabel = "N", description = "The best of at least N rounds counts; default: 3.")
    private int rounds = 3;

    @Spec
    private CommandSpec spec;

    private final PrintStream out = System.out;

    @Override
    public Integer call() throws IOException {
        if (recordedOnly && histories == null) {
            throw new ParameterException(spec.commandLine(), "--recorded-only needs --histories");
        }
        if (!recordedOnly) {
            WorkloadSpeed.print(out);
        }
        if (workloadsOnly) {
            return 0;
        }
        if (porcupine == null) {
            out.println(SKIPPED);
        }
        if (histories != null) {
            measureRecorded(BenchHistories.fromFolder(histories));
        }
        if (!recordedOnly) {
            new ReadingSpeed(operationsMax).print(out);
            List<BenchHistory> curves = BenchHistories.generated(operationsMax);
            new InProcessTimer(rounds).warmUp(curves);
            summarize(decide(curves, true));
        }
        return 0;
    }

    /** Prints each run, then the median and range of each group's ratio. The checkers take turns on every history. */
    private void measureRecorded(List<BenchHistory> recorded) throws IOException {
        new InProcessTimer(rounds).warmUp(recorded);
        Map<String, List<Double>> ratios = new LinkedHashMap<>();
        for (int run = 0; run < RUNS; run++) {
            List<CheckerComparison> duels = decide(recorded, false);
            summarize(duels);
            byGroup(duels.stream().filter(CheckerComparison::isComparable).toList())
                    .forEach((group, compared) -> ratios.computeIfAbsent(group, absent -> new ArrayList<>())
                            .add(geometricMean(compared)));
        }
        out.println();
        ratios.forEach((group, runs) ->
                out.printf("%-12s %s times Porcupine's speed%n", group, Spread.of(runs, Double::doubleValue)));
    }

    private List<CheckerComparison> decide(List<BenchHistory> contests, boolean print) throws IOException {
        InProcessTimer clock = new InProcessTimer(rounds);
        List<CheckerComparison> duels = new ArrayList<>();
        if (print) {
            out.printf(
                    "%n%-12s %10s  %-16s %12s %10s %14s %10s%n",
                    "curve", "at", "verdict", "ms", "MB", "Porcupine ms", "ratio");
        }
        for (BenchHistory contest : contests) {
            TimedVerdict own = clock.measure(contest);
            TimedVerdict other =
                    porcupine == null ? null : new ExternalChecker(porcupine, limitSeconds).measure(contest);
            CheckerComparison duel = new CheckerComparison(contest, own, other);
            duels.add(duel);
            if (print) {
                out.printf(
                        Locale.ROOT,
                        "%-12s %10s  %-16s %12s %10.1f %14s %10s%n",
                        contest.group(),
                        contest.name(),
                        own.verdict(),
                        own.format(),
                        own.bytes() / BYTES_PER_MEGABYTE,
                        other == null ? "-" : other.format(),
                        duel.shownRatio());
            }
        }
        return duels;
    }

    private static Map<String, List<CheckerComparison>> byGroup(List<CheckerComparison> duels) {
        Map<String, List<CheckerComparison>> groups = new LinkedHashMap<>();
        duels.forEach(duel -> groups.computeIfAbsent(duel.contest().group(), group -> new ArrayList<>())
                .add(duel));
        return groups;
    }

    private static double geometricMean(List<CheckerComparison> compared) {
        return Math.exp(compared.stream()
                .mapToDouble(duel -> Math.log(duel.ratio()))
                .average()
                .orElse(0));
    }

    private void summarize(List<CheckerComparison> duels) {
        out.printf(
                "%n%-12s %8s %8s %12s %14s %10s %10s%n",
                "group", "files", "unknown", "total ms", "Porcupine ms", "ratio", "geo. mean");
        byGroup(duels).forEach(this::summarize);
        List<CheckerComparison> slower =
                duels.stream().filter(CheckerBench::isSlower).toList();
        for (CheckerComparison duel : slower) {
            out.println("slower than Porcupine: " + duel.contest().name() + ", "
                    + duel.own().format() + " ms and " + duel.other().format() + " ms");
        }
        for (CheckerComparison duel : duels) {
            if (duel.disagrees()) {
                out.println("the verdicts differ: " + duel.contest().name() + " is "
                        + duel.own().verdict() + ", says Porcupine "
                        + duel.other().verdict());
            }
        }
    }

    private static boolean isSlower(CheckerComparison duel) {
        return duel.isComparable()
                && duel.own().nanos() > COUNTED_FROM_NANOS
                && duel.own().nanos() > duel.other().nanos();
    }

    private void summarize(String group, List<CheckerComparison> duels) {
        List<CheckerComparison> compared =
                duels.stream().filter(CheckerComparison::isComparable).toList();
        long unknown = duels.stream().filter(duel -> !duel.own().decided()).count();
        long own = (compared.isEmpty() ? duels : compared)
                .stream().mapToLong(duel -> duel.own().nanos()).sum();
        long other = compared.stream().mapToLong(duel -> duel.other().nanos()).sum();
        double mean = geometricMean(compared);
        out.printf(
                Locale.ROOT,
                "%-12s %8d %8d %12.3f %14s %10s %10s%n",
                group,
                duels.size(),
                unknown,
                own / NANOS_PER_MILLI,
                compared.isEmpty() ? "-" : String.format(Locale.ROOT, "%.3f", other / NANOS_PER_MILLI),
                compared.isEmpty() ? "-" : String.format(Locale.ROOT, "%.1f", (double) other / own),
                compared.isEmpty() ? "-" : String.format(Locale.ROOT, "%.1f", mean));
    }
}
