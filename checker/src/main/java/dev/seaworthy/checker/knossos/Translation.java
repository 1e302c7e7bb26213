package dev.seaworthy.checker.knossos;

import dev.seaworthy.checker.Keyword;
import dev.seaworthy.checker.Model;
import dev.seaworthy.checker.Operation;
import dev.seaworthy.checker.Outcome;
import dev.seaworthy.checker.RegisterAction;
import dev.seaworthy.checker.RegisterLike;
import dev.seaworthy.checker.edn.EdnText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;

/**
 * A partition translated for Knossos: a model and its operations.
 *
 * @param model the model and its arguments, as an EDN vector: {@code [:cas-register :absent]}
 * @param words the operations that matter, in order of invocation
 */
record Translation(String model, List<KnossosOperation> words) {
    /** Our own Knossos model, for operations that Knossos' registers lack. */
    private static final String OWN_REGISTER = "seaworthy/register";

    private static final Keyword READ = new Keyword("read");
    private static final Keyword WRITE = new Keyword("write");

    /**
     * Translates one partition.
     *
     * @throws UntranslatableException if Knossos cannot express it
     */
    static <S> Translation of(List<Operation> operations, Model<S> model) throws UntranslatableException {
        List<Operation> informative = operations.stream()
                .filter(it -> !it.isFail() && !(it.isInfo() && model.isReadOnly(it)))
                .toList();
        if (model instanceof RegisterLike<S> register) {
            return ofRegister(informative, register);
        }
        return switch (model.name()) {
            case "mutex" -> new Translation("[:mutex]", words(informative, Translation::ofMutex));
            case "fifo-queue" -> new Translation("[:fifo-queue]", words(informative, Translation::ofQueue));
            case "set" -> new Translation("[:set]", words(informative, Translation::ofSet));
            case "multi-register" -> ofMultiRegister(informative, model);
            default -> throw new UntranslatableException("a " + model.name());
        };
    }

    /** Translates one operation. */
    private interface OperationTranslator {
        KnossosOperation of(Operation operation) throws UntranslatableException;
    }

    private static List<KnossosOperation> words(List<Operation> operations, OperationTranslator wording)
            throws UntranslatableException {
        List<KnossosOperation> words = new ArrayList<>();
        for (Operation operation : operations) {
            words.add(wording.of(operation));
        }
        return words;
    }

    private static <S> Translation ofRegister(List<Operation> operations, RegisterLike<S> model)
            throws UntranslatableException {
        boolean[] needsOwn = new boolean[1];
        List<KnossosOperation> words = words(operations, operation -> {
            RegisterAction action = model.actionOf(operation);
            return switch (action.kind()) {
                case READ -> new KnossosOperation(operation, "read", null, action.expected());
                case WRITE -> KnossosOperation.of(operation, "write", action.value());
                case REPLACE -> KnossosOperation.of(operation, "cas", Arrays.asList(action.expected(), action.value()));
                case DIFFERS -> {
                    needsOwn[0] = true;
                    yield KnossosOperation.of(operation, "differs", action.expected());
                }
                default -> {
                    if (operation.function().equals("append")) {
                        needsOwn[0] = true;
                        yield KnossosOperation.of(operation, "append", operation.input());
                    }
                    throw new UntranslatableException("a " + operation.function() + " of a " + model.name());
                }
            };
        });
        StringBuilder text = new StringBuilder("[:")
                .append(needsOwn[0] ? OWN_REGISTER : "cas-register")
                .append(' ');
        EdnText.value(text, model.initial());
        return new Translation(text.append(']').toString(), words);
    }

    private static KnossosOperation ofMutex(Operation operation) throws UntranslatableException {
        if (Boolean.FALSE.equals(operation.output())) {
            throw new UntranslatableException("a mutex that refuses a call");
        }
        return KnossosOperation.of(operation, operation.function(), null);
    }

    private static KnossosOperation ofQueue(Operation operation) throws UntranslatableException {
        if (operation.function().equals("enqueue")) {
            return KnossosOperation.of(operation, "enqueue", operation.input());
        }
        if (operation.function().equals("drain")) {
            throw new UntranslatableException("a drain");
        }
        if (operation.isInfo()) {
            throw new UntranslatableException("a dequeue of unknown outcome");
        }
        if (Keyword.absentIfNull(operation.output()).equals(Keyword.ABSENT)) {
            throw new UntranslatableException("a dequeue that finds the queue empty");
        }
        return new KnossosOperation(operation, "dequeue", null, operation.output());
    }

    private static KnossosOperation ofSet(Operation operation) throws UntranslatableException {
        return switch (operation.function()) {
            case "add" -> {
                if (operation.output() instanceof Boolean) {
                    throw new UntranslatableException("an add that tells whether the value was new");
                }
                yield KnossosOperation.of(operation, "add", Keyword.absentIfNull(operation.input()));
            }
            case "read" -> {
                LinkedHashSet<Object> seen = new LinkedHashSet<>();
                for (Object value : (List<?>) operation.output()) {
                    seen.add(Keyword.absentIfNull(value));
                }
                yield new KnossosOperation(operation, "read", null, seen);
            }
            default -> throw new UntranslatableException("a " + operation.function() + " of a set");
        };
    }

    private static <S> Translation ofMultiRegister(List<Operation> operations, Model<S> model)
            throws UntranslatableException {
        LinkedHashSet<Object> registers = new LinkedHashSet<>();
        LinkedHashSet<Object> values = new LinkedHashSet<>(Arrays.asList(0L, Keyword.ABSENT));
        List<KnossosOperation> words = words(operations, operation -> {
            List<Object> asked = transaction(operation, operation.input(), registers, values);
            return operation.isOk()
                    ? new KnossosOperation(
                            operation, "txn", asked, transaction(operation, operation.output(), registers, values))
                    : KnossosOperation.of(operation, "txn", asked);
        });
        StringBuilder text = new StringBuilder("[:multi-register {");
        for (Object register : registers) {
            EdnText.value(text, register);
            EdnText.value(text.append(' '), initial(register, values, model));
            text.append(' ');
        }
        return new Translation(text.append("}]").toString(), words);
    }

    /** The parts of a transaction. If the outcome is unknown, reads become nil, which Knossos accepts for any value. */
    @SuppressWarnings("ReferenceEquality") // compares identity: is this the operation's output or its input?
    private static List<Object> transaction(
            Operation operation, Object parts, LinkedHashSet<Object> registers, LinkedHashSet<Object> values) {
        List<Object> transaction = new ArrayList<>();
        for (Object part : (List<?>) parts) {
            List<?> action = (List<?>) part;
            Object register = Keyword.absentIfNull(action.get(1));
            registers.add(register);
            Object value = Keyword.absentIfNull(action.get(2));
            values.add(value);
            // :r and "r" are abbreviations that Knossos does not know.
            Keyword function = action.get(0).toString().replace(":", "").startsWith("r") ? READ : WRITE;
            boolean open = function.equals(READ) && (operation.isInfo() || parts != operation.output());
            transaction.add(Arrays.asList(function, register, open ? null : value));
        }
        return transaction;
    }

    /** The initial value of the register, found among these values by testing which of them a read can see. */
    private static <S> Object initial(Object register, LinkedHashSet<Object> values, Model<S> model)
            throws UntranslatableException {
        for (Object value : values) {
            List<Object> read = List.of(Arrays.asList(READ, register, value));
            Operation readOperation = new Operation(0, 0, "txn", null, read, read, 0, 1, Outcome.OK);
            if (model.step(model.initial(), readOperation) != null) {
                return value;
            }
        }
        // No operation mentions the initial value, so any other value will do.
        return new Keyword("initial");
    }
}
