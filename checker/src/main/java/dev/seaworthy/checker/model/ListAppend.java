package dev.seaworthy.checker.model;

import dev.seaworthy.checker.Analysis;
import dev.seaworthy.checker.Keyword;
import dev.seaworthy.checker.Operation;
import dev.seaworthy.checker.OperationKind;
import dev.seaworthy.checker.anomaly.AppendOrder;
import dev.seaworthy.checker.anomaly.IsolationAnalysis;
import dev.seaworthy.checker.anomaly.MicroOperation;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Lists with transactions, all initially empty. A {@code txn} is a list of {@code [:r list values]} and {@code [:append
 * list value]} that take effect together, in this order. The answer repeats it with the values read, where nil is an
 * empty list. Each key has lists of its own.
 */
record ListAppend() implements KeyedModel<ValueMap>, Analysis.Source, Analysis.Transactional {
    @Override
    public Analysis.Isolation analyzeIsolation(List<Operation> operations, Supplier<List<Operation>> failed) {
        return new IsolationAnalysis(operations, failed, Optional.empty());
    }

    @Override
    public String name() {
        return "list-append";
    }

    @Override
    public ValueMap initial() {
        return ValueMap.EMPTY;
    }

    @Override
    public ValueMap step(ValueMap state, Operation operation) {
        ValueMap next = state;
        for (Object part : MicroOperation.allOf(operation)) {
            ValueSequence list = (ValueSequence) next.get(MicroOperation.key(part), ValueSequence.EMPTY);
            if (MicroOperation.of(part) == MicroOperation.APPEND) {
                next = next.with(MicroOperation.key(part), list.with(MicroOperation.value(part)));
            } else if (!operation.isInfo() && !list.matches(MicroOperation.elements(part))) {
                return null;
            }
        }
        return next;
    }

    @Override
    public Analysis analyze(List<Operation> operations, Supplier<List<Operation>> failed) {
        return AppendOrder.analyze(operations, failed);
    }

    @Override
    public Object kindOf(Operation operation) {
        return OperationKind.byAnyone(operation);
    }

    @Override
    public long memoryBytes(ValueMap state) {
        return 600;
    }

    @Override
    public boolean isReadOnly(Operation operation) {
        return TransactionSyntax.isReadOnly(operation);
    }

    @Override
    public Optional<String> objectionTo(Operation operation) {
        String form = "[:r key values] and [:append key value]";
        Optional<String> objection = TransactionSyntax.objectionTo(operation, name(), MicroOperation.APPEND, form);
        for (Object part : objection.isEmpty() && operation.isOk() ? MicroOperation.allOf(operation) : List.of()) {
            Object value = MicroOperation.value(part);
            if (MicroOperation.of(part) == MicroOperation.READ
                    && !(value instanceof List || value.equals(Keyword.ABSENT))) {
                return Optional.of("a read of a list sees a list or nil, not " + value);
            }
        }
        return objection;
    }

    @Override
    public String describe(Operation operation) {
        return TransactionSyntax.describe(operation);
    }

    @Override
    public String describeState(ValueMap state) {
        return state.size() == 0 ? "all lists are empty" : "the lists are those of " + state;
    }
}
