package dev.seaworthy.bench.checker;

import dev.seaworthy.bench.machine.MachineCpuTime;
import dev.seaworthy.bench.machine.Spread;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;

/** Compares the times that the checker and Porcupine take to decide the same histories. They take turns on each. */
final class PorcupineComparison {
    @Option(
            names = "--porcupine",
            required = true,
            paramLabel = "PROGRAM",
            description = "Compare with Porcupine instead. The class ExternalChecker describes the input and output"
                    + " of this program.")
    private String porcupine;

    @Option(
            names = "--histories",
            paramLabel = "DIR",
            description = "With --porcupine: a folder whose verdicts.txt has a line PATH MODEL for each history."
                    + " Default: generated histories of a register.")
    private Path folder;

    @Option(
            names = "--operations",
            paramLabel = "N",
            description = "With --porcupine: of the longest generated history; default: 30000.")
    private int operationsMax = 30_000;

    @Option(names = "--limit", paramLabel = "SECONDS", description = "With --porcupine: its time limit; default: 5.")
    private int limitSeconds = 5;

    @Option(names = "--runs", paramLabel = "N", description = "With --porcupine: turns on each history; default: 3.")
    private int runs = 3;

    /** Returns whether the checkers agree on all histories that both have decided. */
    boolean run() throws IOException {
        List<BenchHistory> histories =
                folder == null ? BenchHistories.generated(operationsMax) : BenchHistories.fromFolder(folder);
        ExternalChecker other = new ExternalChecker(porcupine, limitSeconds);
        InProcessTimer.warmUp(histories);
        MachineCpuTime machine = MachineCpuTime.now();
        Map<String, List<List<CheckerComparison>>> turnsByGroup = new LinkedHashMap<>();
        boolean agree = true;
        for (int run = 0; run < runs; run++) {
            List<CheckerComparison> turn = new ArrayList<>();
            for (BenchHistory history : histories) {
                CheckerComparison result =
                        new CheckerComparison(history, InProcessTimer.measure(history), other.measure(history));
                turn.add(result);
                agree &= !result.disagrees();
                if (result.disagrees()
                        || run == 0 && (folder == null || !result.isComparable() || result.ratio() < 1)) {
                    print(result);
                }
            }
            turn.stream()
                    .collect(Collectors.groupingBy(it -> it.subject().group(), LinkedHashMap::new, Collectors.toList()))
                    .forEach((group, results) -> turnsByGroup
                            .computeIfAbsent(group, absent -> new ArrayList<>())
                            .add(results));
        }
        turnsByGroup.forEach(PorcupineComparison::summarize);
        System.out.printf(
                Locale.ROOT,
                "CPU steal %.0f %%%n",
                100 * MachineCpuTime.now().since(machine).stolenShare());
        return agree;
    }

    private static void print(CheckerComparison result) {
        System.out.printf(
                "%-12s %10s  %-16s %10s ms, Porcupine %10s, ratio %s%s%n",
                result.subject().group(),
                result.subject().name(),
                result.own().verdict(),
                result.own().format(),
                result.other().format(),
                result.shownRatio(),
                result.disagrees()
                        ? "; the verdicts differ: Porcupine says "
                                + result.other().verdict()
                        : "");
    }

    /** Counts only the histories that both checkers have decided. */
    private static void summarize(String group, List<List<CheckerComparison>> turns) {
        List<List<CheckerComparison>> decided = turns.stream()
                .map(turn ->
                        turn.stream().filter(CheckerComparison::isComparable).toList())
                .toList();
        if (decided.stream().anyMatch(List::isEmpty)) {
            System.out.printf("%-12s no history was decided by both%n", group);
            return;
        }
        System.out.printf(
                Locale.ROOT,
                "%-12s %.0f of %d histories: Porcupine takes %s times as long in the geometric mean, and %s in total%n",
                group,
                Spread.of(decided, List::size).min(),
                turns.get(0).size(),
                Spread.of(decided, PorcupineComparison::meanRatio),
                Spread.of(decided, PorcupineComparison::totalRatio));
    }

    private static double meanRatio(List<CheckerComparison> results) {
        return Math.exp(results.stream()
                .mapToDouble(it -> Math.log(it.ratio()))
                .average()
                .orElseThrow());
    }

    private static double totalRatio(List<CheckerComparison> results) {
        return results.stream().mapToDouble(it -> it.other().nanos()).sum()
                / results.stream().mapToDouble(it -> it.own().nanos()).sum();
    }
}
