package dev.seaworthy.checker;

/**
 * The anomalies of one name in a history. Immutable.
 *
 * @param example the one with the fewest operations that was found
 * @param count how many were found. There may be more: cycles are counted only if they share no transaction, and a key
 *     with an impossible read adds no cycles
 * @param violatedLevel the weakest level that forbids them
 */
public record AnomalyCount(Anomaly example, int count, IsolationLevel violatedLevel) {}
