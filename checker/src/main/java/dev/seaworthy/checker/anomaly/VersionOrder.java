package dev.seaworthy.checker.anomaly;

import static dev.seaworthy.checker.anomaly.Words.value;

import dev.seaworthy.checker.Analysis;
import dev.seaworthy.checker.Anomaly;
import dev.seaworthy.checker.Dependency.Kind;
import dev.seaworthy.checker.Model;
import dev.seaworthy.checker.Operation;
import dev.seaworthy.checker.Outcome;
import dev.seaworthy.checker.anomaly.Transactions.KeyHistory;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Checks transactions that read registers and write unique values to them.
 *
 * <p>A read does not reveal what was overwritten, so the order of a register's versions is only partly known. The
 * initial one is first. A transaction that reads one version and writes another makes them neighbors in a chain. A
 * chain precedes another if one of its transactions completed before one of the other's was invoked. If these
 * dependencies have no cycle, the search decides.
 */
public final class VersionOrder {
    private static final String PASSED = "every value read was committed, and the known dependencies have no cycle";

    /** How many transactions read a version. */
    public interface ReaderCounts {
        /** @param value the initial one, or the last that a transaction wrote to the key */
        int of(Object key, Object value);
    }

    /** Versions that follow each other directly, with the transactions that wrote and read them. */
    private static final class Chain {
        /** The blind write that begins it; null for the chain of the initial value. */
        final Access head;

        final List<Access> members = new ArrayList<>();
        Access completedFirst;
        Access invokedLast;

        Chain(Access head) {
            this.head = head;
        }

        void add(Access member) {
            members.add(member);
            if (completedFirst == null || member.transaction.completion() < completedFirst.transaction.completion()) {
                completedFirst = member;
            }
            if (invokedLast == null || member.node > invokedLast.node) {
                invokedLast = member;
            }
        }

        /** By when it had begun. */
        long begun() {
            return head == null ? Long.MIN_VALUE : completedFirst.transaction.completion();
        }
    }

    private final Transactions transactions;
    private final Object initial;

    /** By key and value. */
    private final Map<Object, Map<Object, List<Access>>> readers = new LinkedHashMap<>();

    private final Map<Access, Chain> chains = new LinkedHashMap<>();

    private VersionOrder(Transactions transactions, Object initial) {
        this.transactions = transactions;
        this.initial = initial;
    }

    /**
     * See {@link Analysis.Source}.
     *
     * @param initial the value of all registers; not null
     * @param reduce makes the model for the search, which may rely on every transaction taking effect
     */
    public static Analysis analyze(
            List<Operation> operations,
            Supplier<List<Operation>> failed,
            Object initial,
            Function<ReaderCounts, Model<?>> reduce) {
        VersionOrder order = new VersionOrder(new Transactions(operations, failed), initial);
        Analysis early = order.transactions.read(initial);
        if (early != null) {
            return early;
        }
        Anomaly anomaly = order.checkReads();
        // The first round has only the dependencies that are easy to follow.
        for (int round = 0; round < 2 && anomaly == null; round++) {
            DependencyGraph graph = new DependencyGraph(operations);
            for (KeyHistory key : order.transactions.keys) {
                order.addDependencies(key, graph, round > 0);
            }
            anomaly =
                    graph.sort() == null ? order.transactions.cycleIn(graph, order::reason, order::isByRealTime) : null;
        }
        return anomaly != null
                ? new Analysis.Refuted(anomaly)
                : new Analysis.Reduced(
                        PASSED,
                        reduce.apply((key, value) -> order.readersOf(key, value).size()),
                        order.effective());
    }

    private List<Access> readersOf(Object key, Object value) {
        return readers.get(key).getOrDefault(value, List.of());
    }

    private Anomaly checkReads() {
        for (KeyHistory key : transactions.keys) {
            Map<Object, List<Access>> byValue = new LinkedHashMap<>();
            readers.put(key.name(), byValue);
            for (Access reader : key.accesses()) {
                if (reader.read == null) {
                    continue;
                }
                byValue.computeIfAbsent(reader.read, value -> new ArrayList<>()).add(reader);
                if (!reader.read.equals(initial)) {
                    Anomaly anomaly = transactions.observe(key, reader, reader.read);
                    anomaly = anomaly != null ? anomaly : Transactions.checkNewest(key, reader, reader.read);
                    if (anomaly != null) {
                        return anomaly;
                    }
                }
            }
        }
        return null;
    }

    private void addDependencies(KeyHistory key, DependencyGraph graph, boolean byReaders) {
        List<Chain> all = new ArrayList<>(List.of(follow(key, null)));
        for (Access access : key.accesses()) {
            if (access.read == null && !access.written.isEmpty() && transactions.tookEffect(access.node)) {
                all.add(follow(key, access));
            }
        }
        readers.get(key.name()).forEach((value, ofValue) -> {
            List<Access> updaters = ofValue.stream()
                    .filter(it -> !it.written.isEmpty())
                    .limit(2)
                    .toList();
            for (Access reader : ofValue) {
                graph.add(
                        value.equals(initial) ? -1 : key.writers().get(value).node, reader.node, Kind.WR, key.number());
                updaters.forEach(next -> graph.add(reader.node, next.node, Kind.RW, key.number()));
            }
        });
        all.sort(Comparator.comparingLong(Chain::begun));
        orderChains(key, all, graph, byReaders);
    }

    private Chain follow(KeyHistory key, Access head) {
        Chain chain = new Chain(head);
        if (head != null) {
            chain.add(head);
        }
        for (Object value = head == null ? initial : head.lastWritten(); value != null; ) {
            List<Access> ofValue = readersOf(key.name(), value);
            value = null;
            for (Access reader : ofValue) {
                chain.add(reader);
                value = reader.written.isEmpty() ? value : reader.lastWritten();
            }
        }
        chain.members.forEach(member -> chains.put(member, chain));
        return chain;
    }

    /** @param all in the order in which they had begun */
    private static void orderChains(KeyHistory key, List<Chain> all, DependencyGraph graph, boolean byReaders) {
        // By time, the junction that follows the members of all chains that had begun then.
        TreeMap<Long, Integer> begun = new TreeMap<>();
        int junction = -1;
        for (int i = 0; i < all.size(); i++) {
            Chain chain = all.get(i);
            if (chain.head != null) {
                long invoked = (byReaders ? chain.invokedLast : chain.head).transaction.invocation();
                Map.Entry<Long, Integer> earlier = begun.lowerEntry(invoked);
                graph.add((earlier == null ? begun.firstEntry() : earlier).getValue(), chain.head.node, null, -1);
                // Few chains begin while another is current, unless that is a cycle already.
                for (int j = i + 1; j < all.size() && all.get(j).begun() < invoked; j++) {
                    precede(key, all.get(j), chain.head.node, graph);
                    if (chain.begun() < all.get(j).invokedLast.transaction.invocation()) {
                        break;
                    }
                }
            }
            junction = graph.addJunctionAfter(junction);
            precede(key, chain, junction, graph);
            begun.put(chain.begun(), junction);
        }
    }

    private static void precede(KeyHistory key, Chain chain, int node, DependencyGraph graph) {
        chain.members.forEach(it -> graph.add(it.node, node, it.written.isEmpty() ? Kind.RW : Kind.WW, key.number()));
    }

    private boolean isByRealTime(Access before, Access after) {
        return after.read == null && chains.get(before).head != null;
    }

    private String reason(KeyHistory key, Access before, Access after, Kind kind) {
        if (kind == Kind.WR) {
            return after + " read " + value(after.read) + " from " + key + ", which " + before + " wrote";
        }
        String first = kind == Kind.RW
                ? before + " read " + value(before.read) + " from " + key
                : before + " wrote " + value(before.lastWritten()) + " to " + key;
        String both = first + ", and " + after + " wrote the later version " + value(after.lastWritten());
        if (!isByRealTime(before, after)) {
            return both;
        }
        Access early = chains.get(before).completedFirst;
        Access late = early.transaction.precedes(after.transaction) ? after : chains.get(after).invokedLast;
        return both + " (" + early + ", which had " + value(versionOf(early)) + ", completed before " + late
                + ", which had " + value(versionOf(late)) + ", was invoked)";
    }

    private static Object versionOf(Access member) {
        return member.read == null ? member.lastWritten() : member.read;
    }

    /** The transactions that took effect. One of unknown outcome did so before the first of its readers completed. */
    private List<Operation> effective() {
        List<Operation> all = new ArrayList<>(transactions.operations);
        for (KeyHistory key : transactions.keys) {
            for (Access reader : key.accesses()) {
                Access writer = reader.read == null ? null : key.writers().get(reader.read);
                if (writer != null && writer.transaction.isInfo()) {
                    long end = Math.min(all.get(writer.node).completion(), reader.transaction.completion());
                    List<?> writes = MicroOperation.allOf(writer.transaction).stream()
                            .filter(part -> MicroOperation.of(part) != MicroOperation.READ)
                            .toList();
                    all.set(writer.node, writer.transaction.withEnd(writes, end, Outcome.OK));
                }
            }
        }
        all.removeIf(Operation::isInfo);
        return all;
    }
}
