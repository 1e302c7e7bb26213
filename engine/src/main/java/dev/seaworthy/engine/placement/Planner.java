package dev.seaworthy.engine.placement;

import static dev.seaworthy.engine.placement.Topology.NONE;

import dev.seaworthy.engine.catalog.GroupPlacement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Computes the moves that empty the drained hosts, and optionally even out the others. The result depends only on its
 * arguments, but the work can be divided into slices. For a single use.
 *
 * <p>It works on a copy of the placements, in which it exchanges one replica's host at a time. No exchange reduces the
 * zones or the replicas of a group.
 *
 * <ol>
 *   <li><b>Repair.</b> Each replica on a drained or removed host goes to the best host for it. A rebalancing also moves
 *       one that shares its zone, if a zone with fewer of the group's replicas has room.
 *   <li><b>Balance.</b> The host with the most replicas gives one to the host with the fewest that can take one of them
 *       without crowding a zone, while they differ by two or more. So a replica leaves only a host that has too many.
 * </ol>
 *
 * Groups that are moving count at their targets, and get another one only for a repair.
 */
public final class Planner {
    private enum Phase {
        COUNT,
        REPAIR,
        BALANCE,
        COLLECT,
        DONE
    }

    private final Topology topology;
    private final List<GroupPlacement> groups;
    private final boolean rebalances;
    private final int[][] replicas;
    private final int[] loads;
    private final List<MovePlan.Move> moves = new ArrayList<>();
    private final List<Long> stuckGroups = new ArrayList<>();
    private int[] loadsBefore;
    private LoadBalancer balancer;
    private Phase phase = Phase.COUNT;
    private int next;
    private int criticalGroups;

    /** @param rebalances whether to do more than to empty the drained hosts */
    public Planner(Topology topology, List<GroupPlacement> groups, boolean rebalances) {
        this.topology = topology;
        this.groups = groups;
        this.rebalances = rebalances;
        replicas = new int[groups.size()][];
        loads = new int[topology.hosts().size()];
    }

    /** Does all the work at once. */
    public MovePlan plan() {
        return advance(Long.MAX_VALUE).orElseThrow();
    }

    /** Looks at about so many groups or hosts. Returns the plan when it is complete. */
    public Optional<MovePlan> advance(long steps) {
        for (long left = steps; left > 0 && phase != Phase.DONE; ) {
            left -= step();
        }
        if (phase != Phase.DONE) {
            return Optional.empty();
        }
        List<MovePlan.Load> all = IntStream.range(0, loads.length)
                .mapToObj(it -> new MovePlan.Load(topology.hosts().get(it).member(), loadsBefore[it], loads[it]))
                .toList();
        return Optional.of(new MovePlan(moves, all, stuckGroups, criticalGroups));
    }

    /** Returns its cost. */
    private long step() {
        if (phase == Phase.BALANCE) {
            long cost = rebalances ? balancer.step() : 0;
            phase = cost == 0 ? Phase.COLLECT : phase;
            return cost;
        } else if (next == groups.size()) {
            endPhase();
            return 1;
        }
        int group = next++;
        return switch (phase) {
            case COUNT -> count(group);
            case REPAIR -> repair(group);
            default -> collect(group);
        };
    }

    private void endPhase() {
        next = 0;
        if (phase == Phase.COUNT) {
            loadsBefore = loads.clone();
            balancer = new LoadBalancer(topology, replicas, loads);
        }
        phase = switch (phase) {
            case COUNT -> Phase.REPAIR;
            case REPAIR -> Phase.BALANCE;
            default -> Phase.DONE;
        };
    }

    private long count(int group) {
        replicas[group] = topology.numbersOf(groups.get(group));
        for (int host : replicas[group]) {
            if (host != NONE) {
                loads[host]++;
            }
        }
        return 4L * replicas[group].length;
    }

    private long repair(int group) {
        int[] hosts = replicas[group];
        int first = topology.firstFor(groups.get(group).groupId());
        // A move to a host that was removed would never end.
        boolean moves = rebalances || hasDrained(hosts) || groups.get(group).moving();
        long searches = 0;
        for (int i = 0; moves && i < hosts.length; i++) {
            if (isDrained(hosts[i])) {
                searches++;
                evacuate(hosts, i, first);
            }
        }
        // After the others, which have no choice of zone.
        for (int i = 0; moves && i < hosts.length; i++) {
            if (hosts[i] == NONE) {
                searches++;
                int best = topology.bestFor(hosts, i, loads, first);
                int former = topology.formerHostOf(groups.get(group), hosts);
                boolean returns = former != NONE
                        && (best == NONE || topology.neighbors(hosts, i, former) < topology.neighbors(hosts, i, best));
                exchange(hosts, i, returns ? former : best);
            }
        }
        if (rebalances && !groups.get(group).moving()) {
            for (int position = mostCrowded(hosts); position != NONE; position = mostCrowded(hosts)) {
                searches++;
                int best = topology.bestFor(hosts, position, loads, first);
                if (best == NONE
                        || topology.neighbors(hosts, position, best)
                                >= topology.neighbors(hosts, position, hosts[position])) {
                    break;
                }
                exchange(hosts, position, best);
            }
            balancer.add(group);
        }
        return hosts.length + searches * loads.length;
    }

    private boolean isDrained(int host) {
        return host != NONE && topology.hosts().get(host).isDrained();
    }

    private boolean hasDrained(int[] hosts) {
        for (int host : hosts) {
            if (isDrained(host)) {
                return true;
            }
        }
        return false;
    }

    private void evacuate(int[] hosts, int position, int first) {
        int neighbors = topology.neighbors(hosts, position, hosts[position]);
        long successorId = topology.hosts().get(hosts[position]).successorId();
        int target = IntStream.range(0, successorId == 0 ? 0 : loads.length)
                .filter(it -> topology.hosts().get(it).member().nodeId() == successorId
                        && topology.admits(hosts, it, loads)
                        && topology.neighbors(hosts, position, it) <= neighbors)
                .findFirst()
                .orElseGet(() -> topology.bestFor(hosts, position, loads, first));
        if (target != NONE && (neighbors > 0 || topology.neighbors(hosts, position, target) == 0)) {
            exchange(hosts, position, target);
        }
    }

    /**
     * Of the replicas that share a zone with the most others, that with the busiest host; {@code NONE} if none shares
     * one.
     */
    private int mostCrowded(int[] hosts) {
        int found = NONE;
        long highest = 1L << Integer.SIZE;
        for (int i = 0; i < hosts.length; i++) {
            long rank = hosts[i] == NONE
                    ? 0
                    : (long) topology.neighbors(hosts, i, hosts[i]) << Integer.SIZE | loads[hosts[i]];
            if (rank > highest) {
                found = i;
                highest = rank;
            }
        }
        return found;
    }

    private void exchange(int[] hosts, int position, int target) {
        if (target != NONE) {
            if (hosts[position] != NONE) {
                loads[hosts[position]]--;
            }
            loads[target]++;
            hosts[position] = target;
        }
    }

    private long collect(int group) {
        GroupPlacement placement = groups.get(group);
        int[] after = replicas[group];
        int[] before = topology.numbersOf(placement);
        Arrays.sort(before);
        Arrays.sort(after);
        if (!Arrays.equals(before, after)) {
            // A lost replica that no host can replace is left out.
            moves.add(new MovePlan.Move(placement, topology.membersOf(after)));
        }
        if (hasDrained(after)) {
            stuckGroups.add(placement.groupId());
        }
        criticalGroups += topology.criticalZoneOf(after).isEmpty() ? 0 : 1;
        return 8L * after.length;
    }
}
