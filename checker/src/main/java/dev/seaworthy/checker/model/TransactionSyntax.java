package dev.seaworthy.checker.model;

import dev.seaworthy.checker.Operation;
import dev.seaworthy.checker.anomaly.MicroOperation;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** The form of transactions, for the models that have them. */
final class TransactionSyntax {
    private TransactionSyntax() {}

    static boolean isReadOnly(Operation operation) {
        return ((List<?>) operation.input()).stream().allMatch(part -> MicroOperation.of(part) == MicroOperation.READ);
    }

    /** An answer repeats the transaction, so it stands for both. */
    static String describe(Operation operation) {
        String outcome = operation.isInfo() ? " (outcome unknown)" : operation.isFail() ? " (no effect)" : "";
        return operation.function()
                + (operation.key() == null ? " " : " key " + operation.key() + ": ")
                + textOf(operation.isOk() ? operation.output() : operation.input())
                + outcome;
    }

    private static String textOf(Object value) {
        return value instanceof List<?> list
                ? list.stream().map(TransactionSyntax::textOf).collect(Collectors.joining(" ", "[", "]"))
                : Objects.toString(value, "nil");
    }

    /**
     * Some of Jepsen's workloads call their transactions {@code read} and {@code write}.
     *
     * @param change the only kind of part other than reads
     * @param form what a transaction is, for the message
     */
    static Optional<String> objectionTo(Operation operation, String model, MicroOperation change, String form) {
        boolean isAsked = isTransaction(operation.input(), change);
        String function = operation.function();
        if (!function.equals("txn") && !(isAsked && (function.equals("read") || function.equals("write")))) {
            return Optional.of("a " + model + " knows :txn, not :" + function);
        }
        if (!isAsked || operation.isOk() && !isTransaction(operation.output(), change)) {
            return Optional.of("a txn is a list of " + form);
        }
        return operation.isOk() && !isRepeated((List<?>) operation.input(), (List<?>) operation.output())
                ? Optional.of("a txn is answered with itself and the values read, not with " + operation.output())
                : Optional.empty();
    }

    /** Whether the answer differs from the input only in the values read. */
    private static boolean isRepeated(List<?> question, List<?> answer) {
        boolean same = question.size() == answer.size();
        for (int i = 0; i < question.size() && same; i++) {
            Object asked = question.get(i);
            Object answered = answer.get(i);
            same = MicroOperation.of(asked) == MicroOperation.of(answered)
                    && MicroOperation.key(asked).equals(MicroOperation.key(answered))
                    && (MicroOperation.of(asked) == MicroOperation.READ
                            || MicroOperation.value(asked).equals(MicroOperation.value(answered)));
        }
        return same;
    }

    private static boolean isTransaction(Object value, MicroOperation change) {
        return value instanceof List<?> parts
                && parts.stream()
                        .map(MicroOperation::of)
                        .allMatch(kind -> kind == MicroOperation.READ || kind == change);
    }
}
