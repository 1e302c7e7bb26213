/**
 * Runs a user's state machine without a cluster, in this JVM and in a second one. Start with
 * {@link dev.seaworthy.sim.scratch.SecondJvm}.
 */
@ApiStatus.Internal
package dev.seaworthy.sim.scratch;

import org.jetbrains.annotations.ApiStatus;
