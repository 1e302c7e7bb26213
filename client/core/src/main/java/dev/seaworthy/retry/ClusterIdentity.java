package dev.seaworthy.retry;

/**
 * The cluster that a watch, a subscription or a lease belongs to: the first one that answers. A cluster that was
 * restored from a backup has another id, and lacks the later revisions, leases and locks.
 */
final class ClusterIdentity {
    /** 0 before the first answer. */
    private long id;

    /** Whether this reply comes from the same cluster as the earlier ones. */
    boolean accept(StoreReply reply) {
        if (id == 0) {
            id = reply.clusterId();
        }
        return reply.clusterId() == 0 || reply.clusterId() == id;
    }

    String describeChange(StoreReply reply) {
        return "the cluster id has changed from " + id + " to " + reply.clusterId()
                + ", as after a restore from a backup";
    }
}
