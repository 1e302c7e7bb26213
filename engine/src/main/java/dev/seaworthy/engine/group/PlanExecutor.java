package dev.seaworthy.engine.group;

import dev.seaworthy.engine.catalog.CatalogCommand;
import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.catalog.GroupPlacement;
import dev.seaworthy.engine.catalog.HostCommand;
import dev.seaworthy.engine.catalog.HostTable;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.MembershipChange;
import dev.seaworthy.engine.host.ReadOutcome;
import dev.seaworthy.engine.placement.MovePlan;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;

/**
 * Carries out the catalog's plan while this host leads the catalog: begins its moves, removes the hosts that it
 * replaces, and ends it.
 *
 * <p>It stores nothing. A new leader computes the remaining moves, and so does this one when the hosts or the goals
 * have changed. The catalog refuses a move that was computed for other goals or another placement, or that exceeds the
 * limit. A move waits while it could not end, so that it does not hold up the others.
 */
final class PlanExecutor {
    private static final int MOVES_EXAMINED_PER_TICK_MAX = 1_024;

    private final HostContext host;
    private final GroupCatalog catalog;
    private final HostRegistry registry;
    private final PlacementRequests placement;
    private final GroupHost owner;
    private final ArrayDeque<MovePlan.Move> waiting = new ArrayDeque<>();

    // What the waiting moves were computed for.
    private long version = -1;
    private Configuration hosts;
    private List<Member> usableHosts;

    /** Whether a computation, a removal or the end of the plan is under way. */
    private boolean isBusy;

    private int submitted;
    private long nextPlanNanos;

    PlanExecutor(HostContext host, GroupCatalog catalog, GroupHost owner) {
        this.host = host;
        this.catalog = catalog;
        this.owner = owner;
        registry = owner.registry();
        placement = owner.placement();
    }

    void tick() {
        HostTable table = catalog.hosts();
        Group group = host.groups.get(GroupCatalog.GROUP_ID);
        if (table.plan() == null || !group.leads()) {
            waiting.clear();
            version = -1;
        } else if (isBusy || group.core().configurationIndex() > group.core().commitIndex()) {
            return;
        } else if (!isCurrent() || waiting.isEmpty() && isIdle() && host.now >= nextPlanNanos) {
            plan();
        } else {
            beginMoves(table);
        }
    }

    private boolean isCurrent() {
        return catalog.hosts().version() == version
                && registry.members().equals(hosts)
                && usableHosts().equals(usableHosts);
    }

    private List<Member> usableHosts() {
        return hosts.members().stream().filter(registry::isUsable).toList();
    }

    private boolean isIdle() {
        return submitted == 0 && catalog.hosts().movingGroups().isEmpty();
    }

    private void plan() {
        waiting.clear();
        version = catalog.hosts().version();
        hosts = registry.members();
        usableHosts = usableHosts();
        nextPlanNanos = host.now + host.options.limits().electionTimeoutMinNanos();
        boolean wasIdle = isIdle();
        isBusy = true;
        placement.preview(null, false, plan -> {
            isBusy = false;
            if (plan != null) {
                waiting.addAll(plan.moves());
                if (wasIdle && waiting.isEmpty() && isCurrent()) {
                    finish(plan);
                }
            }
        });
    }

    private void beginMoves(HostTable table) {
        for (int left = Math.min(waiting.size(), MOVES_EXAMINED_PER_TICK_MAX); left > 0; left--) {
            MovePlan.Move move = waiting.remove();
            long groupId = move.from().groupId();
            GroupPlacement current = catalog.placement(groupId);
            if (current == null || current.version() != move.from().version()) {
                // An operator has moved it, so the other moves may no longer even out the hosts.
                version = -1;
                return;
            }
            boolean hasSlot =
                    table.movingGroups().size() + submitted < table.plan().movesMax()
                            || table.movingGroups().contains(groupId);
            if (hasSlot && canEnd(move)) {
                submitted++;
                CatalogCommand.Move command =
                        new CatalogCommand.Move(groupId, move.to(), host.options.groupsPerHostMax(), current.version());
                placement.submit(new HostCommand.PlannedMove(version, command), outcome -> submitted--);
            } else {
                waiting.add(move);
            }
        }
    }

    /**
     * Whether its new hosts are usable, and a majority of the present ones run. A group that is moving has no choice.
     */
    private boolean canEnd(MovePlan.Move move) {
        GroupPlacement from = move.from();
        long running =
                from.replicas().stream().filter(it -> registry.isUp(it.host())).count();
        return move.to().stream().allMatch(it -> from.replicaOn(it) != null || registry.isUsable(it))
                && (from.moving() || running > from.replicas().size() / 2);
    }

    private void finish(MovePlan plan) {
        for (MovePlan.Load load : plan.loads()) {
            HostTable.Drain drain = catalog.hosts().drainOf(load.host());
            boolean isEmptied = drain != null && load.after() == 0;
            if (isEmptied && catalog.replicasOn(load.host()) > 0) {
                // The move of an operator has yet to retire them.
                return;
            } else if (isEmptied && drain.removes()) {
                remove(load.host());
                return;
            }
        }
        isBusy = true;
        placement.submit(new HostCommand.EndPlan(version), outcome -> isBusy = false);
    }

    private void remove(Member leaving) {
        isBusy = true;
        owner.requests().readCatalog(read -> {
            // The plan may have been cancelled, or the host may have got a replica.
            if (read instanceof ReadOutcome.Failed || !isCurrent() || catalog.replicasOn(leaving) > 0) {
                isBusy = false;
            } else if (HostRemoval.objection(owner, leaving, false).isPresent()) {
                placement.submit(new HostCommand.EndPlan(version), outcome -> isBusy = false);
            } else {
                Group group = host.groups.get(GroupCatalog.GROUP_ID);
                MembershipChange change =
                        new MembershipChange(group.core().configurationIndex(), hostsWithout(leaving));
                host.ports.observer().onRemovingHost(leaving, change);
                group.changeMembership(change, outcome -> isBusy = false);
            }
        });
    }

    /** A learner takes over the vote, unless a new voter has been added for that: their number is then even. */
    private Configuration hostsWithout(Member leaving) {
        HostTable table = catalog.hosts();
        Configuration rest = hosts.without(leaving);
        if (!hosts.isVoter(leaving) || hosts.voters().size() % 2 == 0) {
            return rest;
        }
        List<String> zones = rest.voters().stream().map(table::zoneOf).toList();
        long successorId = table.drainOf(leaving).successorId();
        return rest.learners().stream()
                .filter(it -> registry.isUp(it) && table.drainOf(it) == null)
                .min(Comparator.comparing((Member it) -> zones.contains(table.zoneOf(it)))
                        .thenComparing(it -> it.nodeId() != successorId))
                .map(rest::withVoter)
                .orElse(rest);
    }
}
