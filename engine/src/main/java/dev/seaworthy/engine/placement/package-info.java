/**
 * Decides which hosts have the replicas of groups: evenly, and in distinct zones. It is a pure function of the hosts
 * and the placements, and moves nothing itself. Start with {@link dev.seaworthy.engine.placement.Planner}. Not part of
 * the supported API.
 */
@ApiStatus.Internal
package dev.seaworthy.engine.placement;

import org.jetbrains.annotations.ApiStatus;
