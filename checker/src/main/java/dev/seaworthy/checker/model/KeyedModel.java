package dev.seaworthy.checker.model;

import dev.seaworthy.checker.Model;
import dev.seaworthy.checker.Operation;

/** A model with one object for each key, and one for all operations without a key. */
interface KeyedModel<S> extends Model<S> {
    static Object keyOf(Operation operation) {
        return operation.key() == null ? "" : operation.key();
    }

    @Override
    default Object partitionOf(Operation operation) {
        return keyOf(operation);
    }

    /** Calls the key a key, because it often looks like a value. */
    @Override
    default String describe(Operation operation) {
        return Model.super.describe(new Operation(
                operation.index(),
                operation.process(),
                operation.function(),
                operation.key() == null ? null : "key " + operation.key() + (operation.input() == null ? "" : ":"),
                operation.input(),
                operation.output(),
                operation.invocation(),
                operation.completion(),
                operation.outcome()));
    }
}
