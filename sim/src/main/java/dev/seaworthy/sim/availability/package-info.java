/**
 * Availability under lasting faults, for members and hosts alike. {@link dev.seaworthy.sim.availability.ServiceModel} says
 * which replicas must serve, from the injected faults and the effects that
 * {@link dev.seaworthy.sim.availability.ServiceMonitor} sees. Monitors name what is pending, and
 * {@link dev.seaworthy.sim.availability.ObligationOracle} judges how long it takes. Nothing here is thread safe.
 */
@ApiStatus.Internal
package dev.seaworthy.sim.availability;

import org.jetbrains.annotations.ApiStatus;
