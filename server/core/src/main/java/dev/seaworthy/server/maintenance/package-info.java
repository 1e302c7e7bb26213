/** Requests that concern the member that receives them: status, alarms, leadership transfer, snapshots and backups. */
@ApiStatus.Internal
package dev.seaworthy.server.maintenance;

import org.jetbrains.annotations.ApiStatus;
