/**
 * Service under lasting faults, for members and hosts alike. {@link dev.seaworthy.sim.service.ServiceModel} says which
 * replicas must serve, from the injected faults and the effects that {@link dev.seaworthy.sim.service.ServiceMonitor}
 * sees. Monitors name what is pending, and {@link dev.seaworthy.sim.service.ObligationOracle} judges how long it takes.
 * Nothing here is thread safe.
 */
@ApiStatus.Internal
package dev.seaworthy.sim.service;

import org.jetbrains.annotations.ApiStatus;
