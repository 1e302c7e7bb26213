/**
 * Forms a new cluster from nodes that have the same member list and empty disks. The result is what Raft needs before
 * it can start: a cluster id, and an initial configuration with every member's disk id.
 *
 * <p>This package does no I/O and has no clock. Start reading at {@link dev.seaworthy.engine.formation.Formation}.
 */
@ApiStatus.Internal
package dev.seaworthy.engine.formation;

import org.jetbrains.annotations.ApiStatus;
