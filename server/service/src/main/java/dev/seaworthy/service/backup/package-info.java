/** A member's state outside a running cluster: backups, etcd's snapshot files, and the data of new members. */
@ApiStatus.Internal
package dev.seaworthy.service.backup;

import org.jetbrains.annotations.ApiStatus;
