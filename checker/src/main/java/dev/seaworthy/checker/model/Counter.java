package dev.seaworthy.checker.model;

import dev.seaworthy.checker.Analysis;
import dev.seaworthy.checker.Model;
import dev.seaworthy.checker.Operation;
import dev.seaworthy.checker.OperationKind;
import dev.seaworthy.checker.anomaly.BalanceBounds;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * A counter. {@code add} adds a whole number, which may be negative; {@code read} returns the count. A number returned
 * by an add is the sum, unless the answers of the history only repeat the arguments. Each key is a separate counter.
 *
 * @param answersRepeat whether the answer to an add is its argument and proves nothing
 */
record Counter(boolean answersRepeat, Long initial) implements KeyedModel<Long>, Analysis.Source, Analysis.Commutative {
    Counter(boolean answersRepeat) {
        this(answersRepeat, 0L);
    }

    @Override
    public String name() {
        return "counter";
    }

    @Override
    public Long step(Long state, Operation operation) {
        if (isRead(operation)) {
            return operation.isInfo() || state.equals(countSeenBy(operation)) ? state : null;
        }
        Long sum = state + (Long) operation.input();
        return answersRepeat || operation.output() == null || operation.output().equals(sum) ? sum : null;
    }

    @Override
    public Analysis analyze(List<Operation> operations, Supplier<List<Operation>> failed) {
        BalanceBounds bounds = new BalanceBounds("the count");
        TreeMap<Long, Integer> reads = new TreeMap<>();
        for (Operation operation : operations) {
            if (isRead(operation)) {
                bounds.addRead(operation, (Long) countSeenBy(operation));
                reads.merge((Long) countSeenBy(operation), 1, Integer::sum);
            } else {
                bounds.addChange(operation, (Long) operation.input());
            }
        }
        try {
            if (bounds.check(initial) != null) {
                failed.get().forEach(add -> bounds.addFailed(add, (Long) add.input()));
                return new Analysis.Refuted(bounds.check(initial));
            }
        } catch (ArithmeticException overflow) {
            return new Analysis.Skipped("a sum exceeds 64 bits");
        }
        Model<?> reduced = bounds.neverDecreases() ? new UnreadCounts(this, reads) : this;
        return new Analysis.Reduced("each read is within the bounds that the adds allow", reduced, operations);
    }

    @Override
    public Object kindOf(Operation operation) {
        return OperationKind.byAnyone(operation);
    }

    @Override
    public boolean isReadOnly(Operation operation) {
        return isRead(operation) || operation.input().equals(0L);
    }

    /** A counter that is kept under a key does not exist before its first add, and is read as nil. */
    private static Object countSeenBy(Operation read) {
        return read.output() == null ? Long.valueOf(0) : read.output();
    }

    static boolean isRead(Operation operation) {
        return operation.function().equals("read");
    }

    @Override
    public Optional<String> objectionTo(Operation operation) {
        return switch (operation.function()) {
            case "read" ->
                operation.isOk() && !(countSeenBy(operation) instanceof Long)
                        ? Optional.of("a read of a counter sees a whole number, not " + operation.output())
                        : Optional.empty();
            case "add" -> {
                if (!(operation.input() instanceof Long)) {
                    yield Optional.of("an add needs a whole number, not " + operation.input());
                }
                yield operation.output() == null || operation.output() instanceof Long
                        ? Optional.empty()
                        : Optional.of("an add is answered with nil or the sum, not with " + operation.output());
            }
            default -> Optional.of("a counter knows :add and :read, not :" + operation.function());
        };
    }

    @Override
    public String describeState(Long state) {
        return "the count is " + state;
    }
}
