package dev.seaworthy.checker.model;

import dev.seaworthy.checker.Keyword;
import dev.seaworthy.checker.Operation;
import dev.seaworthy.checker.OperationKind;
import dev.seaworthy.checker.RegisterAction;
import dev.seaworthy.checker.RegisterLike;
import java.util.Objects;
import java.util.Optional;

/**
 * A register with {@code read} and {@code write}, and with {@code cas} if it is a cas-register.
 *
 * <p>Each key is a separate register and a partition.
 *
 * <p>A completed read of nil saw the register unset. The state is the value, or {@link Keyword#ABSENT}.
 */
record Register(boolean hasCas, Object initial) implements RegisterLike<Object>, KeyedModel<Object> {
    Register {
        initial = Keyword.absentIfNull(initial);
    }

    @Override
    public String name() {
        return hasCas ? "cas-register" : "register";
    }

    @Override
    public RegisterAction actionOf(Operation operation) {
        return switch (operation.function()) {
            case "read" -> RegisterAction.read(Keyword.absentIfNull(operation.output()));
            case "write" -> RegisterAction.write(Keyword.absentIfNull(operation.input()));
            case "cas" -> CompareAndSet.actionOf(operation);
            default -> RegisterAction.other();
        };
    }

    @Override
    public Object step(Object state, Operation operation) {
        return switch (operation.function()) {
            case "read" ->
                operation.isInfo() || Keyword.absentIfNull(operation.output()).equals(state) ? state : null;
            case "write" -> Keyword.absentIfNull(operation.input());
            case "cas" -> CompareAndSet.step(state, operation);
            default -> throw new IllegalArgumentException(name() + " has no function " + operation.function());
        };
    }

    @Override
    public Object kindOf(Operation operation) {
        return OperationKind.byAnyone(operation);
    }

    @Override
    public boolean isReadOnly(Operation operation) {
        return isRead(operation) || operation.function().equals("cas") && CompareAndSet.isRefused(operation);
    }

    private static boolean isRead(Operation operation) {
        return operation.function().equals("read");
    }

    @Override
    public Optional<String> objectionTo(Operation operation) {
        String function = operation.function();
        if (function.equals("cas") && hasCas) {
            return CompareAndSet.objectionTo(operation);
        }
        return switch (function) {
            case "read" -> Optional.empty();
            case "write" -> objectionToWrite(operation);
            default ->
                Optional.of("a " + name() + " knows " + (hasCas ? ":read, :write and :cas" : ":read and :write")
                        + ", not :" + function);
        };
    }

    /** Rejects a write that is answered with another value: which of the two was written would be a guess. */
    private static Optional<String> objectionToWrite(Operation operation) {
        Object output = operation.output();
        Object input = operation.input();
        boolean isValue = input == null
                ? !(output instanceof Boolean || output instanceof Keyword)
                : input.getClass().isInstance(output);
        boolean isAnotherValue = output != null && isValue && !output.equals(input);
        return isAnotherValue
                ? Optional.of("a write of " + Objects.toString(input, "nil") + " cannot be answered with " + output
                        + ": the answer repeats what was written, or is nil")
                : Optional.empty();
    }

    @Override
    public String describe(Operation operation) {
        if (isRead(operation) && operation.isOk()) {
            String key = operation.key() == null ? "" : "key " + operation.key() + " ";
            return "read " + key + "→ " + (operation.output() == null ? "nil" : operation.output());
        }
        return KeyedModel.super.describe(operation);
    }

    @Override
    public String describeState(Object state) {
        return state.equals(Keyword.ABSENT) ? "the register is not set" : "the value is " + state;
    }
}
