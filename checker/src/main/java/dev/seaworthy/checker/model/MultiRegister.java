package dev.seaworthy.checker.model;

import dev.seaworthy.checker.Analysis;
import dev.seaworthy.checker.Keyword;
import dev.seaworthy.checker.Operation;
import dev.seaworthy.checker.OperationKind;
import dev.seaworthy.checker.anomaly.IsolationAnalysis;
import dev.seaworthy.checker.anomaly.MicroOperation;
import dev.seaworthy.checker.anomaly.VersionOrder;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Several registers with transactions. A {@code txn} is a list of {@code [:read register value]} and {@code [:write
 * register value]} that take effect together, in this order. {@code :r} and {@code :w} are abbreviations.
 *
 * <p>The answer repeats the transaction with the values read. If no transaction of a history touches two registers,
 * each register can be a partition. Each key has registers of its own.
 *
 * <p>All registers have the same initial value. The state holds only those with another value.
 */
final class MultiRegister implements KeyedModel<ValueMap>, Analysis.Source, Analysis.Transactional {
    private final Object initial;
    private final boolean oneByOne;

    /** If {@code oneByOne}, no transaction touches two registers, and each register is a partition. */
    MultiRegister(Object initial, boolean oneByOne) {
        this.initial = Keyword.absentIfNull(initial);
        this.oneByOne = oneByOne;
    }

    @Override
    public Object partitionOf(Operation operation) {
        if (!oneByOne) {
            return KeyedModel.keyOf(operation);
        }
        Object register = onlyRegister(operation).orElse("");
        return operation.key() == null ? register : List.of(operation.key(), register);
    }

    /** The only register that a transaction touches, or empty if it touches none or several. */
    static Optional<Object> onlyRegister(Operation operation) {
        Object register = null;
        for (Object part : MicroOperation.allOf(operation)) {
            Object touched = MicroOperation.key(part);
            if (register != null && !register.equals(touched)) {
                return Optional.empty();
            }
            register = touched;
        }
        return Optional.ofNullable(register);
    }

    Object initialValue() {
        return initial;
    }

    /**
     * Whether the history shows that the registers start at 0. Without such evidence, the assumption could hide an
     * anomaly, because reads of a written 0 would pass for reads of the initial value.
     */
    static boolean startsAtZero(List<Operation> operations) {
        Map<List<Object>, Long> firstWrites = new LinkedHashMap<>();
        Map<List<Object>, Long> firstReads = new LinkedHashMap<>();
        for (Operation operation : operations) {
            for (var part : MicroOperation.allOf(operation)) {
                List<Object> register = Arrays.asList(operation.key(), MicroOperation.key(part));
                boolean isZero = MicroOperation.value(part).equals(0L);
                if (isZero && isWrite(part)) {
                    firstWrites.merge(register, operation.invocation(), Math::min);
                } else if (isZero && operation.isOk()) {
                    firstReads.merge(register, operation.completion(), Math::min);
                }
            }
        }
        return operations.stream().noneMatch(MultiRegister::sawUnset)
                && firstReads.entrySet().stream()
                        .anyMatch(it -> it.getValue() < firstWrites.getOrDefault(it.getKey(), Long.MAX_VALUE));
    }

    /** Whether a transaction certainly read a register that was not set. */
    private static boolean sawUnset(Operation operation) {
        return operation.isOk()
                && MicroOperation.allOf(operation).stream()
                        .anyMatch(part ->
                                !isWrite(part) && MicroOperation.value(part).equals(Keyword.ABSENT));
    }

    @Override
    public String name() {
        return "multi-register";
    }

    @Override
    public Analysis.Isolation analyzeIsolation(List<Operation> operations, Supplier<List<Operation>> failed) {
        return new IsolationAnalysis(operations, failed, Optional.of(initial));
    }

    @Override
    public ValueMap initial() {
        return ValueMap.EMPTY;
    }

    @Override
    public ValueMap step(ValueMap state, Operation operation) {
        ValueMap next = state;
        for (Object part : MicroOperation.allOf(operation)) {
            Object register = MicroOperation.key(part);
            Object value = MicroOperation.value(part);
            if (isWrite(part)) {
                next = value.equals(initial) ? next.without(register) : next.with(register, value);
            } else if (!operation.isInfo() && !value.equals(next.get(register, initial))) {
                return null;
            }
        }
        return next;
    }

    @Override
    public Analysis analyze(List<Operation> operations, Supplier<List<Operation>> failed) {
        return VersionOrder.analyze(operations, failed, initial, readers -> new UnreadVersions(initial, readers));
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
        return TransactionSyntax.isReadOnly(operation);
    }

    @Override
    public Optional<Operation> fromNowhere(List<Operation> operations) {
        LinkedHashSet<Object> written = new LinkedHashSet<>();
        for (Operation operation : operations) {
            for (Object part : MicroOperation.allOf(operation)) {
                if (isWrite(part)) {
                    written.add(content(part));
                }
            }
        }
        for (Operation operation : operations) {
            for (Object part : operation.isOk() ? MicroOperation.allOf(operation) : List.of()) {
                boolean isInitial = initial.equals(MicroOperation.value(part));
                if (!isInitial && !written.contains(content(part))) {
                    return Optional.of(operation);
                }
            }
        }
        return Optional.empty();
    }

    /** The register and the value in a part of a transaction. */
    private static Object content(Object part) {
        return List.of(MicroOperation.key(part), MicroOperation.value(part));
    }

    private static boolean isWrite(Object part) {
        return MicroOperation.of(part) == MicroOperation.WRITE;
    }

    @Override
    public Optional<String> objectionTo(Operation operation) {
        String form = "[:read register value] and [:write register value], or :r and :w";
        return TransactionSyntax.objectionTo(operation, name(), MicroOperation.WRITE, form);
    }

    @Override
    public String describe(Operation operation) {
        return TransactionSyntax.describe(operation);
    }
}
