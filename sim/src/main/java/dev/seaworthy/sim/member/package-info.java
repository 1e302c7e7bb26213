/**
 * A simulated cluster with one replica per process. Start with {@link dev.seaworthy.sim.member.MemberCluster}, then
 * {@code SimNode} and its {@code NodeProcess}. Each process runs production's replica, log and snapshot scheduling
 * around the store or a user's state machine, and in a served run the server core. Its disk is in
 * {@link dev.seaworthy.sim.member.storage}.
 */
@ApiStatus.Internal
package dev.seaworthy.sim.member;

import org.jetbrains.annotations.ApiStatus;
