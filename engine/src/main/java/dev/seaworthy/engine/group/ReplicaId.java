package dev.seaworthy.engine.group;

import dev.seaworthy.engine.core.Member;
import org.jetbrains.annotations.ApiStatus;

/**
 * Identifies a replica in a cluster, for all time.
 *
 * @param member its identity in the group's configuration: the host's node id, and a replica id in place of the disk
 *     id. The catalog's replicas have the identities of their hosts
 */
@ApiStatus.Internal
public record ReplicaId(long groupId, Member member) {}
