package dev.seaworthy.cli.check;

import dev.seaworthy.checker.History;
import dev.seaworthy.checker.Operation;
import dev.seaworthy.checker.anomaly.MicroOperation;
import java.util.List;

/** Sees from the operations of a history which model they are of. */
final class ModelDetector {
    private static final String UNSURE =
            "a history with :add but without :read can be that of a set or of a counter; choose one with --model";

    private ModelDetector() {}

    /**
     * The name of the model; {@code cas-register} for operations of no model in particular.
     *
     * @throws IllegalArgumentException if several models fit, or the reads do not fit a register
     */
    static String of(History history, boolean hasInitialValue) {
        boolean adds = false;
        for (Operation operation : history.operations()) {
            switch (operation.function()) {
                case "get", "put", "append", "delete":
                    return "kv";
                case "txn":
                    return transactions(history);
                case "transfer":
                    return "bank";
                case "generate":
                    return "unique-ids";
                case "acquire", "release":
                    return "mutex";
                case "enqueue", "dequeue", "drain":
                    return "fifo-queue";
                case "contains", "remove", "broadcast":
                    return "set";
                case "add":
                    adds = true;
                    break;
                default:
                    break;
            }
        }
        if (adds) {
            return setOrCounter(history);
        }
        boolean readsParts = history.operations().stream()
                .anyMatch(it -> it.function().equals("read") && hasPart(it.input(), MicroOperation.READ));
        if (readsParts || isVersioned(history)) {
            return readsParts ? transactions(history) : "versioned-register";
        } else if (!hasInitialValue) {
            requireRegister(history);
        }
        return "cas-register";
    }

    /** Many other objects have reads and writes, too. Their reads return collections that no operation has written. */
    private static void requireRegister(History history) {
        Operation collected = null;
        for (Operation operation : history.operations()) {
            Object written =
                    operation.function().equals("cas") && operation.input() instanceof List<?> pair && pair.size() == 2
                            ? pair.get(1)
                            : operation.input();
            if (!operation.function().equals("read") && written instanceof List) {
                return;
            } else if (collected == null && operation.function().equals("read") && operation.output() instanceof List) {
                collected = operation;
            }
        }
        if (collected != null) {
            throw new IllegalArgumentException("operation " + collected.index()
                    + " reads a collection, but none is written, so this does not look like a register;"
                    + " choose the model with --model");
        }
    }

    private static String transactions(History history) {
        boolean appends = history.operations().stream().anyMatch(it -> hasPart(it.input(), MicroOperation.APPEND));
        boolean writes = history.operations().stream().anyMatch(it -> hasPart(it.input(), MicroOperation.WRITE));
        return appends || !writes && history.operations().stream().anyMatch(ModelDetector::readsList)
                ? "list-append"
                : "multi-register";
    }

    private static boolean readsList(Operation transaction) {
        return transaction.output() instanceof List<?> parts
                && parts.stream()
                        .anyMatch(
                                part -> MicroOperation.of(part) != null && MicroOperation.value(part) instanceof List);
    }

    private static boolean hasPart(Object input, MicroOperation kind) {
        return input instanceof List<?> parts && parts.stream().anyMatch(part -> MicroOperation.of(part) == kind);
    }

    /** Whether all arguments are pairs without a version, of which that of a read has no value either. */
    static boolean isVersioned(History history) {
        return history.operations().stream().anyMatch(it -> it.function().equals("read"))
                && history.operations().stream()
                        .allMatch(it -> it.input() instanceof List<?> pair && pair.size() == 2 && pair.get(0) == null);
    }

    private static String setOrCounter(History history) {
        boolean isRead = false;
        boolean addsOnlyNumbers = true;
        for (Operation operation : history.operations()) {
            if (operation.function().equals("read") && operation.isOk()) {
                if (operation.output() != null) {
                    return operation.output() instanceof List ? "set" : "counter";
                }
                isRead = true;
            }
            addsOnlyNumbers &= !operation.function().equals("add") || operation.input() instanceof Long;
            if (operation.output() instanceof Boolean) {
                return "set";
            }
            if (operation.output() instanceof Long && !operation.output().equals(operation.input())) {
                return "counter";
            }
        }
        // The workloads of sets add each value once.
        List<Object> added = history.operations().stream()
                .filter(it -> it.function().equals("add"))
                .map(Operation::input)
                .toList();
        boolean repeats = added.stream().distinct().count() < added.size();
        if (!isRead && !(addsOnlyNumbers && repeats)) {
            throw new IllegalArgumentException(UNSURE);
        }
        return addsOnlyNumbers ? "counter" : "set";
    }
}
