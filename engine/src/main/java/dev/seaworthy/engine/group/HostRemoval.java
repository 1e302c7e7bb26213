package dev.seaworthy.engine.group;

import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.catalog.GroupPlacement;
import dev.seaworthy.engine.catalog.HostTable;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.MembershipChange;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.core.Status;
import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.engine.host.ReadOutcome;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jetbrains.annotations.ApiStatus;

/** Checks the removal of a host for what it would break. Used on the host's thread. Not part of the supported API. */
@ApiStatus.Internal
public final class HostRemoval {
    private static final int NAMED_GROUPS_MAX = 20;

    private HostRemoval() {}

    /** Reads the catalog, and removes a host unless there is an {@link #objection}. */
    public static void remove(GroupHost host, Member leaving, ProposalOutcome.Listener listener) {
        host.requests().readCatalog(read -> {
            if (read instanceof ReadOutcome.Failed failed) {
                listener.onOutcome(new ProposalOutcome.Refused(failed.reason(), failed.leaderId()));
                return;
            }
            Status catalog = host.status(GroupCatalog.GROUP_ID).replica();
            Optional<String> objection = objection(host, leaving, false);
            if (catalog.configuration().isJoint()) {
                listener.onOutcome(new ProposalOutcome.Refused(Reason.CHANGE_PENDING, catalog.leaderId()));
            } else if (objection.isPresent()) {
                listener.onOutcome(
                        new ProposalOutcome.Refused(Reason.VOTERS_MISSING, catalog.leaderId(), objection.get()));
            } else {
                host.requests()
                        .changeHosts(
                                new MembershipChange(
                                        catalog.configurationIndex(),
                                        catalog.configuration().without(leaving)),
                                listener);
            }
        });
    }

    /**
     * Why a host must not be removed, with the remedy; empty if it may. This host's copy of the catalog must be
     * current.
     *
     * @param force whether groups may lose their majority by it
     */
    public static Optional<String> objection(GroupHost host, Member leaving, boolean force) {
        Status catalog = host.status(GroupCatalog.GROUP_ID).replica();
        String node = "node " + leaving.nodeId();
        if (catalog.configuration().voters().equals(List.of(leaving))) {
            return Optional.of(node + " is the only voter of the catalog: promote another host first");
        }
        boolean runs = leaving.equals(catalog.self()) || host.isUp(leaving);
        long groups = host.placementsAfter(GroupCatalog.GROUP_ID, Integer.MAX_VALUE).stream()
                .filter(placement -> placement.replicaOn(leaving) != null)
                .count();
        if (runs && groups > 0) {
            // It would no longer learn of changes of the catalog, and so would run its replicas forever.
            return Optional.of(node + " runs, and has replicas (" + groups + "): move their groups first");
        }
        HostTable table = host.placement().table();
        if (runs && table.plan() != null && table.drainOf(leaving) == null) {
            return Optional.of(
                    node + " may get replicas from the plan in progress: replace the host, or cancel the plan first");
        }
        List<Long> dependent = force ? List.of() : groupsThatNeed(host, leaving);
        return dependent.isEmpty()
                ? Optional.empty()
                : Optional.of("without " + node + ", groups may lose their majority for good (" + dependent.size()
                        + "): " + dependent.subList(0, Math.min(dependent.size(), NAMED_GROUPS_MAX))
                        + ". Start their hosts, and move or delete them first. If its disk is lost,"
                        + " force the removal (--force), or on a RaftHost call changeHosts");
    }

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
