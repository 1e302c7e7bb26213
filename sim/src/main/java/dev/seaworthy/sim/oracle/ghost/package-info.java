/**
 * Ghost state: the logs, configurations and durable state that the oracles record independently of the replicas. Start
 * reading at {@code GhostState}.
 */
@ApiStatus.Internal
package dev.seaworthy.sim.oracle.ghost;

import org.jetbrains.annotations.ApiStatus;
