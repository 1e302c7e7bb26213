package dev.seaworthy.checker;

import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The entry point: judges a history by the cheapest means that suffices. It first tries the witness, if the system
 * under test supplies one. If that proves nothing, it tries to decide each partition by zones, by the order of a queue
 * or by the dependencies between its operations, and finally by search, which ends early if an operation saw a value
 * that nothing wrote.
 *
 * <p>An instance reuses its working space between calls, so only one thread at a time may use it. Results depend
 * neither on earlier calls nor on the workers.
 */
public final class Checker {
    private static final PartitionDecider SEARCH = new JustInTimeDecider("just-in-time");

    /** Decides by zones alone, and answers UNKNOWN where they do not suffice. */
    public static final LinearizabilityChecker ZONES = zones(Workers.CALLER, () -> false);

    /** Searches, placing operations just in time. Decides any history of any model, within its budget. */
    public static final LinearizabilityChecker JUST_IN_TIME = justInTime(Workers.CALLER, () -> false);

    private final WitnessChecker witnesses = new WitnessChecker();
    private final LinearizabilityChecker cheapestFirst;

    /** A checker that works on the calling thread. */
    public Checker() {
        this(Workers.CALLER, () -> false);
    }

    /**
     * A checker that hands the partitions to these workers.
     *
     * @param isOver polled from time to time on the threads that do the work; once it returns true, whatever is
     *     undecided stays UNKNOWN. If it consults a clock, the verdict depends on the machine, but is never wrong.
     */
    public Checker(Workers workers, BooleanSupplier isOver) {
        cheapestFirst = new PartitionedChecker(
                "cheapest-first",
                List.of(
                        new ZoneDecider(),
                        new QueueDecider(),
                        new AnalysisDecider(new BestFirstDecider(new JustInTimeDecider(SEARCH.name(), true)))),
                workers,
                isOver);
    }

    /** Decides by zones alone, like {@link #ZONES}; for workers and isOver see the constructor. */
    public static LinearizabilityChecker zones(Workers workers, BooleanSupplier isOver) {
        return withSingleDecider(new ZoneDecider(), workers, isOver);
    }

    /** Decides by search alone, like {@link #JUST_IN_TIME}; for workers and isOver see the constructor. */
    public static LinearizabilityChecker justInTime(Workers workers, BooleanSupplier isOver) {
        return withSingleDecider(SEARCH, workers, isOver);
    }

    private static LinearizabilityChecker withSingleDecider(
            PartitionDecider decider, Workers workers, BooleanSupplier isOver) {
        return new PartitionedChecker(decider.name(), List.of(decider), workers, isOver);
    }

    /**
     * Judges the history.
     *
     * @param witness the order in which the system claims its operations took effect; may be wrong
     * @throws IllegalArgumentException if the model does not know an operation, or the witness and the history differ
     *     in size
     */
    public <S> CheckResult check(History history, Model<S> model, Optional<Witness> witness, Budget budget) {
        if (witness.isPresent()) {
            CheckResult result = witnesses.check(history, model, witness.get());
            if (result.isLinearizable()) {
                return result;
            }
        }
        return cheapestFirst.check(history, model, budget);
    }

    /** Judges a history that comes without a witness. */
    public <S> CheckResult check(History history, Model<S> model, Budget budget) {
        return check(history, model, Optional.empty(), budget);
    }
}
