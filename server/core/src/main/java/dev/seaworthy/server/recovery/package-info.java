/**
 * The backup of a group on hosts, and what tools decide when they restore or recover one, or members. Start with
 * {@link dev.seaworthy.server.recovery.GroupBackup}. Everything here may block, and none of it runs on a host's thread.
 *
 * <p>A group is recovered by restoring a backup of its most recent survivor, through the catalog. The catalog itself is
 * recovered in the files of a stopped host.
 *
 * <p>Members are restored and recovered as a new cluster, from a {@link dev.seaworthy.server.recovery.FoundingState}.
 * Not part of the supported API.
 */
@ApiStatus.Internal
package dev.seaworthy.server.recovery;

import org.jetbrains.annotations.ApiStatus;
