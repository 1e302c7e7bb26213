package dev.seaworthy.bench.checker;

import dev.seaworthy.checker.History;
import dev.seaworthy.checker.edn.EdnHistoryReader;
import dev.seaworthy.checker.model.Models;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Provides the histories to be decided. */
final class BenchHistories {
    private static final int SMALL = 1_000;
    private static final int[] OPERATIONS = {1_000, 3_000, 10_000, 30_000, 100_000, 300_000, 1_000_000};
    private static final int[] CLIENTS = {5, 10, 20, 50, 100};
    private static final int[] UNKNOWN_PERCENT = {0, 1, 5, 10, 20, 50};
    private static final int USUAL_CLIENTS = 10;

    private BenchHistories() {}

    /** The files listed in the folder's {@code verdicts.txt}, grouped by subfolder. */
    static List<BenchHistory> fromFolder(Path folder) throws IOException {
        List<BenchHistory> histories = new ArrayList<>();
        for (String line : Files.readAllLines(folder.resolve("verdicts.txt"))) {
            if (!line.isBlank()) {
                String[] words = line.trim().split("\\s+");
                History history = EdnHistoryReader.read(folder.resolve(words[0]));
                histories.add(new BenchHistory(
                        words[0],
                        words[0].replaceFirst("/.*", ""),
                        history,
                        Models.named(words[1], history).orElseThrow()));
            }
        }
        return histories;
    }

    /** Generated histories with varying numbers of operations, clients and unknown outcomes. */
    static List<BenchHistory> generated(int operationsMax) {
        List<BenchHistory> histories = new ArrayList<>();
        for (int operations : OPERATIONS) {
            if (operations <= operationsMax) {
                histories.add(
                        register("operations", operations, new GeneratedHistory(operations, USUAL_CLIENTS, 0, 1)));
            }
        }
        for (int clients : CLIENTS) {
            histories.add(register("concurrency", clients, new GeneratedHistory(SMALL, clients, 0, 2)));
        }
        for (int percent : UNKNOWN_PERCENT) {
            histories.add(register("unknown %", percent, new GeneratedHistory(SMALL, USUAL_CLIENTS, percent, 3)));
        }
        return histories;
    }

    private static BenchHistory register(String group, int value, GeneratedHistory generator) {
        return new BenchHistory(
                Integer.toString(value),
                group,
                generator.history(new SequentialObject.Register()),
                Models.casRegister());
    }
}
