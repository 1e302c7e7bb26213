/** Leases: granting and reading them, renewing them in batches, and asking the cluster to end those that are due. */
@ApiStatus.Internal
package dev.seaworthy.server.lease;

import org.jetbrains.annotations.ApiStatus;
