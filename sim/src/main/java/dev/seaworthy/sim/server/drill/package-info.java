/**
 * The restore of a cluster of members from a backup, and its recovery from a survivor, with the final state of a run.
 * Start with {@link dev.seaworthy.sim.server.drill.MemberDrill}.
 */
package dev.seaworthy.sim.server.drill;
