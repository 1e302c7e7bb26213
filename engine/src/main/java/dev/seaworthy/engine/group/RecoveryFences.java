package dev.seaworthy.engine.group;

import dev.seaworthy.engine.catalog.CatalogCommand;
import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.catalog.GroupPlacement;
import dev.seaworthy.engine.core.Member;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The {@link RecoveryFence}s of a host. A recovery saves one survivor, and later replaces all replicas by that state.
 * In between, every survivor is fenced, so that it acknowledges nothing that the saved state lacks. A fence is stored
 * with its replica, which would otherwise run after a restart until the catalog has been replayed.
 *
 * <p>A group's fence ends when its placement gets another version, because the restore is conditional on the old one.
 * When a lost host returns, this host therefore moves the group to the hosts that it has. The catalog executes either
 * that move or the restore, and no fence outlasts an abandoned recovery for longer than the hosts are lost.
 *
 * <p>Nothing can decide that for the catalog itself. Its fence stays, unless the operator's command lifts it.
 */
final class RecoveryFences {
    private final HostContext host;

    /** By group. */
    private final TreeMap<Long, RecoveryFence> fences;

    /** The groups whose move the catalog has not answered. */
    private final TreeSet<Long> cancelling = new TreeSet<>();

    RecoveryFences(HostContext host) {
        this.host = host;
        fences = new TreeMap<>(host.ports.storage().fences());
    }

    /** Whether a group's frames from and to a host are dropped. */
    boolean blocks(long groupId, Member other) {
        return !fences.isEmpty() && lostHosts(groupId).contains(other);
    }

    List<Member> lostHosts(long groupId) {
        RecoveryFence fence = fences.get(groupId);
        return fence == null ? List.of() : fence.lostHosts();
    }

    boolean isFenced(long groupId, long version) {
        RecoveryFence fence = fences.get(groupId);
        return fence != null && fence.version() == version;
    }

    /** Takes effect at once, and calls back when it is durable. */
    void set(long groupId, RecoveryFence fence, Runnable then) {
        fences.put(groupId, fence);
        save(groupId, fence, then);
    }

    void lift(long groupId, Runnable then) {
        fences.remove(groupId);
        save(groupId, null, then);
    }

    private void save(long groupId, RecoveryFence fence, Runnable then) {
        Group group = host.groups.get(groupId);
        if (group == null) {
            then.run();
        } else {
            host.ports.storage().saveFence(group.id, fence, then);
        }
    }

    /** To be called only when a retired replica has been removed. The placement is null for a deleted group. */
    void onPlaced(long groupId, GroupPlacement placement) {
        RecoveryFence fence = fences.get(groupId);
        if (fence != null && (placement == null || placement.version() > fence.version())) {
            lift(groupId, () -> {});
        }
    }

    /** The node ids of those of these hosts that are members of the cluster, and up. */
    List<Long> returned(List<Member> lostHosts) {
        return lostHosts.stream()
                .filter(it -> host.peers.hosts().contains(it) && host.peers.isHostUp(it))
                .map(Member::nodeId)
                .toList();
    }

    /** Cancels the recoveries of which a lost host has returned. */
    void tick(GroupCatalog catalog, CatalogClient client) {
        fences.forEach((groupId, fence) -> {
            GroupPlacement placement = catalog.placement(groupId);
            if (placement != null
                    && placement.version() == fence.version()
                    && !returned(fence.lostHosts()).isEmpty()
                    && cancelling.add(groupId)) {
                List<Member> hosts = placement.replicas().stream()
                        .filter(GroupPlacement.Assignment::wanted)
                        .map(GroupPlacement.Assignment::host)
                        .toList();
                client.submit(
                        new CatalogCommand.Move(groupId, hosts, host.options.groupsPerHostMax(), fence.version()),
                        outcome -> cancelling.remove(groupId));
            }
        });
    }

    /** Why a replica does not talk to hosts that are up, and the remedy; empty if it does. */
    String detail(long groupId) {
        List<Long> returned = returned(lostHosts(groupId));
        return returned.isEmpty()
                ? ""
                : "it ignores the hosts " + returned + " since a recovery was begun: repeat 'seaworthy recover'";
    }
}
