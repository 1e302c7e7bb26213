package dev.seaworthy.junit.typed;

import dev.seaworthy.typed.Transaction;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * What a simulation checks of a service.
 *
 * @param specification null if there is none
 * @param readsCode whether the {@link CodeCheck} runs
 * @param isStrict whether warnings fail the simulation
 * @param needsSuccess whether the simulation fails if no command succeeds
 */
record Checks(
        List<Invariant> invariants,
        Function<Transaction, ?> specification,
        boolean readsCode,
        boolean isStrict,
        boolean needsSuccess) {
    record Invariant(String name, Predicate<Transaction> holds) {}
}
