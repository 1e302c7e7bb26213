package dev.seaworthy.checker;

import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/** What a model has found out about one partition without a search. Not part of the supported API. */
@ApiStatus.Internal
public sealed interface Analysis {
    /** A model with an algorithm of its own. */
    interface Source {
        /**
         * @param operations those of one partition that may have taken effect, in order of invocation
         * @param failed computes the others of that partition that could have changed it
         */
        Analysis analyze(List<Operation> operations, Supplier<List<Operation>> failed);
    }

    /** A model of transactions, which has isolation levels. */
    interface Transactional {
        /** Finds all anomalies of a whole history. The parameters are as in {@link Source}. */
        Isolation analyzeIsolation(List<Operation> operations, Supplier<List<Operation>> failed);
    }

    /** The anomalies of transactions, and the search for an order at a level that allows them. */
    interface Isolation {
        /** Why some key was left out, so that no order can be searched for. */
        Optional<String> skipped();

        /** The most serious first. */
        List<AnomalyCount> anomalies();

        /** The most serious anomaly, if the level forbids it. */
        Optional<Anomaly> violationOf(IsolationLevel level);

        /**
         * The transactions in the order of their commits, at a level that does not depend on real time. Empty if there
         * is {@linkplain #violationOf none}, or if a limit was reached.
         */
        Optional<List<Operation>> findOrder(
                IsolationLevel level, Model<?> model, long visitedMax, BooleanSupplier isOver);

        /** The work of {@link #findOrder}. */
        long visited();

        /** What holds if there is no {@linkplain #violationOf violation}. */
        static String conditionsOf(IsolationLevel level) {
            return "the known dependencies have no anomaly that " + level.word() + " forbids";
        }
    }

    /** A model whose changes commute, so that any operation of unknown outcome can make up for a wrong choice. */
    interface Commutative {}

    /**
     * The necessary conditions that all partitions of a history meet, in words. Empty if a partition violates them, or
     * if the model has none for it. They are checked in nearly linear time.
     */
    static Optional<String> passedConditions(History history, Model<?> model) {
        return AnalysisDecider.passedConditions(history, model);
    }

    /** The model of a {@link Reduced} problem that knows which operations never harm by coming early. */
    interface Eager {
        /** Whether the search may place this completed operation as soon as its step is possible. */
        boolean isEager(Operation operation);
    }

    /** The algorithm does not apply to these operations. */
    record Skipped(String reason) implements Analysis {}

    /** No order exists. */
    record Refuted(Anomaly anomaly) implements Analysis {}

    /** An order, which the checker still verifies. */
    record Ordered(List<Operation> order) implements Analysis {}

    /**
     * Only necessary conditions hold. The search continues with a problem that has an order exactly if the partition
     * has one, and fewer dead ends.
     *
     * @param passed the conditions, in words
     * @param operations with their original indexes, in order of invocation
     */
    record Reduced(String passed, Model<?> model, List<Operation> operations) implements Analysis {}
}
