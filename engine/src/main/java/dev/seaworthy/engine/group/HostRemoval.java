package dev.seaworthy.engine.group;

import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.catalog.GroupPlacement;
import dev.seaworthy.engine.core.Member;
import java.util.List;
import java.util.function.Predicate;

/** Finds what the removal of a host would break. Used on the host's thread. Not part of the supported API. */
public final class HostRemoval {
    private HostRemoval() {}

    /** The groups that may have no reachable majority without this host, by this host's copy of the catalog. */
    public static List<Long> groupsThatNeed(GroupHost host, Member leaving) {
        HostStatus now = host.status();
        Predicate<Member> stays = it -> !it.equals(leaving)
                && now.hosts().contains(it)
                && (it.equals(now.self()) || now.reachable().contains(it.nodeId()));
        return host.placementsAfter(GroupCatalog.GROUP_ID, Integer.MAX_VALUE).stream()
                .filter(placement -> placement.replicaOn(leaving) != null && !hasMajority(placement, stays))
                .map(GroupPlacement::groupId)
                .toList();
    }

    /** The catalog does not know which replicas vote during a move. */
    private static boolean hasMajority(GroupPlacement placement, Predicate<Member> hosts) {
        long count = placement.replicas().stream()
                .filter(it -> hosts.test(it.host()))
                .count();
        return !placement.moving() && count > placement.replicas().size() / 2;
    }
}
