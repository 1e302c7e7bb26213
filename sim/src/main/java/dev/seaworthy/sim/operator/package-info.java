/**
 * The operator of a simulated cluster, who adds, promotes, demotes, removes and replaces machines and transfers
 * leadership while faults strike.
 *
 * <p>The {@link dev.seaworthy.sim.operator.Operator} carries out the scenario's actions one after another. It knows
 * what a human operator would: which machines there are, which disks are lost, and what nodes answer. It asks the
 * leader for the configuration, computes a change from it, requests the change, and looks again, until it has reached
 * its goal or gives up. {@link dev.seaworthy.sim.operator.ChangePlan} determines the next change.
 *
 * <p>It never requests a configuration in which half of the voters or more have lost data, because that would be asking
 * for data loss.
 */
@ApiStatus.Internal
package dev.seaworthy.sim.operator;

import org.jetbrains.annotations.ApiStatus;
