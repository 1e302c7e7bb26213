package dev.seaworthy.checker.anomaly;

import static dev.seaworthy.checker.anomaly.Words.value;

import dev.seaworthy.checker.Analysis;
import dev.seaworthy.checker.Dependency.Kind;
import dev.seaworthy.checker.IsolationLevel;
import dev.seaworthy.checker.Model;
import dev.seaworthy.checker.Operation;
import dev.seaworthy.checker.Outcome;
import dev.seaworthy.checker.anomaly.Transactions.KeyHistory;
import dev.seaworthy.checker.anomaly.Transactions.Read;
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
 * dependencies have no cycle, a search decides.
 */
public final class VersionOrder implements Inference {
    private static final String PASSED = "every value read was committed, and the known dependencies have no cycle";

    private static final IsolationLevel BY_REAL_TIME = IsolationLevel.STRICT_SERIALIZABLE;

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

        /** The value of its last version. */
        Object last;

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
            return completedFirst.transaction.completion();
        }
    }

    private final Transactions transactions;
    private final Object initial;

    /** By the number of the key, and by value. */
    private final List<Map<Object, List<Access>>> readers = new ArrayList<>();

    private final Map<Access, Chain> chains = new LinkedHashMap<>();

    /** Whether the times of all members order the chains, or only those of their heads, which are easier to follow. */
    private boolean ordersByReaders = true;

    VersionOrder(Transactions transactions) {
        this.transactions = transactions;
        initial = transactions.initial;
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
        Transactions transactions = new Transactions(operations, failed, initial);
        VersionOrder order = new VersionOrder(transactions);
        IsolationAnalysis analysis = new IsolationAnalysis(transactions, order);
        for (boolean byReaders : new boolean[] {false, true}) {
            order.ordersByReaders = byReaders;
            Analysis result = analysis.sortOrRefute();
            if (!(result instanceof Analysis.Ordered)) {
                return result;
            }
        }
        // The transactions of one partition have the same independent key, so the names differ.
        Map<Object, KeyHistory> byName = new LinkedHashMap<>();
        transactions.keys.forEach(key -> byName.put(key.name(), key));
        ReaderCounts counts =
                (name, value) -> order.readersOf(byName.get(name), value).size();
        return new Analysis.Reduced(PASSED, reduce.apply(counts), order.effective());
    }

    private List<Access> readersOf(KeyHistory key, Object value) {
        return readers.get(key.number()).getOrDefault(value, List.of());
    }

    @Override
    public void checkReads(KeyHistory key) {
        Map<Object, List<Access>> byValue = new LinkedHashMap<>();
        readers.add(byValue);
        for (Access reader : key.accesses()) {
            if (reader.read != null) {
                byValue.computeIfAbsent(reader.read, value -> new ArrayList<>()).add(reader);
            }
        }
        for (Read read : key.reads()) {
            if (!read.seen().equals(initial) && transactions.observe(key, read.reader(), read.seen())) {
                transactions.checkNewest(key, read.reader(), read.seen());
            }
        }
    }

    @Override
    public void addDependencies(KeyHistory key, DependencyGraph graph) {
        for (Read read : key.reads()) {
            if (!read.seen().equals(initial)) {
                graph.add(key.writers().get(read.seen()).node, read.reader().node, Kind.WR, key.number());
            }
        }
        for (List<Access> ofValue : readers.get(key.number()).values()) {
            ofValue.stream()
                    .filter(it -> !it.written.isEmpty())
                    .limit(2)
                    .forEach(next -> ofValue.forEach(it -> graph.add(it.node, next.node, Kind.RW, key.number())));
        }
        List<Chain> all = chainsOf(key);
        // Read committed allows a blind write between two versions of the first chain, so these are no overwrites.
        int junction = graph.addJunction();
        all.get(0).members.forEach(it -> graph.add(it.node, junction, Kind.RW, key.number()));
        List<Chain> later = all.subList(1, all.size());
        later.forEach(it -> graph.add(junction, it.head.node, Kind.RW, key.number()));
        later.sort(Comparator.comparingLong(Chain::begun));
        orderChains(key, later, graph);
    }

    /** That of the initial value is first. */
    private List<Chain> chainsOf(KeyHistory key) {
        List<Chain> all = new ArrayList<>(List.of(follow(key, null)));
        for (Access access : key.accesses()) {
            if (access.read == null && !access.written.isEmpty() && transactions.tookEffect(access.node)) {
                all.add(follow(key, access));
            }
        }
        return all;
    }

    @Override
    public List<Run> unorderedRuns(KeyHistory key, IsolationLevel level) {
        return chainsOf(key).stream()
                .map(chain -> new Run(
                        chain.head == null ? -1 : chain.head.node,
                        chain.last.equals(initial) ? -1 : key.writers().get(chain.last).node,
                        readersOf(key, chain.last).stream().map(it -> it.node).toList()))
                .toList();
    }

    private Chain follow(KeyHistory key, Access head) {
        Chain chain = new Chain(head);
        if (head != null) {
            chain.add(head);
        }
        for (Object value = head == null ? initial : head.lastWritten(); value != null; ) {
            List<Access> ofValue = readersOf(key, value);
            chain.last = value;
            value = null;
            for (Access reader : ofValue) {
                chain.add(reader);
                value = reader.written.isEmpty() ? value : reader.lastWritten();
            }
        }
        chain.members.forEach(member -> chains.put(member, chain));
        return chain;
    }

    /** @param all those of blind writes, in the order in which they had begun */
    private void orderChains(KeyHistory key, List<Chain> all, DependencyGraph graph) {
        // By time, the junction that follows the members of all chains that had begun then.
        TreeMap<Long, Integer> begun = new TreeMap<>();
        int junction = -1;
        for (int i = 0; i < all.size(); i++) {
            Chain chain = all.get(i);
            long invoked = (ordersByReaders ? chain.invokedLast : chain.head).transaction.invocation();
            Map.Entry<Long, Integer> earlier = begun.lowerEntry(invoked);
            graph.add(earlier == null ? -1 : earlier.getValue(), chain.head.node, Kind.WW, key.number(), BY_REAL_TIME);
            // Few chains begin while another is current, unless that is a cycle already.
            for (int j = i + 1; j < all.size() && all.get(j).begun() < invoked; j++) {
                precede(key, all.get(j), chain.head.node, graph);
                if (chain.begun() < all.get(j).invokedLast.transaction.invocation()) {
                    break;
                }
            }
            int next = graph.addJunction();
            graph.add(junction, next, Kind.WW, key.number(), BY_REAL_TIME);
            junction = next;
            precede(key, chain, junction, graph);
            begun.put(chain.begun(), junction);
        }
    }

    private static void precede(KeyHistory key, Chain chain, int node, DependencyGraph graph) {
        for (Access member : chain.members) {
            graph.add(member.node, node, member.written.isEmpty() ? Kind.RW : Kind.WW, key.number(), BY_REAL_TIME);
        }
    }

    private boolean isByRealTime(Access before, Access after) {
        return after.read == null && chains.get(before).head != null;
    }

    @Override
    public String reason(KeyHistory key, Access before, Access after, Kind kind) {
        if (kind == Kind.WR) {
            return after + " read " + value(before.lastWritten()) + " from " + key + ", which " + before + " wrote";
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
