package dev.seaworthy.checker.anomaly;

import static dev.seaworthy.checker.anomaly.Words.id;

import dev.seaworthy.checker.Anomaly;
import dev.seaworthy.checker.Operation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/**
 * Checks that each read of a number lies between the least and the greatest sum that its changes allow: those that had
 * completed count, and those under way may. Not thread-safe.
 */
public final class BalanceBounds {
    /** A change by this amount, or a read of it. */
    private record Entry(Operation operation, long amount) {}

    /** From when on the changes may have added up to so little or so much. */
    private record Sums(long least, long most) {}

    private final String subject;
    private final List<Entry> changes = new ArrayList<>();
    private final List<Entry> reads = new ArrayList<>();
    private final List<Entry> failed = new ArrayList<>();

    /** @param subject the number in words, such as "account 3" */
    public BalanceBounds(String subject) {
        this.subject = subject;
    }

    /** Adds an operation that may have changed the number. */
    public void addChange(Operation operation, long amount) {
        changes.add(new Entry(operation, amount));
    }

    /** Adds a change that is recorded as failed. */
    public void addFailed(Operation operation, long amount) {
        failed.add(new Entry(operation, amount));
    }

    /** Adds a completed read. */
    public void addRead(Operation operation, long value) {
        reads.add(new Entry(operation, value));
    }

    /**
     * Returns the anomaly of the first read that is out of bounds, or null.
     *
     * @param initial null if it is unknown, so that only the reads restrict it
     * @throws ArithmeticException if a sum exceeds 64 bits
     */
    public Anomaly check(Long initial) {
        TreeMap<Long, Sums> invoked = sums(Operation::invocation);
        TreeMap<Long, Sums> completed = sums(Operation::completion);
        // The bounds on the initial value, with the reads that have set them.
        Entry atLeast = new Entry(null, initial == null ? Long.MIN_VALUE : initial);
        Entry atMost = new Entry(null, initial == null ? Long.MAX_VALUE : initial);
        reads.sort(Comparator.comparingLong(it -> it.operation().completion()));
        for (Entry read : reads) {
            Sums possible = invoked.floorEntry(read.operation().completion()).getValue();
            Sums certain = completed
                    .floorEntry(Math.max(read.operation().invocation(), Long.MIN_VALUE + 1) - 1)
                    .getValue();
            long low = Math.subtractExact(read.amount(), Math.addExact(certain.least(), possible.most()));
            long high = Math.subtractExact(read.amount(), Math.addExact(certain.most(), possible.least()));
            if (low > atMost.amount()) {
                return outOfBounds(read, atMost.operation(), Math.subtractExact(low, atMost.amount()));
            } else if (high < atLeast.amount()) {
                return outOfBounds(read, atLeast.operation(), Math.subtractExact(high, atLeast.amount()));
            }
            atLeast = low > atLeast.amount() ? new Entry(read.operation(), low) : atLeast;
            atMost = high < atMost.amount() ? new Entry(read.operation(), high) : atMost;
        }
        return neverDecreases() ? checkMonotonic() : null;
    }

    /** Whether no change is negative. */
    public boolean neverDecreases() {
        return changes.stream().allMatch(it -> it.amount() >= 0);
    }

    private Anomaly checkMonotonic() {
        TreeMap<Long, Entry> greatest = new TreeMap<>();
        for (Entry read : reads) {
            Map.Entry<Long, Entry> earlier =
                    greatest.lowerEntry(read.operation().invocation());
            if (earlier != null && earlier.getValue().amount() > read.amount()) {
                Operation first = earlier.getValue().operation();
                String sentence = id(read.operation()) + " read " + read.amount() + " for " + subject + " after "
                        + id(first) + " had read " + earlier.getValue().amount() + ", and nothing decreases it.";
                return Anomaly.of("stale read", sentence, read.operation(), first);
            }
            if (greatest.isEmpty()
                    || read.amount() > greatest.lastEntry().getValue().amount()) {
                greatest.put(read.operation().completion(), read);
            }
        }
        return null;
    }

    /** By time, the sums of the negative and of the positive changes that were invoked, or that had completed. */
    private TreeMap<Long, Sums> sums(ToLongFunction<Operation> time) {
        List<Entry> sorted = new ArrayList<>(changes);
        sorted.sort(Comparator.comparingLong(it -> time.applyAsLong(it.operation())));
        TreeMap<Long, Sums> sums = new TreeMap<>();
        Sums last = new Sums(0, 0);
        sums.put(Long.MIN_VALUE, last);
        for (Entry change : sorted) {
            last = new Sums(
                    Math.addExact(last.least(), Math.min(0, change.amount())),
                    Math.addExact(last.most(), Math.max(0, change.amount())));
            sums.put(time.applyAsLong(change.operation()), last);
        }
        return sums;
    }

    /** @param reference the read that has fixed the bound; null if that follows from the initial value */
    private Anomaly outOfBounds(Entry read, Operation reference, long excess) {
        List<Operation> operations = new ArrayList<>(List.of(read.operation()));
        String sentence = id(read.operation()) + " read " + read.amount() + " for " + subject + ", which was at "
                + (excess > 0 ? "most " : "least ") + (read.amount() - excess) + " then. That follows from "
                + (reference == null ? "the initial value" : "what " + id(reference) + " read")
                + " and the changes, however those that overlap the reads or have an unknown outcome are placed.";
        if (reference != null) {
            operations.add(reference);
        }
        for (int i = failed.size() - 1; i >= 0; i--) {
            Operation change = failed.get(i).operation();
            if (failed.get(i).amount() == excess && !read.operation().precedes(change)) {
                operations.add(change);
                sentence += " The failed " + id(change) + " would explain the difference." + Words.failedAdvice(change);
                break;
            }
        }
        return new Anomaly("read out of bounds", sentence, operations, List.of());
    }
}
