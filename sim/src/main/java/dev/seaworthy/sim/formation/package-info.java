/**
 * Simulates how nodes with empty disks form a cluster. A run ends where Raft starts, so it has no scenario. The
 * properties, and the planted bugs that each has found within 150 seeds:
 *
 * <ul>
 *   <li>Agreement: no second configuration forms while a disk of the first exists (starting without the peers'
 *       promises; starting when any cluster runs)
 *   <li>Unanimity: every member has durably promised the configuration that forms (starting with a majority of
 *       promises)
 *   <li>Durability: answers match the disk; a promise is never changed or deleted (answering before the write;
 *       forgetting the promise at a restart; deleting it on exit)
 *   <li>SameList: a promise has only nodes with the same member list (ignoring the list's digest)
 *   <li>Freshness: a promise has no disk that was lost before its round (accepting answers of earlier rounds)
 *   <li>Liveness: after the faults, each node runs, is refused, or reports a real deadlock that the remedy ends
 *       (ignoring a running peer; never refusing; counting a different promise)
 * </ul>
 */
@ApiStatus.Internal
package dev.seaworthy.sim.formation;

import org.jetbrains.annotations.ApiStatus;
