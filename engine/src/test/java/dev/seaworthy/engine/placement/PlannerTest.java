package dev.seaworthy.engine.placement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.catalog.GroupPlacement;
import dev.seaworthy.engine.core.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

/** Compares plans with bounds that follow from the loads alone. */
class PlannerTest {
    private static final int UNLIMITED = Integer.MAX_VALUE;

    /** @param zones 0 if the hosts have none */
    private record Cluster(int hosts, int zones, long drained, long successor, int capacity) {
        Cluster(int hosts, int zones) {
            this(hosts, zones, 0, 0, UNLIMITED);
        }

        Topology topology() {
            return new Topology(
                    LongStream.rangeClosed(1, hosts)
                            .mapToObj(id -> new Topology.Host(
                                    member(id),
                                    zones == 0 ? "" : "z" + zoneOf(id),
                                    id != drained,
                                    true,
                                    id == drained,
                                    id == drained ? successor : 0))
                            .toList(),
                    capacity);
        }

        long zoneOf(long nodeId) {
            return zones == 0 ? nodeId : nodeId % zones;
        }

        long zonesOf(List<Long> nodeIds) {
            return nodeIds.stream().map(this::zoneOf).distinct().count();
        }

        List<GroupPlacement> create(int count, int replicas) {
            Topology topology = topology();
            int[] loads = new int[hosts];
            List<GroupPlacement> groups = new ArrayList<>();
            for (long id = 1; id <= count; id++) {
                List<Member> chosen = topology.place(id, replicas, loads);
                chosen.forEach(it -> loads[(int) it.nodeId() - 1]++);
                groups.add(placement(id, chosen));
            }
            return groups;
        }

        MovePlan plan(List<GroupPlacement> groups) {
            return new Planner(topology(), groups, drained == 0).plan();
        }
    }

    @Property(tries = 200)
    void addedHostsGetOnlyTheirShare(
            @ForAll @IntRange(min = 3, max = 12) int hosts,
            @ForAll @IntRange(min = 1, max = 6) int added,
            @ForAll @IntRange(min = 100, max = 400) int count,
            @ForAll boolean hasZones) {
        int zones = hasZones ? 3 : 0;
        List<GroupPlacement> groups = new Cluster(hosts, zones).create(count, 3);
        Cluster grown = new Cluster(hosts + added, zones);

        MovePlan plan = grown.plan(groups);

        long needed = 0;
        for (MovePlan.Load load : plan.loads()) {
            long zone = grown.zoneOf(load.host().nodeId());
            long sharing = plan.loads().stream()
                    .filter(it -> grown.zoneOf(it.host().nodeId()) == zone)
                    .count();
            double share = hasZones ? (double) count / sharing : 3.0 * count / grown.hosts();
            assertTrue(Math.abs(load.after() - share) < 1, () -> load + " instead of " + share);
            needed += Math.max(0, (long) share - load.before());
        }
        assertTrue(movedReplicas(plan) <= 1.1 * needed, movedReplicas(plan) + " moves for " + needed);
        assertEquals(0, plan.criticalGroups());
    }

    @Property(tries = 300)
    void planKeepsReplicasAndZonesAndLeavesNothingToDo(@ForAll long seed) {
        Random random = new Random(seed);
        int hosts = 3 + random.nextInt(8);
        long drained = random.nextBoolean() ? 0 : 1 + random.nextInt(hosts);
        Cluster cluster = new Cluster(
                hosts,
                random.nextInt(5),
                drained,
                random.nextInt(hosts + 1),
                random.nextBoolean() ? UNLIMITED : 20 + random.nextInt(20));
        List<GroupPlacement> groups = new ArrayList<>();
        for (long id = 1; id <= 60; id++) {
            groups.add(placement(
                    id,
                    random.longs(1 + random.nextInt(5), 1, hosts + 1)
                            .distinct()
                            .mapToObj(PlannerTest::member)
                            .toList()));
        }

        MovePlan plan = cluster.plan(groups);

        Planner sliced = new Planner(cluster.topology(), groups, drained == 0);
        assertEquals(
                plan,
                Stream.generate(() -> sliced.advance(7))
                        .flatMap(Optional::stream)
                        .findFirst()
                        .orElseThrow());
        for (MovePlan.Move move : plan.moves()) {
            List<Long> from = move.from().hosts();
            GroupPlacement next = placement(move.from().groupId(), move.to());
            assertEquals(from.size(), Set.copyOf(next.hosts()).size());
            assertTrue(cluster.zonesOf(next.hosts()) >= cluster.zonesOf(from), move::toString);
            assertTrue(drained == 0 || from.contains(drained) && !next.hosts().contains(drained), move::toString);
            groups.set((int) next.groupId() - 1, next);
        }
        plan.loads().forEach(it -> assertTrue(it.after() <= Math.max(it.before(), cluster.capacity()), it::toString));
        assertEquals(
                groups.stream()
                        .filter(it -> it.hosts().contains(drained))
                        .map(GroupPlacement::groupId)
                        .toList(),
                plan.stuckGroups());
        // Evening out may give a full host room for a group that lacks its zone, so hosts plan until nothing moves.
        if (cluster.capacity() == UNLIMITED) {
            assertEquals(List.of(), cluster.plan(groups).moves());
        }
    }

    @Test
    void successorGetsAllReplicasOfADrainedHost() {
        MovePlan plan = new Cluster(6, 0, 2, 5, UNLIMITED).plan(new Cluster(4, 0).create(100, 3));

        assertEquals(
                List.of(75, 0, 75, 75, 75, 0),
                plan.loads().stream().map(MovePlan.Load::after).toList());
        assertEquals(75, movedReplicas(plan));
    }

    @Test
    void onlyHostOfAZoneCannotBeDrained() {
        MovePlan plan = new Cluster(4, 3, 2, 0, UNLIMITED).plan(new Cluster(3, 3).create(2, 3));

        assertEquals(List.of(), plan.moves());
        assertEquals(List.of(1L, 2L), plan.stuckGroups());
    }

    @Test
    void rebalancingReplacesTheReplicasOfARemovedHost() {
        MovePlan plan = new Cluster(3, 0).plan(List.of(placement(1, List.of(member(1), member(2), member(9)))));

        assertEquals(
                List.of(member(1), member(2), member(3)), plan.moves().get(0).to());
    }

    @Test
    void newGroupAvoidsHostsThatAreDown() {
        Topology topology = new Topology(
                LongStream.rangeClosed(1, 4)
                        .mapToObj(id -> new Topology.Host(member(id), "", true, id > 2, false, 0))
                        .toList(),
                UNLIMITED);

        assertEquals(List.of(member(3), member(4)), topology.place(1, 2, new int[] {0, 0, 8, 9}));
    }

    @Test
    void groupsInTwoZonesAreCritical() {
        Cluster cluster = new Cluster(4, 2);

        assertEquals(10, cluster.plan(cluster.create(10, 3)).criticalGroups());
        assertEquals("z1", cluster.topology().criticalZoneOf(List.of(member(1), member(2), member(3))));
    }

    private static long movedReplicas(MovePlan plan) {
        return plan.moves().stream()
                .flatMap(move -> move.to().stream().filter(it -> move.from().replicaOn(it) == null))
                .count();
    }

    private static Member member(long nodeId) {
        return new Member(nodeId, nodeId);
    }

    private static GroupPlacement placement(long groupId, List<Member> hosts) {
        return new GroupPlacement(
                groupId,
                1,
                List.of(),
                hosts.stream()
                        .map(it -> new GroupPlacement.Assignment(it, 1, true))
                        .toList(),
                false);
    }
}
