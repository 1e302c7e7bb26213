package dev.seaworthy.sim.server.oracle;

import dev.seaworthy.sim.oracle.ghost.Obligation;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Checks that the application's timers fire once, in order, never early, and soon. Not thread safe. */
public final class TimerOracle {
    private static final String TIMERS = "Timers";

    private final ClusterFacts cluster;

    /** The deadlines, in cluster time. */
    private final Map<String, Long> pending = new TreeMap<>();

    TimerOracle(ClusterFacts cluster) {
        this.cluster = cluster;
    }

    /** A command has scheduled a timer for this cluster time. */
    public void scheduled(String id, long deadlineNanos) {
        pending.put(id, deadlineNanos);
    }

    /** A command has cancelled a timer, which need not exist. */
    public void cancelled(String id) {
        pending.remove(id);
    }

    /** An entry with this cluster time has fired a timer. */
    public void fired(String id, long timeNanos) {
        Long timer = pending.remove(id);
        if (timer == null) {
            report("NOT_PENDING", id, "fires, although it has fired or was cancelled");
        } else if (timeNanos < timer) {
            report("EARLY", id, "fires " + (timer - timeNanos) + " ns early");
        } else if (pending.values().stream().anyMatch(it -> it < timer)) {
            report("OUT_OF_ORDER", id, "fires before one with an earlier deadline");
        }
    }

    /** Whether no timer is pending. The run does not end before. */
    public boolean haveFired() {
        return pending.isEmpty();
    }

    /**
     * The log must get an entry when the next timer is due, and before that now and then, to record the time for the
     * next leader. Clocks may be slow.
     */
    void checkProgress(long clusterNanos) {
        String excuse = cluster.service().servingSinceNanos() == Long.MAX_VALUE ? "no majority serves" : null;
        pending.entrySet().stream().min(Map.Entry.comparingByValue()).ifPresent(next -> {
            long leftNanos = Math.max(0, next.getValue() - clusterNanos);
            cluster.service()
                    .pending(
                            Obligation.TIMER,
                            List.of(
                                    next.getKey(),
                                    leftNanos,
                                    cluster.logFullNanos(),
                                    cluster.service().servingSinceNanos()),
                            excuse,
                            Math.min(leftNanos, cluster.spec().application().idleNanosMax()) * 5 / 4
                                    + cluster.service().callNanos(),
                            "the timer ",
                            next.getKey(),
                            " neither fires nor has its time recorded");
        });
    }

    private void report(String code, String id, String what) {
        cluster.report(TIMERS, code, "the timer " + id + " " + what);
    }
}
