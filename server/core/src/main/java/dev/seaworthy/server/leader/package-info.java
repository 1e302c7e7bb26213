/**
 * What only the leader does with a write, whether it comes from its own client or from another member: check the quota,
 * the caller and the members' releases, and propose it.
 */
@ApiStatus.Internal
package dev.seaworthy.server.leader;

import org.jetbrains.annotations.ApiStatus;
