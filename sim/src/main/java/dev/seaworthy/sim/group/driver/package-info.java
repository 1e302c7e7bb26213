/**
 * What clients and the operator do to a cluster of hosts, and the checks of their calls. Start with
 * {@link dev.seaworthy.sim.group.driver.HostRun}. {@code StepRunner} carries out the steps of a scenario,
 * {@code HealedPhase} ends the run, and {@code GroupDisaster} loses hosts and recovers from that.
 *
 * <p>The hosts and the oracles of {@link dev.seaworthy.sim.group} do not depend on this package.
 */
@ApiStatus.Internal
package dev.seaworthy.sim.group.driver;

import org.jetbrains.annotations.ApiStatus;
