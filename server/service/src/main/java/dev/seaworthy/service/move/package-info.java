/**
 * The move from a running etcd to a cluster of ours, without a pause for its clients but the one in which they change
 * sides.
 *
 * <p>The new cluster begins with a snapshot of etcd, so both have the same revision. From then on
 * {@link dev.seaworthy.service.move.Mirror} replays each further revision of etcd here as one revision. The revision of
 * the new cluster therefore records the progress, and no other state is needed: the mirror can be killed at any time
 * and restarted. Concurrent writes of other clients to the new cluster are detected, because the revisions differ.
 *
 * <p>Leases have no revisions. They are granted here before a key needs them, do not end by themselves
 * ({@link dev.seaworthy.server.recovery.Standby}), and are revoked soon after etcd has ended them. At the end they are
 * compared with those of etcd, and all of them begin anew.
 *
 * <p>Nothing of this is trusted at the end: before the standby ends, all pairs, users and roles are compared.
 */
@ApiStatus.Internal
package dev.seaworthy.service.move;

import org.jetbrains.annotations.ApiStatus;
