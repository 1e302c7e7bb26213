package dev.seaworthy.sim.group;

import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.catalog.GroupOutcome;
import dev.seaworthy.engine.catalog.GroupPlacement;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.MembershipChange;
import dev.seaworthy.engine.group.ReplicaId;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.oracle.OutcomeOracle;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/**
 * Creates, moves and deletes groups, and adds and removes hosts. It also does what the manual asks of an operator: it
 * replaces a lost disk in the catalog, moves a group away from a damaged replica, and after the heal restarts the hosts
 * on which a replica has halted.
 */
final class GroupOperator {
    /** A placement on the fragile host has so many replicas that the loss of one is survived. */
    private static final int SAFE_REPLICAS = 3;

    private static final int CREATE_ATTEMPTS_MAX = 4;

    private final GroupWorld world;
    private final GroupGhost catalog;
    private final DrawSequence repairs;

    /** The hosts that the cluster is to have. */
    private final TreeSet<Long> wanted = new TreeSet<>();

    /**
     * By node, the placements on it that the catalog may still execute. It cannot be removed before they have ended.
     */
    private final int[] undecided;

    /** When each group was last moved for a repair. */
    private final TreeMap<Long, Long> repairedNanos = new TreeMap<>();

    GroupOperator(GroupWorld world) {
        this.world = world;
        catalog = world.groups.get(GroupCatalog.GROUP_ID);
        repairs = world.draws(RandomStream.OPERATOR, 0, 0);
        undecided = new int[world.hosts.size() + 1];
        LongStream.rangeClosed(1, world.scenario.founders()).forEach(wanted::add);
    }

    void create(long groupId, SimHost via, DrawSequence draws) {
        create(groupId, via, draws, CREATE_ATTEMPTS_MAX);
    }

    private void create(long groupId, SimHost via, DrawSequence draws, int attemptsLeft) {
        submit("create", groupId, drawHosts(draws, List.of()), via, outcome -> {
            boolean early = outcome instanceof GroupOutcome.Refused refused
                    && refused.cause() == GroupOutcome.Cause.UNKNOWN_HOST;
            if (early && attemptsLeft > 1) {
                world.after(world.timeoutNanos / 4, () -> create(groupId, via, draws, attemptsLeft - 1));
            }
        });
    }

    void move(long groupId, SimHost via, DrawSequence draws) {
        GroupGhost group = world.groups.get(groupId);
        boolean avoidsCurrent = group != null && !group.isDeleted() && draws.percent(40);
        submit(
                "move",
                groupId,
                drawHosts(draws, avoidsCurrent ? group.placement().hosts() : List.of()),
                via,
                outcome -> {});
    }

    void delete(long groupId, SimHost via) {
        submit("delete", groupId, List.of(), via, outcome -> {});
    }

    /** Takes the hosts to avoid only if there are too few others. */
    private List<Long> drawHosts(DrawSequence draws, List<Long> avoided) {
        int count = draws.oneOf(List.of(1, 2, 3, 3, 3, 3, 3, 4, 5));
        List<Long> left = new ArrayList<>(wanted);
        TreeSet<Long> chosen = new TreeSet<>();
        while (!left.isEmpty() && (chosen.size() < count || !survivesLoss(chosen))) {
            List<Long> preferred =
                    left.stream().filter(node -> !avoided.contains(node)).toList();
            Long node = draws.oneOf(preferred.isEmpty() ? left : preferred);
            left.remove(node);
            chosen.add(node);
        }
        return List.copyOf(chosen);
    }

    private boolean survivesLoss(Collection<Long> nodeIds) {
        return nodeIds.size() >= SAFE_REPLICAS || !nodeIds.contains((long) world.scenario.fragileHost());
    }

    private void submit(String verb, long groupId, List<Long> nodeIds, SimHost asked, Consumer<GroupOutcome> then) {
        SimHost via = asked.process == null ? anyHost() : asked;
        if (via.process == null) {
            return;
        }
        CatalogOracle.Request request = new CatalogOracle.Request(via.id, verb, groupId, nodeIds);
        nodeIds.forEach(node -> undecided[node.intValue()]++);
        catalog.onActivity();
        via.process.execute(host -> {
            world.trace(0, groupId, () -> "the operator asks to " + request);
            world.catalog.onSubmitted(request);
            OutcomeOracle.Request pending = world.outcomes.asked(via.id, request.toString(), world.now());
            Consumer<GroupOutcome> listener = outcome -> {
                pending.answered();
                onOutcome(request, outcome);
                then.accept(outcome);
            };
            switch (verb) {
                case "create" -> host.createGroup(groupId, nodeIds, listener);
                case "move" -> host.moveGroup(groupId, nodeIds, listener);
                default -> host.deleteGroup(groupId, listener);
            }
        });
    }

    private SimHost anyHost() {
        return world.host(repairs.oneOf(List.copyOf(wanted)));
    }

    private void onOutcome(CatalogOracle.Request request, GroupOutcome outcome) {
        world.trace(0, request.groupId(), () -> request + ": " + outcome);
        world.catalog.onOutcome(request, outcome);
        if (!(outcome instanceof GroupOutcome.Unknown)) {
            request.nodeIds().forEach(node -> undecided[node.intValue()]--);
        }
    }

    /** Mostly asks the leader, for a transfer to this host; if that is the leader, for one to any other. */
    void transfer(GroupGhost group, SimHost successor, DrawSequence draws) {
        int leader = group.oracles.leader();
        SimHost via = leader == 0 || draws.percent(10) ? successor : world.host(leader);
        long target = successor.id == leader ? 0 : successor.id;
        group.onChange();
        via.process.execute(host -> {
            OutcomeOracle.Request pending = world.outcomes.asked(via.id, "a transfer of g" + group.id, world.now());
            host.requests().transferLeadership(group.id, target, outcome -> pending.answered());
        });
    }

    void snapshot(GroupGhost group, SimHost via) {
        group.onActivity();
        via.process.execute(host -> {
            OutcomeOracle.Request pending = world.outcomes.asked(via.id, "a snapshot of g" + group.id, world.now());
            host.requests().takeSnapshot(group.id, index -> pending.answered());
        });
    }

    void addHost() {
        SimHost spare = world.host(world.hosts.size());
        if (spare.id > world.scenario.founders() && !spare.hasRun()) {
            wanted.add((long) spare.id);
            spare.commission();
        }
    }

    void removeHost(SimHost host) {
        if (wanted.size() > SAFE_REPLICAS && host.id != world.scenario.fragileHost()) {
            wanted.remove((long) host.id);
        }
    }

    /** Looks at the cluster, and takes the next step of every repair. Returns whether none is needed. */
    boolean inspect() {
        if (world.now() >= world.scenario.healNanos()) {
            world.hosts.forEach(GroupOperator::restartIfHalted);
        }
        boolean done = changeHosts();
        for (GroupGhost group : world.groups.values()) {
            if (group.placement() != null) {
                done &= repair(group);
            }
        }
        return done;
    }

    private static void restartIfHalted(SimHost host) {
        if (host.process != null
                && host.process.replicas.values().stream()
                        .anyMatch(it -> it.hasHalted() && !host.lifeCycle.isDamaged(it.id))) {
            host.process.stop();
            host.start();
        }
    }

    private boolean repair(GroupGhost group) {
        TreeSet<Long> target = new TreeSet<>(group.placement().hosts());
        for (GroupPlacement.Assignment replica : group.placement().replicas()) {
            if (replica.wanted() && !isUsable(group, replica)) {
                target.remove(replica.host().nodeId());
            }
        }
        if (target.size() == group.placement().hosts().size()) {
            return true;
        }
        if (target.isEmpty() || !survivesLoss(target)) {
            target.remove((long) world.scenario.fragileHost());
            target.add(repairs.oneOf(wanted.stream()
                    .filter(node -> node != world.scenario.fragileHost())
                    .toList()));
        }
        if (world.now() >= repairedNanos.getOrDefault(group.id, 0L) + world.timeoutNanos) {
            repairedNanos.put(group.id, world.now());
            submit("move", group.id, List.copyOf(target), anyHost(), outcome -> onRepairEnded(group, outcome));
        }
        return false;
    }

    /** If the other hosts have no room for its groups, a host stays. */
    private void onRepairEnded(GroupGhost group, GroupOutcome outcome) {
        if (outcome instanceof GroupOutcome.Refused refused
                && refused.cause() == GroupOutcome.Cause.TOO_MANY_GROUPS
                && !group.isDeleted()) {
            group.placement().hosts().stream()
                    .filter(node -> world.host(node).isInService())
                    .forEach(wanted::add);
        }
    }

    private boolean isUsable(GroupGhost group, GroupPlacement.Assignment replica) {
        SimHost host = world.host(replica.host().nodeId());
        ReplicaId id = new ReplicaId(group.id, replica.member());
        ReplicaMonitor opened = host.process == null ? null : host.process.replicas.get(group.id);
        boolean lost = opened != null && opened.id.equals(id) && opened.hasHalted() && host.lifeCycle.isDamaged(id);
        return wanted.contains((long) host.id) && host.member().equals(replica.host()) && !lost;
    }

    /** Returns whether the catalog's members are as they should be. */
    private boolean changeHosts() {
        Configuration current = catalog.oracles.committedConfiguration();
        Configuration next = current.isJoint() ? current : nextHosts(current);
        int leader = catalog.oracles.leader();
        if (!next.equals(current) && leader != 0) {
            MembershipChange change = new MembershipChange(catalog.oracles.committedConfigurationIndex(), next);
            catalog.onChange();
            world.host(leader).process.execute(host -> {
                catalog.oracles.membershipAsked(leader, change);
                host.requests()
                        .changeHosts(change, outcome -> catalog.oracles.membershipAnswered(leader, change, outcome));
            });
        }
        for (SimHost host : world.hosts) {
            if (host.isInService()
                    && !wanted.contains((long) host.id)
                    && !current.contains(host.member())
                    && isUnused(host)) {
                host.decommission();
            }
        }
        return !current.isJoint() && next.equals(current);
    }

    /** Adds hosts before it removes any that work, so that the catalog always survives the loss of one. */
    private Configuration nextHosts(Configuration current) {
        for (Member member : current.members()) {
            if (!member.equals(world.host(member.nodeId()).member())) {
                return current.without(member);
            }
        }
        for (long node : wanted) {
            Member member = world.host(node).member();
            if (!current.isVoter(member)) {
                return current.contains(member) ? current.withVoter(member) : current.withLearner(member);
            }
        }
        return current.members().stream()
                .filter(member -> !wanted.contains(member.nodeId()) && isUnused(world.host(member.nodeId())))
                .findFirst()
                .map(current::without)
                .orElse(current);
    }

    private boolean isUnused(SimHost host) {
        return undecided[host.id] == 0
                && world.groups.values().stream()
                        .allMatch(group ->
                                group.placement() == null || group.placement().replicaOn(host.member()) == null);
    }
}
