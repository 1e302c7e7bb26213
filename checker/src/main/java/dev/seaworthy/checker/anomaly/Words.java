package dev.seaworthy.checker.anomaly;

import dev.seaworthy.checker.Operation;
import dev.seaworthy.checker.Shortened;

/** The phrases that the sentences of anomalies share. */
public final class Words {
    private Words() {}

    /** Advice on a failed operation whose effect was seen, as a sentence with a leading space. */
    public static String failedAdvice(Operation failed) {
        return " If " + id(failed) + " timed out, record it as :info, because :fail means that it had no effect.";
    }

    static String id(Operation operation) {
        return "#" + operation.index();
    }

    static String value(Object value) {
        return value == null ? "nil" : Shortened.value(value);
    }
}
