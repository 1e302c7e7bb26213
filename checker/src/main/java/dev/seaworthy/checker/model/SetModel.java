package dev.seaworthy.checker.model;

import dev.seaworthy.checker.Analysis;
import dev.seaworthy.checker.Keyword;
import dev.seaworthy.checker.Operation;
import dev.seaworthy.checker.OperationKind;
import dev.seaworthy.checker.anomaly.SetOrder;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A set of values, initially empty.
 *
 * <table>
 *   <caption>Functions</caption>
 *   <tr><th>function</th><th>input</th><th>output</th></tr>
 *   <tr><td>add</td><td>the value</td><td>true: it was new; false: it was there; anything else is ignored</td></tr>
 *   <tr><td>remove</td><td>the value</td><td>true: it was there; false: it was not; anything else is ignored</td></tr>
 *   <tr><td>contains</td><td>the value</td><td>true or false</td></tr>
 *   <tr><td>read</td><td>nil</td><td>a list of all values, each once, in any order</td></tr>
 * </table>
 *
 * <p>{@code broadcast} is another name for {@code add}. Each key is a separate set. If a history has no {@code read},
 * each value can be a partition.
 */
record SetModel(boolean valueByValue) implements KeyedModel<ValueMap>, Analysis.Source {
    @Override
    public String name() {
        return "set";
    }

    @Override
    public ValueMap initial() {
        return ValueMap.EMPTY;
    }

    @Override
    public Object partitionOf(Operation operation) {
        if (!valueByValue) {
            return KeyedModel.keyOf(operation);
        }
        Object value = Keyword.absentIfNull(operation.input());
        return operation.key() == null ? value : List.of(operation.key(), value);
    }

    @Override
    public ValueMap step(ValueMap state, Operation operation) {
        if (operation.function().equals("read")) {
            return operation.isInfo() || holdsExactly(state, seen(operation)) ? state : null;
        }
        Object value = Keyword.absentIfNull(operation.input());
        boolean present = state.contains(value);
        return switch (operation.function()) {
            case "add", "broadcast" -> mayAnswer(operation, !present) ? state.with(value, true) : null;
            case "remove" -> mayAnswer(operation, present) ? state.without(value) : null;
            case "contains" -> mayAnswer(operation, present) ? state : null;
            default -> throw new IllegalArgumentException("a set has no function " + operation.function());
        };
    }

    private static boolean mayAnswer(Operation operation, boolean truth) {
        return !(operation.output() instanceof Boolean answer) || answer == truth;
    }

    private static boolean holdsExactly(ValueMap state, List<?> values) {
        if (values.size() != state.size()) {
            return false;
        }
        LinkedHashSet<Object> seen = new LinkedHashSet<>(2 * values.size());
        for (Object each : values) {
            Object value = Keyword.absentIfNull(each);
            if (!state.contains(value) || !seen.add(value)) {
                return false;
            }
        }
        return true;
    }

    @Override
    public Analysis analyze(List<Operation> operations, Supplier<List<Operation>> failed) {
        return SetOrder.analyze(operations, failed);
    }

    @Override
    public Object kindOf(Operation operation) {
        return OperationKind.byAnyone(operation);
    }

    @Override
    public long memoryBytes(ValueMap state) {
        return 400;
    }

    @Override
    public boolean isReadOnly(Operation operation) {
        String function = operation.function();
        return function.equals("read")
                || function.equals("contains")
                || Boolean.FALSE.equals(operation.output()) && operation.isOk();
    }

    @Override
    public Optional<Operation> fromNowhere(List<Operation> operations) {
        LinkedHashSet<Object> added = new LinkedHashSet<>();
        for (Operation operation : operations) {
            if (SetOrder.isAdd(operation) && !isReadOnly(operation)) {
                added.add(Keyword.absentIfNull(operation.input()));
            }
        }
        return operations.stream()
                .filter(it -> seen(it).stream().anyMatch(value -> !added.contains(Keyword.absentIfNull(value))))
                .findFirst();
    }

    /** The values that the set certainly held when the operation took effect, according to its answer. */
    private static List<?> seen(Operation operation) {
        if (!operation.isOk()) {
            return List.of();
        }
        if (operation.function().equals("read")) {
            // A set that is kept under a key does not exist before its first add, and is read as nil.
            return operation.output() == null ? List.of() : (List<?>) operation.output();
        }
        boolean wasThere = !SetOrder.isAdd(operation);
        return operation.output() instanceof Boolean answer && answer == wasThere
                ? Arrays.asList(operation.input())
                : List.of();
    }

    @Override
    public Optional<String> objectionTo(Operation operation) {
        return switch (operation.function()) {
            case "add", "broadcast", "remove" -> Optional.empty();
            case "contains" ->
                operation.isOk() && !(operation.output() instanceof Boolean)
                        ? Optional.of("a contains is answered with true or false, not with " + operation.output())
                        : Optional.empty();
            case "read" -> {
                if (valueByValue) {
                    yield Optional.of("a set divided by values cannot be read as a whole");
                }
                yield operation.isOk() && operation.output() != null && !(operation.output() instanceof List)
                        ? Optional.of("a read of a set sees a list of values, not " + operation.output())
                        : Optional.empty();
            }
            default -> Optional.of("a set knows :add, :remove, :contains and :read, not :" + operation.function());
        };
    }

    @Override
    public String describeState(ValueMap state) {
        return state.size() == 0
                ? "the set is empty"
                : "the set holds " + state.describe("values", (value, present) -> value.toString());
    }
}
