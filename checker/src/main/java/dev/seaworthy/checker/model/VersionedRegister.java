package dev.seaworthy.checker.model;

import dev.seaworthy.checker.Keyword;
import dev.seaworthy.checker.Operation;
import dev.seaworthy.checker.OperationKind;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The register of Jepsen's etcd test, initially not set and at version 0. Each write, and each {@code cas} that
 * succeeds, increments the version. Every argument and answer is a pair of a version and what a cas-register has. In an
 * answer, the version is the one after the operation, or nil if the store does not say. Each key is a separate
 * register.
 */
record VersionedRegister() implements KeyedModel<VersionedRegister.State> {
    record State(long version, Object value) {}

    @Override
    public String name() {
        return "versioned-register";
    }

    @Override
    public State initial() {
        return new State(0, Keyword.ABSENT);
    }

    private static Object part(Object pair, int index) {
        return Keyword.absentIfNull(((List<?>) pair).get(index));
    }

    @Override
    public State step(State state, Operation operation) {
        Object value = part(operation.isOk() ? operation.output() : operation.input(), 1);
        State next = switch (operation.function()) {
            case "write" -> new State(state.version() + 1, value);
            case "cas" -> part(value, 0).equals(state.value()) ? new State(state.version() + 1, part(value, 1)) : null;
            default -> value.equals(state.value()) ? state : null;
        };
        if (operation.isInfo()) {
            return next == null ? state : next;
        }
        return next != null && part(operation.output(), 0) instanceof Long seen && seen != next.version() ? null : next;
    }

    @Override
    public Object kindOf(Operation operation) {
        return OperationKind.byAnyone(operation);
    }

    @Override
    public boolean isReadOnly(Operation operation) {
        return operation.function().equals("read");
    }

    @Override
    public Optional<String> objectionTo(Operation operation) {
        String function = operation.function();
        if (!List.of("read", "write", "cas").contains(function)) {
            return Optional.of("a versioned-register knows :read, :write and :cas, not :" + function);
        }
        Object input = operation.input();
        Object output = operation.isOk() ? operation.output() : input;
        if (!isVersioned(input) || !isVersioned(output) || function.equals("cas") && !isPair(part(input, 1))) {
            return Optional.of("a versioned-register needs [version value], or [version [expected new]] for a cas");
        }
        return isReadOnly(operation) || Objects.equals(part(input, 1), part(output, 1))
                ? Optional.empty()
                : Optional.of("a " + function + " is answered with its version and its argument, not with " + output);
    }

    private static boolean isVersioned(Object value) {
        return isPair(value)
                && (part(value, 0) instanceof Long || part(value, 0).equals(Keyword.ABSENT));
    }

    private static boolean isPair(Object value) {
        return value instanceof List<?> list && list.size() == 2;
    }

    @Override
    public String describeState(State state) {
        return state.version() == 0
                ? "the register is not set"
                : "the value is " + state.value() + " at version " + state.version();
    }
}
