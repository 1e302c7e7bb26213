/**
 * The storage that the groups of a host share: one ordered store with one sync for all their writes, and one directory
 * of snapshots. It has no threads and no clock, so the simulator runs all of it. Not part of the supported API.
 *
 * <p>Each replica has an ordinary {@link dev.seaworthy.storage.DurableLogStore} on a range of keys, and so its own
 * checksums, hash chain and verdict. {@link dev.seaworthy.storage.group.SharedLog} has the layout and the handling of
 * damage; {@link dev.seaworthy.storage.group.GroupStorage} connects it to the schedulers.
 *
 * <p>The host's marks cover the shared commits, and its hard state files hold the number of losses and upper bounds on
 * all terms and replica ids. A snapshot's name begins with the group id and the replica id in base 36. Damage has these
 * verdicts:
 *
 * <ul>
 *   <li>An entry or a header: <i>damaged</i> for its replica. A chunk of a {@code MultiplexedStore}: the same for each
 *       replica with entries in it. The last commits, or any part of a segment: <i>damaged</i> for all.
 *   <li>Both copies of a vote, the start of a log, or a snapshot: <i>amnesia</i> for its replica. A block of a table:
 *       the same for each replica within its keys, after {@code LogSalvage} has copied the others.
 *   <li>Amnesia of the catalog, or damage to a registration, the counters, both bounds or LevelDB's manifest:
 *       <i>amnesia</i> for the host, which does not start.
 * </ul>
 */
@ApiStatus.Internal
package dev.seaworthy.storage.group;

import org.jetbrains.annotations.ApiStatus;
