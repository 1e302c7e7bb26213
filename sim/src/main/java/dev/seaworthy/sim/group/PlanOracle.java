package dev.seaworthy.sim.group;

import dev.seaworthy.engine.catalog.CatalogBatch;
import dev.seaworthy.engine.catalog.CatalogCommand;
import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.catalog.GroupOutcome;
import dev.seaworthy.engine.catalog.GroupPlacement;
import dev.seaworthy.engine.catalog.HostCommand;
import dev.seaworthy.engine.catalog.HostTable;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.narration.EventEmitter;
import dev.seaworthy.sim.oracle.ghost.Check;
import dev.seaworthy.sim.scenario.HostStep;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.scenario.Variation;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Judges the moves of plans when the catalog executes them, and the placements afterwards, by the true zones of the
 * machines. It asks a copy of the catalog only which commands were executed.
 */
public final class PlanOracle {
    /** The group that the hosts place. */
    public static final long PLACED_GROUP = 1_000;

    private static final String PLACEMENT = "Placement";

    private final HostCluster cluster;
    private final boolean isEnabled;
    private final int zones;
    private final GroupCatalog copy = new GroupCatalog(groupId -> {});
    private final Set<Member> drained = new TreeSet<>();
    private final Set<Member> replaced = new TreeSet<>();

    /** The groups that any plan has begun to move, and those of the plan in progress. */
    private final Set<Long> planned = new TreeSet<>();

    private final Set<Long> moving = new TreeSet<>();

    /** 0 unless an operator has begun a plan, and not cancelled it. */
    private int movesMax;

    /** Whether the operator has moved a group since the last plan began, as it does for a replica that halts. */
    private boolean isOverridden;

    PlanOracle(HostCluster cluster) {
        this.cluster = cluster;
        Scenario scenario = cluster.world.scenario();
        // Plans know neither which host may lose its disk, nor which hosts a recovery gives up.
        isEnabled = scenario.replica().has(Variation.PLANS)
                && scenario.hosts().fragileHost() == 0
                && scenario.hosts().steps().stream().noneMatch(it -> it.kind() == HostStep.Kind.LOSE_HOSTS);
        zones = isEnabled ? cluster.world.draws(RandomStream.OPERATOR, 2, 0).oneOf(List.of(0, 2, 3, 3)) : 0;
    }

    /** Whether the hosts of this run register, and get plans. */
    public boolean isEnabled() {
        return isEnabled;
    }

    /** Empty if the hosts have none. */
    public String zoneOf(long nodeId) {
        return zones == 0 ? "" : "z" + nodeId % zones;
    }

    /** The committed state. */
    public HostTable table() {
        return copy.hosts();
    }

    /** Returns the outcomes of the commands of a batch that is executed. */
    List<GroupOutcome> execute(CatalogBatch batch) {
        copy.apply(0, 0, batch.encode());
        return copy.outcomes(batch);
    }

    void onRecovered() {
        copy.fence(List.of());
        moving.clear();
    }

    void onExecuted(HostCommand command) {
        cluster.onActivity(GroupCatalog.GROUP_ID);
        if (command instanceof HostCommand.BeginPlan begin) {
            movesMax = begin.movesMax();
            isOverridden = false;
            Optional.ofNullable(begin.drain()).ifPresent(it -> drained.add(it.host()));
            Optional.ofNullable(begin.drain())
                    .filter(HostTable.Drain::removes)
                    .ifPresent(it -> replaced.add(it.host()));
        } else if (command instanceof HostCommand.Undrain undrain) {
            drained.remove(undrain.host());
        } else if (command instanceof HostCommand.EndPlan end && end.version() == HostCommand.EndPlan.ANY_VERSION) {
            movesMax = 0;
            moving.clear();
        }
        onBalanceChanged();
    }

    /** @param before the hosts that the group was to have, and {@code holders} those that had a replica */
    void onMoved(CatalogCommand.Move move, SortedSet<Member> before, SortedSet<Member> holders) {
        Configuration hosts = cluster.catalogGroup.oracles.committedConfiguration();
        List<Member> had = before.stream().filter(hosts::contains).toList();
        String story = "a plan moves g" + move.groupId() + " from " + EventEmitter.names(had) + " to "
                + EventEmitter.names(move.hosts());
        planned.add(move.groupId());
        if (movesMax == 0) {
            report("NOT_ASKED", story, " although it was cancelled");
        } else if (moving.add(move.groupId()) && moving.size() > movesMax) {
            report("TOO_MANY_MOVES", story, " while " + movesMax + " others move");
        } else if (move.hosts().size() < had.size()) {
            report("FEWER_REPLICAS", story);
        } else if (zonesOf(move.hosts()) < zonesOf(had)) {
            report("FEWER_ZONES", story, ", which are in fewer zones");
        } else if (move.hosts().stream().anyMatch(it -> drained.contains(it) && !holders.contains(it))) {
            report("ONTO_DRAINED_HOST", story, ", of which one is drained");
        }
    }

    void onMovedByOperator() {
        isOverridden = true;
    }

    void onRemoving(Member host) {
        if (!replaced.contains(host)) {
            report("NOT_ASKED", "a plan removes n" + host.nodeId() + ", which nobody has asked to replace");
        }
    }

    void onMoveEnded(long groupId) {
        moving.remove(groupId);
        if (planned.remove(groupId)) {
            onBalanceChanged();
        }
    }

    private void onBalanceChanged() {
        if (cluster.spec.options().balancesLeaders()) {
            cluster.liveGroups().forEach(it -> it.service.model.onBalanceChanged());
        }
    }

    private long zonesOf(List<Member> hosts) {
        return hosts.stream()
                .map(it -> zones == 0 ? it.nodeId() : it.nodeId() % zones)
                .distinct()
                .count();
    }

    /** After a rebalancing, no single exchange may spread a group further, or even out two hosts in its zones. */
    public void checkBalanced() {
        if (!cluster.world.judges(Check.HOSTS_ARE_BALANCED, isOverridden ? "the operator has moved a group" : null)) {
            return;
        }
        List<Member> hosts =
                cluster.catalogGroup.oracles.committedConfiguration().members();
        for (GroupPlacement group : placements()) {
            List<Member> now = group.replicas().stream()
                    .map(GroupPlacement.Assignment::host)
                    .toList();
            for (Member from : now) {
                for (Member to : hosts) {
                    if (!now.contains(to)
                            && !drained.contains(to)
                            && loadOf(to) < cluster.spec.options().groupsPerHostMax()) {
                        checkExchange(group, now, from, to);
                    }
                }
            }
        }
    }

    private void checkExchange(GroupPlacement group, List<Member> now, Member from, Member to) {
        List<Member> others = now.stream().filter(it -> !it.equals(from)).toList();
        long gain = sharing(others, from) - sharing(others, to);
        if (gain > 0 || gain == 0 && loadOf(from) > loadOf(to) + 1) {
            report(
                    "NOT_BALANCED",
                    "after a rebalancing, g" + group.groupId() + " should still move from n" + from.nodeId() + " to n"
                            + to.nodeId());
        }
    }

    private long sharing(List<Member> replicas, Member host) {
        return replicas.stream().filter(it -> zonesOf(List.of(it, host)) == 1).count();
    }

    /** A group that the hosts have placed is in as many zones as those with room have. */
    public void checkPlaced(List<Member> candidates, List<Long> nodeIds) {
        List<Member> chosen =
                candidates.stream().filter(it -> nodeIds.contains(it.nodeId())).toList();
        if (chosen.size() < nodeIds.size() || zonesOf(chosen) < Math.min(chosen.size(), zonesOf(candidates))) {
            report("BADLY_PLACED", "a new group is placed on " + nodeIds + ", of " + EventEmitter.names(candidates));
        }
    }

    /** The hosts that may get a new group. */
    public List<Member> candidates() {
        return cluster.catalogGroup.oracles.committedConfiguration().members().stream()
                .filter(it -> !drained.contains(it)
                        && loadOf(it) < cluster.spec.options().groupsPerHostMax())
                .toList();
    }

    /** After a plan that began at rest, the host is empty, and is in the cluster unless it was replaced. */
    public void checkEmptied(Member host, boolean isReplaced) {
        if (loadOf(host) > 0
                || cluster.catalogGroup.oracles.committedConfiguration().contains(host) == isReplaced) {
            report(
                    "NOT_DRAINED",
                    "the plan has ended, but n" + host.nodeId() + " has replicas, or the wrong membership");
        }
    }

    private List<GroupPlacement> placements() {
        return cluster.liveGroups()
                .map(GroupGhost::placement)
                .filter(Objects::nonNull)
                .toList();
    }

    private long loadOf(Member host) {
        return placements().stream().filter(it -> it.replicaOn(host) != null).count();
    }

    private void report(String code, Object... story) {
        cluster.catalogGroup.report(PLACEMENT, code, story);
    }
}
