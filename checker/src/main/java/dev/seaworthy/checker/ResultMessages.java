package dev.seaworthy.checker;

import dev.seaworthy.checker.search.JustInTimeSearch.End;
import dev.seaworthy.checker.search.SearchLimits;
import dev.seaworthy.checker.zones.ZoneResult;
import java.util.List;

/** The sentences in results. */
record ResultMessages(Model<?> model) {
    private static final long MEBIBYTE = 1 << 20;
    private static final int LISTED_MAX = 100;

    static String needsMemory(long neededBytes, SearchLimits limits, HistoryPart partition) {
        return "deciding " + partition + " needs about " + mebibytes(neededBytes) + " MiB of memory, but only "
                + mebibytes(limits.memoryMaxBytes()) + " MiB are allowed";
    }

    private static long mebibytes(long bytes) {
        return (bytes + MEBIBYTE - 1) / MEBIBYTE;
    }

    /** Why a search ended without a verdict. */
    static String gaveUp(End end, long visitedMax, SearchLimits limits, boolean memoryFull, HistoryPart partition) {
        return switch (end) {
            case OUT_OF_MEMORY ->
                "the states found used up their share of memory, half of the " + mebibytes(limits.memoryMaxBytes())
                        + " MiB allowed, on " + partition;
            case INTERRUPTED -> "the time limit was reached on " + partition;
            default -> {
                String forgetful = memoryFull ? " (not all of them could be kept in the memory allowed)" : "";
                yield "the budget of " + visitedMax + " configurations was used up" + forgetful + " on " + partition;
            }
        };
    }

    static String fallback(ZoneResult.Fallback why) {
        return switch (why) {
            case UNKNOWN_REPLACEMENT ->
                "a cas of unknown outcome replaced a value written once by a value written several times";
            case DIFFERS_WITHOUT_PLACE ->
                "a result that only rules out a value, such as that of a failed cas, does not fit into the order"
                        + " found";
            default -> "values written several times leave too many possible orders";
        };
    }

    /** The operation with its process and its times. */
    static <S> String timed(Model<S> model, Operation operation) {
        String until = operation.isInfo() ? "…" : String.valueOf(operation.completion());
        return model.describe(operation) + " by process " + operation.process() + " [" + operation.invocation() + ", "
                + until + ']';
    }

    private String timed(Operation operation) {
        return timed(model, operation);
    }

    private String list(List<Operation> operations) {
        StringBuilder text = new StringBuilder();
        for (Operation operation : operations.subList(0, Math.min(LISTED_MAX, operations.size()))) {
            text.append(text.length() == 0 ? "" : "; ").append(timed(operation));
        }
        return text + (operations.size() > LISTED_MAX ? "; and " + (operations.size() - LISTED_MAX) + " more" : "");
    }

    String deadEnd(Operation stuck, List<String> states, boolean moreStates, List<Operation> left) {
        return timed(stuck) + " does not fit into any order. Possible states before it completed: "
                + String.join("; ", states) + (moreStates ? "; and others that do not fit either" : "")
                + (left.isEmpty()
                        ? ". No other operation could take effect before it."
                        : ". Placing any of these before it does not help: " + list(left) + '.');
    }

    /** The contradiction in words, for every rule except the dead end. */
    String of(Refutation refutation) {
        List<Operation> one = refutation.one();
        List<Operation> other = refutation.other();
        return switch (refutation.rule()) {
            case NEVER_WRITTEN -> "No operation wrote the value seen by " + list(one) + '.';
            case READ_BEFORE_WRITTEN ->
                "The value seen by " + list(one) + " was written only later, by " + list(other) + '.';
            case OVERWRITTEN ->
                "The value seen by " + list(one) + " had already been overwritten: " + list(other) + '.';
            case CONSUMED_TWICE ->
                "A value that was current only once was replaced twice: " + list(one)
                        + (other.isEmpty()
                                ? "."
                                : ". Related operations, which wrote the value or saw its successor: " + list(other)
                                        + '.');
            case CYCLE ->
                "Each of these operations must come after the next one, and the last after the first: " + list(one)
                        + '.';
            case OUT_OF_ORDER ->
                "According to the values they replaced, " + list(one) + " took effect before " + list(other)
                        + ". But the latter completed before the former was invoked.";
            case BOTH_CURRENT ->
                "Two values must have been current at the same moment: one according to " + list(one)
                        + ", the other according to " + list(other)
                        + '.';
            case NO_ROOM ->
                "There is no possible moment for " + list(other)
                        + ": another value was current the whole time, according to "
                        + list(one) + '.';
            case NOT_COVERABLE ->
                "No possible order gives " + list(one) + " the value it saw"
                        + (other.isEmpty() ? "." : ". The candidates are " + list(other) + '.');
            case WINDOW ->
                "Whatever the state was before, there is no valid order of these operations: " + list(one) + '.';
            case NO_ORDER -> "There is no valid order of these operations, whatever else happened: " + list(one) + '.';
            default -> throw new IllegalArgumentException(refutation.rule() + " has a sentence of its own");
        };
    }
}
