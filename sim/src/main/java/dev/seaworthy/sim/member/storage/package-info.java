/**
 * The log and the snapshots of a member: production's stores and schedulers on a simulated disk, in virtual time. Start
 * with {@link dev.seaworthy.sim.member.storage.NodeStorage}. The package sees the rest of the run only as a
 * {@link dev.seaworthy.sim.member.storage.StorageOwner}.
 */
@ApiStatus.Internal
package dev.seaworthy.sim.member.storage;

import org.jetbrains.annotations.ApiStatus;
