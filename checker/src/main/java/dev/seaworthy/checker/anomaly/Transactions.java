package dev.seaworthy.checker.anomaly;

import static dev.seaworthy.checker.anomaly.Words.id;
import static dev.seaworthy.checker.anomaly.Words.value;

import dev.seaworthy.checker.Analysis;
import dev.seaworthy.checker.Anomaly;
import dev.seaworthy.checker.Dependency;
import dev.seaworthy.checker.Dependency.Kind;
import dev.seaworthy.checker.Keyword;
import dev.seaworthy.checker.Operation;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Supplier;

/**
 * Transactions by the keys that they access, and the anomalies that lists and registers have in common. Methods that
 * look for an anomaly return null if there is none. Not thread-safe.
 *
 * <p>A transaction of unknown outcome is left out unless one of its writes was read: no answer depends on it.
 */
final class Transactions {
    /** The accesses to one key, in order of invocation, and the one that wrote each value. */
    record KeyHistory(int number, Object name, List<Access> accesses, Map<Object, Access> writers) {
        Access accessOf(int node) {
            return accesses.stream().filter(it -> it.node == node).findFirst().orElseThrow();
        }

        @Override
        public String toString() {
            return "key " + value(name);
        }
    }

    /** Puts a dependency between two accesses into words. */
    interface Reasons {
        String of(KeyHistory key, Access before, Access after, Kind kind);
    }

    final List<Operation> operations;
    final List<KeyHistory> keys = new ArrayList<>();

    private final Supplier<List<Operation>> failed;
    private final BitSet observed = new BitSet();

    Transactions(List<Operation> operations, Supplier<List<Operation>> failed) {
        this.operations = operations;
        this.failed = failed;
    }

    /**
     * Fills in the keys. Returns the result if a value is written twice, or a transaction contradicts itself.
     *
     * @param initial the value of a register; null for lists
     */
    Analysis read(Object initial) {
        Map<Object, KeyHistory> byName = new LinkedHashMap<>();
        for (int node = 0; node < operations.size(); node++) {
            Operation transaction = operations.get(node);
            for (Object part : MicroOperation.allOf(transaction)) {
                KeyHistory key = byName.computeIfAbsent(MicroOperation.key(part), this::addKey);
                List<Access> accesses = key.accesses();
                if (accesses.isEmpty() || accesses.get(accesses.size() - 1).node != node) {
                    accesses.add(new Access(node, transaction));
                }
                Access access = accesses.get(accesses.size() - 1);
                Object value = MicroOperation.value(part);
                if (MicroOperation.of(part) != MicroOperation.READ) {
                    access.write(value);
                    if (key.writers().put(value, access) != null || value.equals(initial)) {
                        return new Analysis.Skipped(key + " gets the value " + value(value) + " more than once");
                    }
                } else if (transaction.isOk()
                        && !(initial == null ? readList(access, MicroOperation.elements(part)) : read(access, value))) {
                    String sentence = access + " read " + value(value) + " from " + key
                            + ", which contradicts its own earlier reads and writes.";
                    return new Analysis.Refuted(Anomaly.of("internal inconsistency", sentence, transaction));
                }
            }
        }
        return null;
    }

    private KeyHistory addKey(Object name) {
        keys.add(new KeyHistory(keys.size(), name, new ArrayList<>(), new LinkedHashMap<>()));
        return keys.get(keys.size() - 1);
    }

    private static boolean readList(Access access, List<?> elements) {
        int size = elements.size() - access.written.size();
        for (int i = 0; i < access.written.size(); i++) {
            if (size < 0 || !access.written.get(i).equals(Keyword.absentIfNull(elements.get(size + i)))) {
                return false;
            }
        }
        return readExternal(access, access.written.isEmpty() ? elements : elements.subList(0, size));
    }

    private static boolean read(Access access, Object value) {
        return access.written.isEmpty() ? readExternal(access, value) : value.equals(access.lastWritten());
    }

    private static boolean readExternal(Access access, Object value) {
        if (access.read == null) {
            access.read = value;
            return true;
        }
        return access.read.equals(value);
    }

    /** Notes that an access saw a value, which some transaction must have written. */
    Anomaly observe(KeyHistory key, Access reader, Object value) {
        Access writer = key.writers().get(value);
        if (writer != null) {
            observed.set(writer.node);
            return null;
        }
        String saw = reader + " read " + value(value) + " from " + key;
        for (Operation transaction : failed.get()) {
            for (Object part : MicroOperation.allOf(transaction)) {
                if (MicroOperation.of(part) != MicroOperation.READ
                        && !reader.transaction.precedes(transaction)
                        && MicroOperation.key(part).equals(key.name())
                        && MicroOperation.value(part).equals(value)) {
                    String sentence = saw + ", although " + id(transaction) + ", which wrote it, failed."
                            + Words.failedAdvice(transaction);
                    return Anomaly.of("G1a (aborted read)", sentence, reader.transaction, transaction);
                }
            }
        }
        return Anomaly.of("garbage read", saw + ", but no transaction had written that.", reader.transaction);
    }

    /** Checks the newest value that an access saw from outside, which has a writer. */
    static Anomaly checkNewest(KeyHistory key, Access reader, Object value) {
        Access writer = key.writers().get(value);
        String saw = reader + " read " + value(value) + " from " + key;
        if (writer.equals(reader)) {
            return Anomaly.of("future read", saw + " before it wrote that itself.", reader.transaction);
        } else if (!writer.lastWritten().equals(value)) {
            String sentence = saw + ", but not " + value(writer.lastWritten()) + ", which " + writer
                    + " wrote after that value in the same transaction.";
            return Anomaly.of("G1b (intermediate read)", sentence, reader.transaction, writer.transaction);
        }
        return null;
    }

    /** Whether a transaction must have taken effect; final once all reads have been observed. */
    boolean tookEffect(int node) {
        return operations.get(node).isOk() || observed.get(node);
    }

    /**
     * The anomaly of a graph that cannot be sorted.
     *
     * @param isByRealTime whether only real time gives the order of the versions that two accesses have
     */
    Anomaly cycleIn(DependencyGraph graph, Reasons reasons, BiPredicate<Access, Access> isByRealTime) {
        boolean needsRealTime = false;
        List<Dependency> cycle = new ArrayList<>();
        boolean isLostUpdate = true;
        List<DependencyGraph.Step> steps = graph.cycle();
        for (DependencyGraph.Step step : steps) {
            Operation before = operations.get(step.before());
            Operation after = operations.get(step.after());
            if (step.kind() == Kind.REALTIME) {
                cycle.add(Dependency.inRealTime(before, after));
                isLostUpdate = false;
                needsRealTime = true;
                continue;
            }
            KeyHistory key = keys.get(step.key());
            Access first = key.accessOf(step.before());
            Access second = key.accessOf(step.after());
            needsRealTime |= step.kind() != Kind.WR && isByRealTime.test(first, second);
            isLostUpdate &= first.read != null && first.read.equals(second.read);
            isLostUpdate &= step.key() == steps.get(0).key();
            cycle.add(new Dependency(before, after, step.kind(), reasons.of(key, first, second, step.kind())));
        }
        String name = needsRealTime ? nameOf(cycle) + "-realtime" : nameOf(cycle);
        return Anomaly.ofCycle(isLostUpdate ? "P4 (lost update)" : name, cycle);
    }

    private static String nameOf(List<Dependency> cycle) {
        List<Kind> kinds = cycle.stream().map(Dependency::kind).toList();
        int antiDependencies = 0;
        boolean adjacent = false;
        for (int i = 0; i < kinds.size(); i++) {
            antiDependencies += kinds.get(i) == Kind.RW ? 1 : 0;
            adjacent |= kinds.get(i) == Kind.RW && kinds.get((i + 1) % kinds.size()) == Kind.RW;
        }
        if (antiDependencies == 0) {
            return kinds.contains(Kind.WR) ? "G1c" : "G0";
        }
        return antiDependencies == 1 ? "G-single" : adjacent ? "G2-item" : "G-nonadjacent";
    }
}
