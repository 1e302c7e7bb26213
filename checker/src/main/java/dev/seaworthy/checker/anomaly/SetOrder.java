package dev.seaworthy.checker.anomaly;

import static dev.seaworthy.checker.anomaly.Words.id;
import static dev.seaworthy.checker.anomaly.Words.value;

import dev.seaworthy.checker.Analysis;
import dev.seaworthy.checker.Anomaly;
import dev.seaworthy.checker.AnomalyKind;
import dev.seaworthy.checker.Dependency;
import dev.seaworthy.checker.Dependency.Kind;
import dev.seaworthy.checker.Keyword;
import dev.seaworthy.checker.Operation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Decides a set that only grows, and to which no value is added twice.
 *
 * <p>Its reads took effect in the order of their sizes, and each add just before the smallest read that has its value.
 * That divides the operations into stages, within which any order will do. The history is linearizable exactly if no
 * operation completed before one of an earlier stage was invoked.
 */
public final class SetOrder {
    /** An operation with its place. */
    private static final class Staged {
        final Operation operation;

        /** Twice the size of a read; for an add, one less than that of {@link #firstRead}. */
        long stage = Long.MAX_VALUE;

        /** For an add, the smallest read with its value, and the latest that was examined. */
        Staged firstRead;

        Staged lastRead;

        Staged(Operation operation) {
            this.operation = operation;
        }

        boolean isRead() {
            return operation.function().equals("read");
        }

        List<?> values() {
            return operation.output() == null ? List.of() : (List<?>) operation.output();
        }
    }

    private final List<Staged> all = new ArrayList<>();
    private final List<Staged> reads = new ArrayList<>();
    private final Map<Object, Staged> adds;
    private final Supplier<List<Operation>> failed;

    private SetOrder(int size, Supplier<List<Operation>> failed) {
        adds = new LinkedHashMap<>(2 * size);
        this.failed = failed;
    }

    /** Maelstrom's workload of broadcasts is a set by another name. */
    public static boolean isAdd(Operation operation) {
        return operation.function().equals("add") || operation.function().equals("broadcast");
    }

    /** See {@link Analysis.Source}. */
    public static Analysis analyze(List<Operation> operations, Supplier<List<Operation>> failed) {
        SetOrder set = new SetOrder(operations.size(), failed);
        for (Operation operation : operations) {
            Staged staged = new Staged(operation);
            set.all.add(staged);
            if (staged.isRead()) {
                staged.stage = 2L * staged.values().size();
                set.reads.add(staged);
            } else if (!isAdd(operation) || Boolean.FALSE.equals(operation.output())) {
                return new Analysis.Skipped("the set has operations other than reads and adds of new values");
            } else if (set.adds.put(Keyword.absentIfNull(operation.input()), staged) != null) {
                return new Analysis.Skipped(value(operation.input()) + " is added more than once");
            }
        }
        set.reads.sort(Comparator.comparingLong(it -> it.stage));
        for (int i = 0; i < set.reads.size(); i++) {
            Anomaly anomaly = set.examine(set.reads.get(i), i == 0 ? null : set.reads.get(i - 1));
            if (anomaly != null) {
                return new Analysis.Refuted(anomaly);
            }
        }
        return set.order();
    }

    /** Gives the new values of a read their stage. Returns an anomaly, or null. */
    private Anomaly examine(Staged read, Staged smaller) {
        Staged newest = null;
        int known = 0;
        for (Object value : read.values()) {
            Staged add = adds.get(Keyword.absentIfNull(value));
            if (add == null) {
                return neverAdded(read.operation, value);
            } else if (read.equals(add.lastRead)) {
                String sentence = id(read.operation) + " read " + value(value) + " twice.";
                return AnomalyKind.DUPLICATE_ELEMENT.of(sentence, read.operation);
            }
            add.lastRead = read;
            if (add.firstRead == null) {
                add.firstRead = read;
                add.stage = read.stage - 1;
                newest = add;
            } else {
                known++;
            }
        }
        if (smaller == null || known == smaller.values().size()) {
            return null;
        }
        Staged missing = addsOf(smaller)
                .filter(it -> !read.equals(it.lastRead))
                .findFirst()
                .orElseThrow();
        return Anomaly.ofCycle(
                AnomalyKind.INCOMPATIBLE_READS.word,
                List.of(saw(missing, smaller), missed(smaller, newest), saw(newest, read), missed(read, missing)));
    }

    private Stream<Staged> addsOf(Staged read) {
        return read.values().stream().map(it -> adds.get(Keyword.absentIfNull(it)));
    }

    private Anomaly neverAdded(Operation read, Object value) {
        String saw = id(read) + " read " + value(value);
        for (Operation add : failed.get()) {
            if (isAdd(add) && Objects.equals(add.input(), value) && !read.precedes(add)) {
                String sentence = saw + ", although its add, " + id(add) + ", failed." + Words.failedAdvice(add);
                return AnomalyKind.G1A.of(sentence, read, add);
            }
        }
        return AnomalyKind.UNEXPECTED_ELEMENT.of(saw + ", which is impossible: it was never added before that.", read);
    }

    private Analysis order() {
        all.removeIf(it -> it.operation.isInfo() && it.firstRead == null);
        all.sort(Comparator.comparingLong(it -> it.stage));
        Staged latest = null;
        for (Staged next : all) {
            if (latest == null || next.operation.invocation() > latest.operation.invocation()) {
                latest = next;
            } else if (next.operation.precedes(latest.operation)) {
                return new Analysis.Refuted(againstRealTime(latest, next));
            }
        }
        return new Analysis.Ordered(all.stream().map(it -> it.operation).toList());
    }

    /** The operation of the later stage has completed before that of the earlier stage was invoked. */
    private Anomaly againstRealTime(Staged earlier, Staged later) {
        List<Dependency> cycle = new ArrayList<>();
        Staged read = earlier.isRead() ? earlier : earlier.firstRead;
        if (!earlier.isRead() && later.isRead()) {
            cycle.add(saw(earlier, later));
        } else {
            Staged add = later.isRead()
                    ? addsOf(later)
                            .filter(it -> it.stage > read.stage)
                            .findFirst()
                            .orElseThrow()
                    : later;
            if (!earlier.isRead()) {
                cycle.add(saw(earlier, read));
            }
            cycle.add(missed(read, add));
            if (later.isRead()) {
                cycle.add(saw(add, later));
            }
        }
        cycle.add(Dependency.inRealTime(later.operation, earlier.operation));
        AnomalyKind kind;
        if (earlier.isRead()) {
            kind = later.isRead() || later.firstRead != null ? AnomalyKind.STALE_READ : AnomalyKind.LOST_ELEMENT;
        } else {
            kind = later.isRead() ? AnomalyKind.EARLY_READ : AnomalyKind.REORDERED_ADDS;
        }
        return Anomaly.ofCycle(kind.word, cycle);
    }

    private static Dependency saw(Staged add, Staged read) {
        return between(add.operation, read.operation, Kind.WR);
    }

    private static Dependency missed(Staged read, Staged add) {
        return between(read.operation, add.operation, Kind.RW);
    }

    private static Dependency between(Operation before, Operation after, Kind kind) {
        Operation add = kind == Kind.WR ? before : after;
        String read = kind == Kind.WR ? id(after) + " read " : id(before) + " did not read ";
        return new Dependency(before, after, kind, read + value(add.input()) + ", which " + id(add) + " added");
    }
}
