package dev.seaworthy.checker.anomaly;

import static dev.seaworthy.checker.anomaly.Words.value;

import dev.seaworthy.checker.Analysis;
import dev.seaworthy.checker.Anomaly;
import dev.seaworthy.checker.Dependency.Kind;
import dev.seaworthy.checker.Keyword;
import dev.seaworthy.checker.Operation;
import dev.seaworthy.checker.anomaly.Transactions.KeyHistory;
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
 * that no read has follow in any order. The dependency graph is therefore complete: every topological order of it is
 * valid.
 */
public final class AppendOrder {
    private final Transactions transactions;

    /** By key, the access that read the longest list; null if none read it. */
    private final List<Access> longest = new ArrayList<>();

    private AppendOrder(Transactions transactions) {
        this.transactions = transactions;
    }

    /** See {@link Analysis.Source}. */
    public static Analysis analyze(List<Operation> operations, Supplier<List<Operation>> failed) {
        Transactions transactions = new Transactions(operations, failed);
        Analysis early = transactions.read(null);
        return early != null ? early : new AppendOrder(transactions).analyze();
    }

    private Analysis analyze() {
        for (KeyHistory key : transactions.keys) {
            Anomaly anomaly = checkReads(key);
            if (anomaly != null) {
                return new Analysis.Refuted(anomaly);
            }
        }
        DependencyGraph graph = new DependencyGraph(transactions.operations);
        transactions.keys.forEach(key -> addDependencies(key, graph));
        int[] order = graph.sort();
        return order == null
                ? new Analysis.Refuted(transactions.cycleIn(graph, this::reason, (before, after) -> false))
                : new Analysis.Ordered(Arrays.stream(order)
                        .filter(transactions::tookEffect)
                        .mapToObj(transactions.operations::get)
                        .toList());
    }

    private static int size(Access reader) {
        return reader == null ? 0 : ((List<?>) reader.read).size();
    }

    private static Object element(Access reader, int position) {
        return Keyword.absentIfNull(((List<?>) reader.read).get(position));
    }

    /** Returns an anomaly, or null. */
    private Anomaly checkReads(KeyHistory key) {
        Access all = null;
        for (Access access : key.accesses()) {
            all = access.read != null && size(access) > size(all) ? access : all;
        }
        longest.add(all);
        Anomaly anomaly = checkElements(key, all);
        for (Access reader : key.accesses()) {
            int size = reader.read == null ? 0 : size(reader);
            for (int i = 0; i < size && anomaly == null; i++) {
                if (!element(reader, i).equals(element(all, i))) {
                    Anomaly own = checkElements(key, reader);
                    anomaly = own != null ? own : incompatible(key, reader, all, i);
                }
            }
            if (anomaly == null && size > 0) {
                anomaly = Transactions.checkNewest(key, reader, element(reader, size - 1));
            }
        }
        return anomaly;
    }

    /** Checks that each element was appended, and follows those that its transaction appended before it. */
    private Anomaly checkElements(KeyHistory key, Access reader) {
        Map<Access, Integer> seen = new LinkedHashMap<>();
        for (int i = 0; i < size(reader); i++) {
            Object value = element(reader, i);
            Anomaly unwritten = transactions.observe(key, reader, value);
            if (unwritten != null) {
                return unwritten;
            }
            Access writer = key.writers().get(value);
            int position = seen.merge(writer, 1, Integer::sum) - 1;
            if (position < writer.written.size() && writer.written.get(position).equals(value)) {
                continue;
            }
            String saw = reader + " read " + value(value) + " from " + key;
            return writer.written.indexOf(value) < position
                    ? Anomaly.of("duplicate element", saw + " twice.", reader.transaction)
                    : Anomaly.of(
                            "incompatible order",
                            saw + ", but not after " + value(writer.written.get(position)) + ", which " + writer
                                    + " appended first.",
                            reader.transaction,
                            writer.transaction);
        }
        return null;
    }

    private static Anomaly incompatible(KeyHistory key, Access one, Access other, int position) {
        String sentence = "Element " + (position + 1) + " of " + key + " is " + value(element(one, position)) + " for "
                + one + ", but " + value(element(other, position)) + " for " + other
                + ". Of two reads of a list, one is a prefix of the other.";
        return Anomaly.of("incompatible order", sentence, one.transaction, other.transaction);
    }

    private void addDependencies(KeyHistory key, DependencyGraph graph) {
        Access all = longest.get(key.number());
        int[] writers = new int[size(all)];
        int last = -1;
        for (int i = 0; i < writers.length; i++) {
            writers[i] = key.writers().get(element(all, i)).node;
            graph.add(last, writers[i], Kind.WW, key.number());
            last = writers[i];
        }
        int[] seen = writers.clone();
        Arrays.sort(seen);
        List<Access> unseen = key.accesses().stream()
                .filter(it -> !it.written.isEmpty() && transactions.tookEffect(it.node))
                .filter(it -> count(seen, it.node) < it.written.size())
                .toList();
        int junction = graph.addJunctionAfter(-1);
        for (Access writer : unseen) {
            graph.add(last, writer.node, Kind.WW, key.number());
            graph.add(junction, writer.node, Kind.RW, key.number());
        }
        int updaters = 0;
        for (Access reader : key.accesses()) {
            if (reader.read == null) {
                continue;
            }
            int size = size(reader);
            graph.add(size == 0 ? -1 : writers[size - 1], reader.node, Kind.WR, key.number());
            if (size < writers.length) {
                graph.add(reader.node, writers[size], Kind.RW, key.number());
            } else if (reader.written.isEmpty()) {
                graph.add(reader.node, junction, Kind.RW, key.number());
            } else if (updaters++ < 2) {
                // Through the junction, it would precede itself. Two of its kind are a cycle already.
                unseen.forEach(writer -> graph.add(reader.node, writer.node, Kind.RW, key.number()));
            }
        }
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

    private String reason(KeyHistory key, Access before, Access after, Kind kind) {
        if (kind == Kind.WR) {
            return after + " read " + value(before.lastWritten()) + " from " + key + ", which " + before + " appended";
        } else if (kind == Kind.RW) {
            return before + " read " + key + " without " + value(after.lastWritten()) + ", which " + after
                    + " appended";
        }
        Access all = longest.get(key.number());
        int position = 0;
        while (!key.writers().get(element(all, position)).equals(before)) {
            position++;
        }
        boolean isSeen = ((List<?>) all.read).contains(after.lastWritten());
        return all + " read " + key + " with " + value(element(all, position)) + ", which " + before + " appended, "
                + (isSeen ? "before " : "but without ") + value(after.lastWritten()) + ", which " + after + " appended";
    }
}
