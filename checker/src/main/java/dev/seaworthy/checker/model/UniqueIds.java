package dev.seaworthy.checker.model;

import dev.seaworthy.checker.Analysis;
import dev.seaworthy.checker.AnomalyKind;
import dev.seaworthy.checker.Keyword;
import dev.seaworthy.checker.Operation;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A source of ids, whose {@code generate} never returns the same one twice. Each id is a partition, whose state is
 * whether it was returned. Each key is a separate source.
 */
record UniqueIds() implements KeyedModel<Boolean>, Analysis.Source {
    @Override
    public String name() {
        return "unique-ids";
    }

    @Override
    public Boolean initial() {
        return false;
    }

    @Override
    public Object partitionOf(Operation operation) {
        Object id = Keyword.absentIfNull(operation.output());
        return operation.key() == null ? id : List.of(operation.key(), id);
    }

    @Override
    public Boolean step(Boolean state, Operation operation) {
        if (operation.isInfo()) {
            return state;
        }
        return state ? null : Boolean.TRUE;
    }

    @Override
    public Analysis analyze(List<Operation> operations, Supplier<List<Operation>> failed) {
        if (operations.size() < 2) {
            return new Analysis.Ordered(operations);
        }
        Operation first = operations.get(0);
        Operation second = operations.get(1);
        String sentence = "#" + first.index() + " and #" + second.index() + " have both received this id.";
        return new Analysis.Refuted(AnomalyKind.DUPLICATE_ID.of(sentence, first, second));
    }

    /** An id that no client has received restricts nothing. */
    @Override
    public boolean isReadOnly(Operation operation) {
        return !operation.isOk();
    }

    @Override
    public Optional<String> objectionTo(Operation operation) {
        if (!operation.function().equals("generate")) {
            return Optional.of("unique-ids knows :generate, not :" + operation.function());
        }
        return operation.isOk() && operation.output() == null
                ? Optional.of("a generate is answered with an id, not with nil")
                : Optional.empty();
    }

    @Override
    public String describeState(Boolean state) {
        return state ? "this id was returned already" : "this id is unused";
    }
}
