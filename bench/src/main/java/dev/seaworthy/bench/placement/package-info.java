/** The benchmark of the planner that places replicas on hosts. */
@ApiStatus.Internal
package dev.seaworthy.bench.placement;

import org.jetbrains.annotations.ApiStatus;
