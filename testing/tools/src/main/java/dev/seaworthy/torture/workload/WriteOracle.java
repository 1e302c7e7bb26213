package dev.seaworthy.torture.workload;

import java.util.HashMap;
import java.util.Map;

/**
 * Compares the outcomes of writes, whose values are unique, with the events of a watch on all keys. Unlike a read, a
 * watch also sees a value that is overwritten at once. Thread-safe.
 */
final class WriteOracle {
    private final ViolationCollector findings;
    private final Map<String, Boolean> acknowledged = new HashMap<>();
    private final Map<String, Integer> executions = new HashMap<>();

    WriteOracle(ViolationCollector findings) {
        this.findings = findings;
    }

    /** Records a write that was acknowledged or, if {@code executed} is false, certainly not executed. */
    synchronized void outcome(String key, String value, boolean executed) {
        acknowledged.put(key + "=" + value, executed);
    }

    /** Records a put event; once for each revision and key. */
    synchronized void event(String key, String value) {
        executions.merge(key + "=" + value, 1, Integer::sum);
    }

    /** To be called when the events of all writes have been recorded. */
    synchronized void check() {
        acknowledged.forEach((write, executed) -> {
            int times = executions.getOrDefault(write, 0);
            if (times != (executed ? 1 : 0)) {
                findings.violation("the " + (executed ? "acknowledged" : "rejected") + " write " + write
                        + " was executed " + (times == 1 ? "once" : times + " times"));
            }
        });
    }
}
