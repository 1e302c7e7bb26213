package dev.seaworthy.checker.model;

import dev.seaworthy.checker.Keyword;
import dev.seaworthy.checker.Model;
import dev.seaworthy.checker.Operation;
import java.util.List;
import java.util.Optional;

/**
 * A source of ids, whose {@code generate} never returns the same one twice. Each id is a partition, whose state is
 * whether it was returned. Each key is a separate source.
 */
record UniqueIds() implements Model<Boolean> {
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
