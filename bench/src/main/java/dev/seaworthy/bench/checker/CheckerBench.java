package dev.seaworthy.bench.checker;

import dev.seaworthy.bench.machine.MachineCpuTime;
import dev.seaworthy.bench.machine.Spread;
import dev.seaworthy.checker.Budget;
import dev.seaworthy.checker.Checker;
import dev.seaworthy.checker.History;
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

    private static byte[] file(String model, int operations, Verdict verdict) throws IOException {
        int lostAt = verdict == Verdict.LINEARIZABLE ? Integer.MAX_VALUE : operations / 4 * 3;
        SequentialObject object = model.equals("set")
                ? new SequentialObject.GrowingSet(operations, lostAt)
                : new SequentialObject.Lists(lostAt);
        StringBuilder text = new StringBuilder();
        EdnHistoryWriter.write(new GeneratedHistory(operations, CLIENTS, UNKNOWN_PERCENT, 1).history(object), text);
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }

    private static Run run(byte[] file, String model, Verdict expected) throws IOException {
        System.gc();
        long start = System.nanoTime();
        History history = EdnHistoryReader.read(model, new ByteArrayInputStream(file));
        long parsed = System.nanoTime();
        Verdict verdict = new Checker()
                .check(history, Models.named(model, history).orElseThrow(), Budget.GENEROUS)
                .verdict();
        if (verdict != expected) {
            throw new IllegalStateException("a history of a " + model + " is " + verdict + ", not " + expected);
        }
        return new Run((parsed - start) / 1e6, (System.nanoTime() - parsed) / 1e6);
    }
}
