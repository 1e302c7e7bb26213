package dev.seaworthy.checker.anomaly;

import static dev.seaworthy.checker.anomaly.Words.id;

import dev.seaworthy.checker.Anomaly;
import dev.seaworthy.checker.AnomalyKind;
import dev.seaworthy.checker.Operation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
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
        TreeMap<Long, Sums> invoked = sums(Operation::invocation, it -> true);
        TreeMap<Long, Sums> completed = sums(Operation::completion, it -> true);
        // The bounds on the initial value, with the reads that have set them.
        Entry atLeast = new Entry(null, initial == null ? Long.MIN_VALUE : initial);
        Entry atMost = new Entry(null, initial == null ? Long.MAX_VALUE : initial);
        reads.sort(Comparator.comparingLong(it -> it.operation().completion()));
        for (Entry read : reads) {
            Sums possible = invoked.floorEntry(read.operation().completion()).getValue();
            Sums certain = sumsBefore(read, completed);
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
        Anomaly stale = neverDecreases() ? checkMonotonic() : null;
        boolean isInitialKnown = atLeast.amount() == atMost.amount();
        return stale != null || !isInitialKnown ? stale : checkUnknown(atLeast.amount());
    }

    /**
     * A change of unknown outcome takes effect at most once, so earlier reads may have used it up. This follows the
     * least increase and the least decrease by such changes that explain the reads so far, as if they were divisible.
     */
    private Anomaly checkUnknown(long initial) {
        TreeMap<Long, Sums> invoked = sums(Operation::invocation, Operation::isOk);
        TreeMap<Long, Sums> completed = sums(Operation::completion, Operation::isOk);
        TreeMap<Long, Sums> unknown = sums(Operation::invocation, Operation::isInfo);
        // By the completion of a read, what must have taken effect until then.
        TreeMap<Long, Sums> used = new TreeMap<>();
        used.put(Long.MIN_VALUE, new Sums(0, 0));
        for (Entry read : reads) {
            Sums before = sumsBefore(read, used);
            Sums certain = sumsBefore(read, completed);
            Sums possible = invoked.floorEntry(read.operation().completion()).getValue();
            long change = Math.subtractExact(read.amount(), initial);
            long low = Math.subtractExact(change, Math.addExact(certain.least(), possible.most()));
            long high = Math.subtractExact(change, Math.addExact(certain.most(), possible.least()));
            long most = Math.max(before.most(), Math.subtractExact(low, before.least()));
            long least = Math.min(before.least(), Math.subtractExact(high, most));
            Sums available = unknown.floorEntry(read.operation().completion()).getValue();
            if (most > available.most() || least < available.least()) {
                String sentence = id(read.operation()) + " read " + read.amount() + " for " + subject
                        + ". With the earlier reads, that needs "
                        + (most > available.most()
                                ? "increases of " + most + " by changes of unknown outcome, but those add up to "
                                        + available.most()
                                : "decreases of " + -least + " by changes of unknown outcome, but those add up to "
                                        + -available.least())
                        + '.';
                return AnomalyKind.OUT_OF_BOUNDS.of(sentence, read.operation());
            }
            Sums all = used.lastEntry().getValue();
            used.put(read.operation().completion(), new Sums(Math.min(all.least(), least), Math.max(all.most(), most)));
        }
        return null;
    }

    private static Sums sumsBefore(Entry read, TreeMap<Long, Sums> sums) {
        return sums.floorEntry(Math.max(read.operation().invocation(), Long.MIN_VALUE + 1) - 1)
                .getValue();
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
                return AnomalyKind.STALE_READ.of(sentence, read.operation(), first);
            }
            if (greatest.isEmpty()
                    || read.amount() > greatest.lastEntry().getValue().amount()) {
                greatest.put(read.operation().completion(), read);
            }
        }
        return null;
    }

    /** By time, the sums of the negative and of the positive changes that were invoked, or that had completed. */
    private TreeMap<Long, Sums> sums(ToLongFunction<Operation> time, Predicate<Operation> counts) {
        List<Entry> sorted = new ArrayList<>(changes);
        sorted.removeIf(it -> !counts.test(it.operation()));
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
        return AnomalyKind.OUT_OF_BOUNDS.of(sentence, operations.toArray(Operation[]::new));
    }
}
