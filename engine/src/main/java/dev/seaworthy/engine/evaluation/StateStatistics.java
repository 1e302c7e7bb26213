package dev.seaworthy.engine.evaluation;

import java.util.Collections;
import java.util.Map;

/**
 * The sizes of one replica's state, for the metrics.
 *
 * @param tableRows by the tables' names
 * @param outboxBytes the messages that wait, by the outboxes' names
 */
public record StateStatistics(Map<String, Long> tableRows, Map<String, Long> outboxBytes, long parkedTimers) {
    static final StateStatistics NONE = new StateStatistics(Collections.emptyMap(), Collections.emptyMap(), 0);
}
