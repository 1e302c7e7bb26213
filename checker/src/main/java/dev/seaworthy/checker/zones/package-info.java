/**
 * Decides whether operations on one register are linearizable, in nearly linear time and without a search if the
 * written values identify the writes. Start at {@link dev.seaworthy.checker.zones.ZoneDecision}.
 *
 * <p>The algorithm follows Gibbons and Korach, and Golab, Li and Shah: if every value is written once, all operations
 * on a value form a cluster, and each cluster occupies a zone of time. This package extends it to compare-and-set, to
 * values written many times, such as the "absent" left by deletes, and to operations of unknown outcome.
 *
 * <ol>
 *   <li>{@link dev.seaworthy.checker.zones.ReadMap} determines which write each operation can have observed. A write is
 *       ruled out if it began too late, or if another complete write certainly came between. Observations that cannot
 *       share a write are given different values from here on, so that a few values written many times become many
 *       values written once.
 *   <li>{@link dev.seaworthy.checker.zones.ValueChains} links values written once by the compare-and-sets that replaced
 *       each by the next. The first completion and the last invocation of a chain bound its zone. If the completion
 *       comes first, the chain must be current during the whole zone (a <em>forward</em> zone); otherwise all its
 *       operations can take effect together at one moment (a <em>backward</em> zone).
 *   <li>{@link dev.seaworthy.checker.zones.ZoneLayout} lays out the zones in time. Two forward zones must not overlap,
 *       and neither a backward zone nor a completed operation may lie within a forward zone of another chain. If all
 *       relevant values are written once, this decides the partition.
 *   <li>{@link dev.seaworthy.checker.zones.ResidualProblem} holds the operations on values written several times. Each
 *       chain is reduced to one operation, and each forward zone to one moment; the remaining problem is searched.
 *   <li>{@link dev.seaworthy.checker.zones.NegativeReadInserter} inserts the operations that saw only what the value
 *       was <em>not</em>, which were left out so far, into the order found.
 * </ol>
 *
 * <h2>Undecided cases</h2>
 *
 * <p>The answer is {@link dev.seaworthy.checker.zones.ZoneResult.Answer#UNDECIDED}, and a search must judge the
 * original operations, in exactly these cases:
 *
 * <ul>
 *   <li>A compare-and-set of unknown outcome would replace a value written once by a value that is written several
 *       times and observed. Whether it took effect cannot be determined, so no chain can be built.
 *   <li>The operations are linearizable without those that saw only what the value was not, but these do not fit into
 *       the order found.
 *   <li>The search of the residue reached one of its limits. That happens when a few values are written again and again
 *       concurrently, which is where the problem is NP-complete.
 * </ul>
 *
 * <p>All other answers are certain: an order found can be replayed, and a contradiction holds for the operations it
 * names, whatever else happened.
 */
@ApiStatus.Internal
package dev.seaworthy.checker.zones;

import org.jetbrains.annotations.ApiStatus;
