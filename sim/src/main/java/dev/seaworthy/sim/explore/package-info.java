/**
 * Explores every schedule of a few production cores within bounds, breadth first, under the simulator's oracles.
 *
 * <ul>
 *   <li><b>A node</b> is a {@code RaftCore} without a clock in a {@code CoreHost}, which makes a move and reports
 *       {@code Observation}s. Frozen, it is a {@code NodeState}. The core is pure, so {@code NodeGraph} computes each
 *       pair of state and move once.
 *   <li><b>The network</b> is the set of all messages ever sent. Any of them can arrive at any time, any number of
 *       times or never, so loss, duplication, reordering and partitions need no moves.
 *   <li><b>The search</b>: {@code ClusterGraph} says what can follow a state, {@code LevelExpander} has it judged,
 *       {@code ReachedStates} keeps it, {@code BreadthFirstSearch} goes through the levels.
 *   <li><b>A counterexample</b> counts only once {@code ScheduleRun} has repeated it on live cores, without reductions.
 * </ul>
 */
@ApiStatus.Internal
package dev.seaworthy.sim.explore;

import org.jetbrains.annotations.ApiStatus;
