/**
 * Finds an order or a named anomaly in nearly linear time, where the values identify the operations that wrote them.
 *
 * <ul>
 *   <li>{@link dev.seaworthy.checker.anomaly.SetOrder} and {@link dev.seaworthy.checker.anomaly.AppendOrder} are exact:
 *       the reads reveal the order of all writes that matter.
 *   <li>{@link dev.seaworthy.checker.anomaly.VersionOrder} and {@link dev.seaworthy.checker.anomaly.BalanceBounds}
 *       check necessary conditions, and leave the rest to the search.
 *   <li>{@link dev.seaworthy.checker.anomaly.IsolationAnalysis} finds the anomalies of all isolation levels in the same
 *       dependencies, and searches for the order of the versions that they leave open.
 * </ul>
 *
 * <p>Transactions are judged by their dependency graph, and anomalies have the names of Adya (Weak Consistency, 1999)
 * and of Kingsbury and Alvaro (Elle, VLDB 2020). No order that is found here is trusted: the checker replays it on the
 * model. Not part of the supported API.
 */
@ApiStatus.Internal
package dev.seaworthy.checker.anomaly;

import org.jetbrains.annotations.ApiStatus;
