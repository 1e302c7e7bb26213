package dev.seaworthy.checker.anomaly;

import static dev.seaworthy.checker.anomaly.Transactions.saw;
import static dev.seaworthy.checker.anomaly.Words.value;

import dev.seaworthy.checker.Analysis;
import dev.seaworthy.checker.AnomalyKind;
import dev.seaworthy.checker.Dependency.Kind;
import dev.seaworthy.checker.IsolationLevel;
import dev.seaworthy.checker.Keyword;
import dev.seaworthy.checker.Operation;
import dev.seaworthy.checker.anomaly.Transactions.KeyHistory;
import dev.seaworthy.checker.anomaly.Transactions.Read;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Decides transactions that read lists and append unique values to them.
 *
 * <p>The longest read of a list gives the order of its appends, and every other read must be a prefix of it. Appends
 * that no read has follow in any order. The dependency graph is therefore complete: every topological order of it is a
 * valid serial order.
 */
public final class AppendOrder implements Inference {
    private final Transactions transactions;

    /** By key, its longest read; null if it has none. */
    private final List<Read> longest = new ArrayList<>();

    AppendOrder(Transactions transactions) {
        this.transactions = transactions;
    }

    /** See {@link Analysis.Source}. */
    public static Analysis analyze(List<Operation> operations, Supplier<List<Operation>> failed) {
        Transactions transactions = new Transactions(operations, failed, null);
        return new IsolationAnalysis(transactions, new AppendOrder(transactions)).sortOrRefute();
    }

    private static int size(Read read) {
        return read == null ? 0 : ((List<?>) read.seen()).size();
    }

    private static Object element(Read read, int position) {
        return Keyword.absentIfNull(((List<?>) read.seen()).get(position));
    }

    @Override
    public void checkReads(KeyHistory key) {
        Read all = null;
        for (Read read : key.reads()) {
            all = size(read) > size(all) ? read : all;
        }
        longest.add(all);
        boolean isPossible = checkElements(key, all);
        for (Read read : key.reads()) {
            int same = 0;
            while (same < size(read) && element(read, same).equals(element(all, same))) {
                same++;
            }
            if (same < size(read) && checkElements(key, read) && isPossible) {
                reportIncompatible(key, read, all, same);
            }
            if (size(read) > read.own()) {
                transactions.checkNewest(key, read.reader(), element(read, size(read) - read.own() - 1));
            }
        }
    }

    /** Whether each element was appended, and follows those that its transaction appended before it. */
    private boolean checkElements(KeyHistory key, Read read) {
        Map<Access, Integer> seen = new LinkedHashMap<>();
        boolean isPossible = true;
        for (int i = 0; i < size(read); i++) {
            Object value = element(read, i);
            Access reader = read.reader();
            if (!transactions.observe(key, reader, value)) {
                isPossible = false;
                continue;
            }
            Access writer = key.writers().get(value);
            int position = seen.getOrDefault(writer, 0);
            if (position < writer.written.size() && writer.written.get(position).equals(value)) {
                seen.put(writer, position + 1);
                continue;
            }
            if (writer.written.indexOf(value) < position) {
                transactions.report(
                        key,
                        AnomalyKind.DUPLICATE_ELEMENT,
                        () -> saw(key, reader, value) + " twice.",
                        reader.transaction);
            } else {
                transactions.report(
                        key,
                        AnomalyKind.INCOMPATIBLE_ORDER,
                        () -> saw(key, reader, value) + ", but not after " + value(writer.written.get(position))
                                + ", which " + writer + " appended first.",
                        reader.transaction,
                        writer.transaction);
            }
            isPossible = false;
        }
        return isPossible;
    }

    private void reportIncompatible(KeyHistory key, Read one, Read other, int position) {
        transactions.report(
                key,
                AnomalyKind.INCOMPATIBLE_ORDER,
                () -> "Element " + (position + 1) + " of " + key + " is " + value(element(one, position)) + " for "
                        + one.reader() + ", but " + value(element(other, position)) + " for " + other.reader()
                        + ". Of two reads of a list, one is a prefix of the other.",
                one.reader().transaction,
                other.reader().transaction);
    }

    @Override
    public void addDependencies(KeyHistory key, DependencyGraph graph) {
        int[] writers = writersOf(key);
        int last = -1;
        for (int writer : writers) {
            graph.add(last, writer, Kind.WW, key.number());
            last = writer;
        }
        List<Access> unseen = unseenWriters(key, writers);
        int junction = graph.addJunction();
        int updaters = 0;
        for (Access writer : unseen) {
            graph.add(last, writer.node, Kind.WW, key.number());
            graph.add(junction, writer.node, Kind.RW, key.number());
            // Through the junction, it would precede itself. Two of its kind are a lost update already.
            if (writer.read instanceof List<?> read && read.size() == writers.length && updaters++ < 2) {
                unseen.forEach(other -> graph.add(writer.node, other.node, Kind.RW, key.number()));
            }
        }
        for (Read read : key.reads()) {
            int size = size(read) - read.own();
            int reader = read.reader().node;
            graph.add(size == 0 ? -1 : writers[size - 1], reader, Kind.WR, key.number());
            if (size < writers.length) {
                graph.add(reader, writers[size], Kind.RW, key.number());
            } else if (read.reader().written.isEmpty()) {
                graph.add(reader, junction, Kind.RW, key.number());
            }
        }
    }

    /** The nodes that have appended the elements of the longest read. */
    private int[] writersOf(KeyHistory key) {
        Read all = longest.get(key.number());
        int[] writers = new int[size(all)];
        Arrays.setAll(writers, i -> key.writers().get(element(all, i)).node);
        return writers;
    }

    private List<Access> unseenWriters(KeyHistory key, int[] writers) {
        int[] seen = writers.clone();
        Arrays.sort(seen);
        return key.accesses().stream()
                .filter(it -> !it.written.isEmpty() && transactions.tookEffect(it.node))
                .filter(it -> count(seen, it.node) < it.written.size())
                .toList();
    }

    /** How often a sorted array has a number. */
    private static int count(int[] sorted, int number) {
        int from = Arrays.binarySearch(sorted, number);
        int to = from;
        while (from > 0 && sorted[from - 1] == number) {
            from--;
        }
        while (to >= 0 && to < sorted.length && sorted[to] == number) {
            to++;
        }
        return to - from;
    }

    /** Only under snapshot isolation can two writers overlap. */
    @Override
    public List<Run> unorderedRuns(KeyHistory key, IsolationLevel level) {
        return level != IsolationLevel.SNAPSHOT_ISOLATION
                ? List.of()
                : unseenWriters(key, writersOf(key)).stream()
                        .map(it -> new Run(it.node, it.node, List.of()))
                        .toList();
    }

    @Override
    public String reason(KeyHistory key, Access before, Access after, Kind kind) {
        if (kind == Kind.WR) {
            return after + " read " + value(before.lastWritten()) + " from " + key + ", which " + before + " appended";
        } else if (kind == Kind.RW) {
            return before + " read " + key + " without " + value(after.lastWritten()) + ", which " + after
                    + " appended";
        }
        Read all = longest.get(key.number());
        int position = 0;
        while (!key.writers().get(element(all, position)).equals(before)) {
            position++;
        }
        boolean isSeen = ((List<?>) all.seen()).contains(after.lastWritten());
        return all.reader() + " read " + key + " with " + value(element(all, position)) + ", which " + before
                + " appended, " + (isSeen ? "before " : "but without ") + value(after.lastWritten()) + ", which "
                + after + " appended";
    }
}
