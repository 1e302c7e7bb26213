package dev.seaworthy.engine.placement;

import static dev.seaworthy.engine.placement.Topology.NONE;

import java.util.Arrays;

/**
 * The phase of a {@link Planner} that evens out the hosts. Each pair of hosts remembers how far it has searched the
 * giver's groups, so that a round looks at each group once for each taker. Rounds are repeated until one moves nothing.
 */
final class LoadBalancer {
    private final Topology topology;
    private final int[][] replicas;
    private final int[] loads;

    /** By host, the groups that it has or had, and may give away. */
    private final int[][] groupsOf;

    private final int[] counts;

    /** By giver and taker, the position in that list from which to search. */
    private final int[][] cursors;

    /** The hosts that have nothing more to give in this round. */
    private final boolean[] isExhausted;

    private boolean hasMoved;

    /** Changes the arrays of the planner. */
    LoadBalancer(Topology topology, int[][] replicas, int[] loads) {
        this.topology = topology;
        this.replicas = replicas;
        this.loads = loads;
        groupsOf = new int[loads.length][0];
        counts = new int[loads.length];
        cursors = new int[loads.length][loads.length];
        isExhausted = new boolean[loads.length];
    }

    /** Allows a group to move. */
    void add(int group) {
        for (int host : replicas[group]) {
            if (host != NONE) {
                add(group, host);
            }
        }
    }

    private void add(int group, int host) {
        if (counts[host] == groupsOf[host].length) {
            groupsOf[host] = Arrays.copyOf(groupsOf[host], 2 * counts[host] + 1);
        }
        groupsOf[host][counts[host]++] = group;
    }

    /** Moves one replica, or rules out a pair or a giver. Returns its cost; 0 at the end. */
    long step() {
        int giver = NONE;
        for (int host = 0; host < loads.length; host++) {
            giver = !isExhausted[host] && (giver == NONE || loads[host] > loads[giver]) ? host : giver;
        }
        if (giver == NONE) {
            return beginRound();
        }
        int taker = NONE;
        for (int host = 0; host < loads.length; host++) {
            boolean isCandidate = loads[host] + 1 < loads[giver] && cursors[giver][host] < counts[giver];
            taker = isCandidate && (taker == NONE || loads[host] < loads[taker]) ? host : taker;
        }
        isExhausted[giver] = taker == NONE;
        return loads.length + (taker == NONE ? 0 : transfer(giver, taker));
    }

    private long beginRound() {
        if (!hasMoved) {
            return 0;
        }
        hasMoved = false;
        Arrays.fill(isExhausted, false);
        for (int[] ofGiver : cursors) {
            Arrays.fill(ofGiver, 0);
        }
        return (long) loads.length * loads.length;
    }

    private long transfer(int giver, int taker) {
        int start = cursors[giver][taker];
        while (cursors[giver][taker] < counts[giver]) {
            int group = groupsOf[giver][cursors[giver][taker]++];
            int[] hosts = replicas[group];
            int position = positionOf(giver, hosts);
            if (position != NONE
                    && topology.neighbors(hosts, position, taker) <= topology.neighbors(hosts, position, giver)
                    && topology.admits(hosts, taker, loads)) {
                hosts[position] = taker;
                loads[giver]--;
                loads[taker]++;
                add(group, taker);
                hasMoved = true;
                break;
            }
        }
        return (long) cursors[giver][taker] - start;
    }

    private static int positionOf(int host, int[] hosts) {
        for (int i = 0; i < hosts.length; i++) {
            if (hosts[i] == host) {
                return i;
            }
        }
        return NONE;
    }
}
