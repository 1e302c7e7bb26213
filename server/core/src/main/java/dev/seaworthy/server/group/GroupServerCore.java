package dev.seaworthy.server.group;

import dev.seaworthy.engine.group.GroupHost;
import java.util.function.BiConsumer;

/**
 * Serves the calls at one host. All methods of this class and its parts must be called on the host's thread. Each takes
 * a listener, which is called once on that thread, possibly before the method returns.
 */
public final class GroupServerCore {
    private final ApplicationCalls applications;
    private final ReplicaCalls replicas;
    private final CatalogCalls catalog;
    private final HostMembership hosts;
    private final BackupCalls backups;
    private final PlanCalls plans;

    /** @param addressBook gets the node id and the peer address of each host that joins, possibly several times */
    public GroupServerCore(
            GroupHost host,
            long clusterId,
            RunningApplications running,
            BiConsumer<Long, String> addressBook,
            RequestObserver observer) {
        CatalogReads reads = new CatalogReads(host, running);
        applications = new ApplicationCalls(host, clusterId, running, reads, observer);
        replicas = new ReplicaCalls(host, reads);
        catalog = new CatalogCalls(host, reads);
        plans = new PlanCalls(host, reads);
        backups = new BackupCalls(host, clusterId, running, reads);
        hosts = new HostMembership(host, reads, addressBook, observer);
    }

    /** Commands, queries and subscriptions. */
    public ApplicationCalls applications() {
        return applications;
    }

    /** Status, leadership transfers and snapshots. */
    public ReplicaCalls replicas() {
        return replicas;
    }

    /** Creating, moving, deleting and listing groups. */
    public CatalogCalls catalog() {
        return catalog;
    }

    /** Adding and removing hosts. */
    public HostMembership hosts() {
        return hosts;
    }

    /** Draining, replacing and rebalancing hosts. */
    public PlanCalls plans() {
        return plans;
    }

    /** Backups and restores. */
    public BackupCalls backups() {
        return backups;
    }
}
