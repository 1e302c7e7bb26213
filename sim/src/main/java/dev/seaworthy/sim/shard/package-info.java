/**
 * Runs a whole typed service on simulated hosts: the user's client code, real groups with production's router and
 * relay, and conditions on all groups together. Start reading at {@link dev.seaworthy.sim.shard.ShardRun}.
 *
 * <p>Client code blocks, so each script has a thread. Only one thread of a run is ever running, and the simulator
 * decides which, so a run still follows from its seed.
 */
package dev.seaworthy.sim.shard;
