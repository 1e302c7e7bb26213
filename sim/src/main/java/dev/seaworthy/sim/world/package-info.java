/**
 * What every run has, with members or with hosts: time, randomness, the network, machines with clocks and disks, and
 * faults. Start with {@link dev.seaworthy.sim.world.World}. A {@link dev.seaworthy.sim.world.Cluster} supplies the
 * processes, their clients and their oracles. Nothing here is thread safe.
 */
@ApiStatus.Internal
package dev.seaworthy.sim.world;

import org.jetbrains.annotations.ApiStatus;
