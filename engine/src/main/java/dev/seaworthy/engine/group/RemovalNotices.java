package dev.seaworthy.engine.group;

import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.core.RaftCore;

/**
 * Stops a host that has been removed from the cluster and still has replicas. It is sent the catalog no longer, so it
 * would run them for good: they would campaign, and answer local reads from an ever older state.
 *
 * <p>A host whose copy of the catalog lags also regards a new host as no member. The replicas of a new host are younger
 * than that copy, so only older ones count.
 */
final class RemovalNotices {
    private final HostContext host;
    private final GroupCatalog catalog;
    private String evidence;

    RemovalNotices(HostContext host, GroupCatalog catalog) {
        this.host = host;
        this.catalog = catalog;
    }

    /** Why this host must stop; null unless it has been removed. */
    String evidence() {
        return evidence;
    }

    /** Notifies the hosts that are up, but no members. */
    void tick() {
        Group group = host.groups.get(GroupCatalog.GROUP_ID);
        RaftCore core = group.core();
        if (core.configurationIndex() > group.appliedIndex()) {
            return;
        }
        for (PeerProcess peer : host.peers.all()) {
            if (peer.up && !core.configuration().contains(peer.host)) {
                peer.add(new Bundle.NotAMember(group.appliedIndex(), catalog.version()));
            }
        }
    }

    void onNotice(PeerProcess sender, Bundle.NotAMember notice) {
        RaftCore core = host.groups.get(GroupCatalog.GROUP_ID).core();
        boolean addedSince =
                core.configuration().contains(host.self) && core.configurationIndex() > notice.appliedIndex();
        long replicas = host.groups.all().stream()
                .filter(group -> group.groupId() != GroupCatalog.GROUP_ID)
                .filter(group -> group.id.member().diskId() <= notice.catalogVersion())
                .count();
        if (replicas > 0 && !addedSince) {
            evidence = "host " + sender.nodeId() + " reports that this host has been removed from the cluster, so it"
                    + " stops its replicas (" + replicas + "). Delete its directory, or add it to the cluster again";
        }
    }
}
