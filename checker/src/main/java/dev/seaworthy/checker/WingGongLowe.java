package dev.seaworthy.checker;

import java.util.List;
import java.util.function.BooleanSupplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * The search of {@link Checker#justInTime} under the name of its authors: Wing and Gong's search with Lowe's
 * memoization, in the variant that places operations just in time. It is therefore no second opinion on a verdict of
 * {@link Checker#JUST_IN_TIME}.
 *
 * <p>Keeps no state between calls. Thread-safe if its {@code isOver} is.
 */
@ApiStatus.Internal
public final class WingGongLowe implements LinearizabilityChecker {
    /** The name of the algorithm, as results give it. */
    public static final String NAME = "wing-gong-lowe";

    private final LinearizabilityChecker search;

    /** A checker that stops only when it is done or its budget is spent. */
    public WingGongLowe() {
        this(() -> false);
    }

    /**
     * A checker that the caller can stop.
     *
     * @param isOver polled from time to time; once it returns true, whatever is undecided stays UNKNOWN
     */
    public WingGongLowe(BooleanSupplier isOver) {
        search = new PartitionedChecker(NAME, List.of(new JustInTimeDecider(NAME)), Workers.CALLER, isOver);
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public <S> CheckResult check(History history, Model<S> model, Budget budget) {
        return search.check(history, model, budget);
    }
}
