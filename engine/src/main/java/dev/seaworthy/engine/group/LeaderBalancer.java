package dev.seaworthy.engine.group;

import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.core.Limits;
import dev.seaworthy.engine.core.PeerStatus;
import java.util.TreeMap;

/**
 * Transfers leaderships to hosts that lead at least two groups fewer, or all of them while this host shuts down. Every
 * host decides alone, so each gives away only its share of a difference; otherwise they would overshoot together.
 */
final class LeaderBalancer {
    private static final int TRANSFERS_PER_ROUND_MAX = 512;

    private final HostContext host;
    private final GroupCatalog catalog;
    private final Limits limits;
    private long roundNanos;
    private long lastGroupId;
    private int transfers;

    LeaderBalancer(HostContext host, GroupCatalog catalog) {
        this.host = host;
        this.catalog = catalog;
        limits = host.options.limits();
    }

    /** Whether a transfer that it has begun has not ended. */
    boolean isTransferring() {
        return transfers > 0;
    }

    void tick() {
        if (host.options.balancesLeaders() && !host.draining && host.now >= roundNanos) {
            // Long enough for the other hosts to report what the last round has changed.
            roundNanos = host.now + limits.electionTimeoutMaxNanos();
            round();
        }
    }

    /** Begins the transfers of one round. */
    void round() {
        TreeMap<Long, Integer> quotas = quotas();
        int left = host.draining ? TRANSFERS_PER_ROUND_MAX : Math.min(TRANSFERS_PER_ROUND_MAX, surplus());
        for (int i = host.groups.all().size(); i > 0 && left > 0 && !quotas.isEmpty(); i--) {
            Group group = host.groups.after(lastGroupId);
            lastGroupId = group.groupId();
            long target = group.leads() && (host.draining || mayMove(group)) ? target(group, quotas) : 0;
            if (target != 0) {
                left--;
                quotas.computeIfPresent(target, (id, quota) -> quota == 1 ? null : quota - 1);
                transfer(group, target);
            }
        }
    }

    /** How many leaderships this host can give away without falling below the host that has the fewest. */
    private int surplus() {
        int fewest = host.peers.all().stream()
                .filter(peer -> peer.up)
                .mapToInt(peer -> peer.latest.leaders())
                .min()
                .orElse(host.leaders);
        return host.leaders - fewest - 1;
    }

    /** How many leaderships each host may get in this round, by node id. */
    private TreeMap<Long, Integer> quotas() {
        TreeMap<Long, Integer> quotas = new TreeMap<>();
        int hosts = 1 + (int) host.peers.all().stream().filter(peer -> peer.up).count();
        for (PeerProcess peer : host.peers.all()) {
            if (!peer.up || !peer.latest.acceptsLeaders()) {
                continue;
            }
            int difference = host.leaders - peer.latest.leaders();
            if (host.draining) {
                quotas.put(peer.nodeId(), TRANSFERS_PER_ROUND_MAX);
            } else if (difference >= 2) {
                quotas.put(peer.nodeId(), Math.max(1, difference / hosts));
            }
        }
        return quotas;
    }

    private boolean mayMove(Group group) {
        boolean settled = catalog.placement(group.groupId()) != null
                && !catalog.placement(group.groupId()).moving();
        return settled && host.now >= group.pinnedUntilNanos;
    }

    /** The up-to-date voter whose host has the largest quota; 0 if there is none. */
    private static long target(Group group, TreeMap<Long, Integer> quotas) {

        long best = 0;
        for (PeerStatus peer : group.core().status().peers()) {
            long nodeId = peer.member().nodeId();
            // A restarted replica ignores the transfer until it knows its leader, and proposals wait meanwhile.
            if (peer.caughtUp()
                    && group.isFollowedBy(peer)
                    && group.acceptsSuccessor(peer.member())
                    && quotas.getOrDefault(nodeId, 0) > quotas.getOrDefault(best, 0)) {
                best = nodeId;
            }
        }
        return best;
    }

    private void transfer(Group group, long nodeId) {
        host.probe(HostProbe.LEADER_BALANCED);
        transfers++;
        group.input().transferLeadership(nodeId, outcome -> transfers--);
    }
}
