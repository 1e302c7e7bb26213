/**
 * Availability under lasting faults, for members and hosts alike. {@link ServiceModel} says which replicas must serve,
 * from the injected faults and the effects that {@link ServiceMonitor} sees. Monitors name what is pending, and
 * {@link ObligationOracle} judges how long it takes. Nothing here is thread safe.
 */
@ApiStatus.Internal
package dev.seaworthy.sim.availability;

import org.jetbrains.annotations.ApiStatus;
