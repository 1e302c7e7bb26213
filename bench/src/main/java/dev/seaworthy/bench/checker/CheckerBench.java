package dev.seaworthy.bench.checker;

import dev.seaworthy.bench.machine.MachineCpuTime;
import dev.seaworthy.bench.machine.Spread;
import dev.seaworthy.checker.Budget;
import dev.seaworthy.checker.CheckResult;
import dev.seaworthy.checker.Checker;
import dev.seaworthy.checker.History;
import dev.seaworthy.checker.IsolationChecker;
import dev.seaworthy.checker.IsolationLevel;
import dev.seaworthy.checker.Verdict;
import dev.seaworthy.checker.edn.EdnHistoryReader;
import dev.seaworthy.checker.edn.EdnHistoryWriter;
import dev.seaworthy.checker.model.Models;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.Function;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;

/** {@code checker}: times Jepsen's set and list-append workloads, against parsing and against a tenth of their size. */
@Command(
        name = "checker",
        mixinStandardHelpOptions = true,
        description =
                "How fast the checker decides histories of sets and lists, or those of registers beside Porcupine.")
public final class CheckerBench implements Callable<Integer> {
    private static final int OPERATIONS = 100_000;
    private static final int CLIENTS = 20;
    private static final int UNKNOWN_PERCENT = 5;
    private static final int WARM_UP_RUNS = 4;
    private static final int RUNS = 7;
    private static final int LEVEL_RUNS = 5;

    private record Run(double parseMillis, double decideMillis) {}

    @ArgGroup(exclusive = false)
    private PorcupineComparison comparison;

    @Override
    public Integer call() throws IOException {
        if (comparison != null) {
            return comparison.run() ? 0 : 1;
        }
        System.out.printf(
                Locale.ROOT,
                "%,d operations of %d clients, %d %% timeouts, in %d MB of heap:%n",
                OPERATIONS,
                CLIENTS,
                UNKNOWN_PERCENT,
                Runtime.getRuntime().maxMemory() >> 20);
        MachineCpuTime machine = MachineCpuTime.now();
        for (String model : List.of("set", "list-append")) {
            print(model, Verdict.LINEARIZABLE);
            print(model, Verdict.NOT_LINEARIZABLE);
        }
        printLevels("strictly serializable", 0);
        printLevels("with snapshot isolation", 2);
        double stolenShare = MachineCpuTime.now().since(machine).stolenShare();
        System.out.printf(Locale.ROOT, "the host kept %.0f %% of the time%n", 100 * stolenShare);
        return 0;
    }

    private static void print(String model, Verdict verdict) throws IOException {
        byte[] small = file(model, OPERATIONS / 10, verdict);
        byte[] large = file(model, OPERATIONS, verdict);
        List<Run> ofSmall = new ArrayList<>();
        List<Run> ofLarge = new ArrayList<>();
        for (int run = -WARM_UP_RUNS; run < RUNS; run++) {
            ofSmall.add(run(small, model, verdict));
            ofLarge.add(run(large, model, verdict));
        }
        ofSmall.subList(0, WARM_UP_RUNS).clear();
        ofLarge.subList(0, WARM_UP_RUNS).clear();
        System.out.printf(
                Locale.ROOT,
                "  %-12s %-16s %4.0f ms, %s times the parsing, %s times a tenth%n",
                model,
                verdict,
                Spread.of(ofLarge, Run::decideMillis).median(),
                Spread.of(ofLarge, it -> it.decideMillis() / it.parseMillis()),
                Spread.ofRatios(ofLarge, ofSmall, Run::decideMillis));
    }

    private static void printLevels(String title, int lag) throws IOException {
        System.out.println("list-append, " + title + ":");
        byte[] file = file(new SequentialObject.Lists(Integer.MAX_VALUE, lag), OPERATIONS);
        for (IsolationLevel level : IsolationLevel.values()) {
            boolean holds = lag == 0 || !level.includes(IsolationLevel.SERIALIZABLE);
            Verdict verdict = holds ? Verdict.LINEARIZABLE : Verdict.NOT_LINEARIZABLE;
            List<Run> runs = new ArrayList<>();
            for (int run = -1; run < LEVEL_RUNS; run++) {
                runs.add(run(
                        file,
                        verdict,
                        history -> new IsolationChecker()
                                .check(history, Models.listAppend(), level, Budget.GENEROUS)
                                .checkResult()));
            }
            runs.remove(0);
            System.out.printf(
                    Locale.ROOT,
                    "  %-28s %-8s %4.0f ms, %s times the parsing%n",
                    level.word(),
                    holds ? "holds" : "violated",
                    Spread.of(runs, Run::decideMillis).median(),
                    Spread.of(runs, it -> it.decideMillis() / it.parseMillis()));
        }
    }

    private static byte[] file(String model, int operations, Verdict verdict) throws IOException {
        int lostAt = verdict == Verdict.LINEARIZABLE ? Integer.MAX_VALUE : operations / 4 * 3;
        SequentialObject object = model.equals("set")
                ? new SequentialObject.GrowingSet(operations, lostAt)
                : new SequentialObject.Lists(lostAt, 0);
        return file(object, operations);
    }

    private static byte[] file(SequentialObject object, int operations) throws IOException {
        StringBuilder text = new StringBuilder();
        EdnHistoryWriter.write(new GeneratedHistory(operations, CLIENTS, UNKNOWN_PERCENT, 1).history(object), text);
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }

    private static Run run(byte[] file, String model, Verdict expected) throws IOException {
        return run(
                file,
                expected,
                history -> new Checker()
                        .check(history, Models.named(model, history).orElseThrow(), Budget.GENEROUS));
    }

    private static Run run(byte[] file, Verdict expected, Function<History, CheckResult> check) throws IOException {
        System.gc();
        long start = System.nanoTime();
        History history = EdnHistoryReader.read("history", new ByteArrayInputStream(file));
        long parsed = System.nanoTime();
        Verdict verdict = check.apply(history).verdict();
        if (verdict != expected) {
            throw new IllegalStateException("a history is " + verdict + ", not " + expected);
        }
        return new Run((parsed - start) / 1e6, (System.nanoTime() - parsed) / 1e6);
    }
}
