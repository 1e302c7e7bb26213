package dev.seaworthy.checker.anomaly;

import dev.seaworthy.checker.Operation;
import dev.seaworthy.checker.Shortened;
import java.util.List;
import java.util.stream.Collectors;

/** The phrases that the sentences of anomalies share. */
public final class Words {
    private static final int IDS_MAX = 12;

    private Words() {}

    /** Advice on a failed operation whose effect was seen, as a sentence with a leading space. */
    public static String failedAdvice(Operation failed) {
        return " If " + id(failed) + " timed out, record it as :info, because :fail means that it had no effect.";
    }

    static String id(Operation operation) {
        return "#" + operation.index();
    }

    /** The first few, if there are many. */
    static String ids(List<Operation> operations) {
        return operations.stream().limit(IDS_MAX).map(Words::id).collect(Collectors.joining(", "))
                + (operations.size() > IDS_MAX ? " and " + (operations.size() - IDS_MAX) + " more" : "");
    }

    static String value(Object value) {
        return value == null ? "nil" : Shortened.value(value);
    }
}
