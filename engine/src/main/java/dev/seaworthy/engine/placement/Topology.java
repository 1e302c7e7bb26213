package dev.seaworthy.engine.placement;

import dev.seaworthy.engine.catalog.GroupPlacement;
import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.engine.core.Member;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;

/**
 * The hosts of a cluster, numbered from 0, with the rule for the host of one more replica. A host without a zone counts
 * as a zone of its own. Immutable.
 */
public final class Topology {
    /** Stands for a replica on a host that was removed, and for the lack of a host. */
    static final int NONE = -1;

    /**
     * @param zone empty if it has none
     * @param acceptsReplicas false if it is drained, or its zone is not known yet
     * @param isUp whether it seems to run, and to have room on its disk
     * @param isDrained whether its replicas are to leave
     * @param successorId the node that should get those; 0 for any
     */
    public record Host(
            Member member, String zone, boolean acceptsReplicas, boolean isUp, boolean isDrained, long successorId) {}

    private final List<Host> hosts;
    private final int replicasPerHostMax;
    private final int[] zones;
    private final TreeMap<Member, Integer> numbers = new TreeMap<>();

    public Topology(List<Host> hosts, int replicasPerHostMax) {
        this.hosts = List.copyOf(hosts);
        this.replicasPerHostMax = replicasPerHostMax;
        zones = new int[hosts.size()];
        TreeMap<String, Integer> named = new TreeMap<>();
        for (int host = 0; host < zones.length; host++) {
            String zone = hosts.get(host).zone();
            named.putIfAbsent(zone, host);
            zones[host] = zone.isEmpty() ? host : named.get(zone);
            numbers.put(hosts.get(host).member(), host);
        }
    }

    public List<Host> hosts() {
        return hosts;
    }

    /** The hosts of the replicas that a group is to have. */
    int[] numbersOf(GroupPlacement group) {
        int[] all = new int[group.replicas().size()];
        int count = 0;
        for (GroupPlacement.Assignment replica : group.replicas()) {
            if (replica.wanted()) {
                all[count++] = numbers.getOrDefault(replica.host(), NONE);
            }
        }
        return count == all.length ? all : Arrays.copyOf(all, count);
    }

    /** A host that a group's move was to leave, and that is not among these; {@link #NONE} if there is none. */
    int formerHostOf(GroupPlacement group, int[] replicas) {
        return group.replicas().stream()
                .filter(it -> !it.wanted())
                .mapToInt(it -> numbers.getOrDefault(it.host(), NONE))
                .filter(host -> host != NONE && Arrays.stream(replicas).noneMatch(it -> it == host))
                .findFirst()
                .orElse(NONE);
    }

    /** How many of a group's replicas are in the zone of a host, apart from the one in this position. */
    int neighbors(int[] replicas, int except, int host) {
        int count = 0;
        for (int i = 0; i < replicas.length; i++) {
            count += i != except && replicas[i] != NONE && zones[replicas[i]] == zones[host] ? 1 : 0;
        }
        return count;
    }

    /** Whether a group could get a replica on a host. */
    boolean admits(int[] replicas, int host, int[] loads) {
        for (int replica : replicas) {
            if (replica == host) {
                return false;
            }
        }
        return hosts.get(host).acceptsReplicas() && loads[host] < replicasPerHostMax;
    }

    /**
     * The best other host for the replica in this position: in a zone with the fewest other replicas, and there, of
     * those that run if any does, the one with the lowest load. {@link #NONE} if no host admits it.
     *
     * @param first the host that wins a tie. If it varies, the groups of a failed host have many different partners
     */
    int bestFor(int[] replicas, int position, int[] loads, int first) {
        int best = NONE;
        long bestCost = Long.MAX_VALUE;
        for (int i = 0; i < zones.length; i++) {
            int host = (first + i) % zones.length;
            long rank =
                    2L * neighbors(replicas, position, host) + (hosts.get(host).isUp() ? 0 : 1);
            long cost = rank << Integer.SIZE | loads[host];
            if (cost < bestCost && admits(replicas, host, loads)) {
                best = host;
                bestCost = cost;
            }
        }
        return best;
    }

    /** Varies with a group's id. */
    int firstFor(long groupId) {
        return (int) Long.remainderUnsigned(Digest.mix(groupId), zones.length);
    }

    /**
     * The hosts of a new group; fewer than it wants if no more admit it.
     *
     * @param loads the replicas of each host
     */
    public List<Member> place(long groupId, int count, int[] loads) {
        int[] replicas = new int[count];
        Arrays.fill(replicas, NONE);
        for (int i = 0; i < count; i++) {
            replicas[i] = bestFor(replicas, i, loads, firstFor(groupId + ((long) i << Integer.SIZE)));
        }
        return membersOf(replicas);
    }

    List<Member> membersOf(int[] replicas) {
        return Arrays.stream(replicas)
                .filter(it -> it != NONE)
                .mapToObj(it -> hosts.get(it).member())
                .toList();
    }

    /** The named zone without which a group has no majority; empty if there is none. */
    public String criticalZoneOf(GroupPlacement group) {
        return criticalZoneOf(numbersOf(group));
    }

    /** The same for the voters on these hosts. */
    public String criticalZoneOf(List<Member> voters) {
        return criticalZoneOf(
                voters.stream().mapToInt(it -> numbers.getOrDefault(it, NONE)).toArray());
    }

    String criticalZoneOf(int[] replicas) {
        int alive = 0;
        for (int host : replicas) {
            alive += host == NONE ? 0 : 1;
        }
        for (int host : replicas) {
            if (host != NONE
                    && !hosts.get(host).zone().isEmpty()
                    && alive - neighbors(replicas, NONE, host) <= replicas.length / 2) {
                return hosts.get(host).zone();
            }
        }
        return "";
    }
}
