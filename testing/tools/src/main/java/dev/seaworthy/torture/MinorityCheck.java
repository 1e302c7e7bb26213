package dev.seaworthy.torture;

import dev.seaworthy.node.transport.HostPort;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Kills the largest minority of the nodes, with the leader, and checks that each of the others serves meanwhile. */
public final class MinorityCheck {
    /** For each node in turn. At first, a new leader still regards the killed nodes as responsive. */
    private static final Duration LASTING = Duration.ofSeconds(4);

    private MinorityCheck() {}

    /**
     * What is wrong, in a sentence; empty if nothing is. Starts the killed nodes again.
     *
     * @param patience the time for the election and all calls
     */
    public static Optional<String> problem(Endpoints cluster, FaultTargets nodes, Duration patience)
            throws IOException, InterruptedException {
        long leader;
        try (LeaderFinder leaders = new LeaderFinder(cluster)) {
            leader = leaders.currentLeader();
        }
        List<Long> minority = cluster.nodes().keySet().stream()
                .sorted(Comparator.comparing(node -> node != leader))
                .limit((cluster.nodes().size() - 1) / 2)
                .toList();
        TreeMap<Long, HostPort> majority = new TreeMap<>(cluster.nodes());
        for (long node : minority) {
            nodes.kill(node);
            majority.remove(node);
        }
        Optional<Long> failing = new ConvergenceCheck(
                        new Endpoints(majority, cluster.user(), cluster.groups()), patience)
                .firstNotServing(LASTING);
        minority.forEach(nodes::start);
        return failing.map(node -> "node " + node + " does not serve while only the nodes " + minority + " are down");
    }
}
