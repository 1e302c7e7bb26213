package dev.seaworthy.sim.server.oracle;

import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.KvRequest;
import java.util.Map;
import java.util.TreeMap;

/** Checks that a server that shuts down begins no work that it may not live to finish. Not thread safe. */
final class ShutdownOracle {
    private static final String SHUTDOWN = "Shutdown";

    private final ClusterFacts cluster;

    /** By node, when its running process has begun to shut down. */
    private final Map<Long, Long> begunNanos = new TreeMap<>();

    ShutdownOracle(ClusterFacts cluster) {
        this.cluster = cluster;
    }

    void begun(int node) {
        begunNanos.putIfAbsent((long) node, cluster.now());
    }

    void processEnded(int node) {
        begunNanos.remove((long) node);
    }

    private boolean hadBegun(long node, long beforeNanos) {
        return begunNanos.getOrDefault(node, Long.MAX_VALUE) < beforeNanos;
    }

    void opened(CallRecord<?> call) {
        if (hadBegun(call.node, cluster.now())) {
            call.report(SHUTDOWN, "STREAM_ADMITTED", "was admitted during a shutdown");
        }
    }

    void ended(CallRecord<?> call) {
        if (call.waitsForOthers() && hadBegun(call.node, call.arrivedNanos) && call.rejection() != Cause.STOPPED) {
            call.report(SHUTDOWN, "NOT_REJECTED", "could last indefinitely, but was not rejected for the shutdown");
        }
        boolean forwarded = call.request() instanceof KvRequest.Write && call.done() != null && !call.atLeader;
        if (forwarded && call.leader == cluster.leaderKnownTo(call.node) && hadBegun(call.leader, call.arrivedNanos)) {
            call.report(SHUTDOWN, "FORWARDED_WRITE_TAKEN", "was executed by a leader that shuts down");
        }
    }
}
