package dev.seaworthy.sim.server.oracle;

import dev.seaworthy.sim.oracle.ghost.Check;
import java.util.Map;
import java.util.TreeMap;

/** Checks that the application's timers fire once, in order, never early, and eventually. Not thread safe. */
public final class TimerOracle {
    private static final String TIMERS = "Timers";

    /** How late a timer may be while a majority serves, in progress units, beyond twice the longest delay. */
    private static final int LATE_UNITS_MAX = 20;

    /** The deadline is in cluster time, the other in virtual time. */
    private record Timer(long deadlineNanos, long scheduledNanos) {}

    private final ClusterFacts cluster;
    private final Map<String, Timer> pending = new TreeMap<>();

    TimerOracle(ClusterFacts cluster) {
        this.cluster = cluster;
    }

    /** A command has scheduled a timer for this cluster time. */
    public void scheduled(String id, long deadlineNanos) {
        pending.put(id, new Timer(deadlineNanos, cluster.now()));
    }

    /** A command has cancelled a timer, which need not exist. */
    public void cancelled(String id) {
        pending.remove(id);
    }

    /** An entry with this cluster time has fired a timer. */
    public void fired(String id, long timeNanos) {
        Timer timer = pending.remove(id);
        if (timer == null) {
            report("NOT_PENDING", id, "fires, although it has fired or was cancelled");
        } else if (timeNanos < timer.deadlineNanos()) {
            report("EARLY", id, "fires " + (timer.deadlineNanos() - timeNanos) + " ns early");
        } else if (pending.values().stream().anyMatch(it -> it.deadlineNanos() < timer.deadlineNanos())) {
            report("OUT_OF_ORDER", id, "fires before one with an earlier deadline");
        }
    }

    /** Whether no timer is pending. The run does not end before. */
    public boolean haveFired() {
        return pending.isEmpty();
    }

    void checkProgress() {
        pending.forEach((id, timer) -> {
            long withinNanos = 2 * cluster.spec().application().delayNanosMax()
                    + LATE_UNITS_MAX * cluster.scenario().progressUnitNanos();
            if (cluster.judges(
                            Check.TIMER_FIRES,
                            cluster.servingSinceNanos() == Long.MAX_VALUE ? "no majority serves" : null)
                    && cluster.now() - Math.max(timer.scheduledNanos(), cluster.servingSinceNanos()) > withinNanos) {
                report("OVERDUE", id, "does not fire while a majority serves");
            }
        });
    }

    private void report(String code, String id, String what) {
        cluster.report(TIMERS, code, "the timer " + id + " " + what);
    }
}
