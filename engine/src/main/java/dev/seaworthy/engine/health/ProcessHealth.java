package dev.seaworthy.engine.health;

import java.util.Collection;
import java.util.List;

/**
 * What is known about a process when a probe arrives, and what follows from it. Immutable.
 *
 * @param report null if the loop has not started or does not answer
 * @param unansweredNanos for how long the loop has owed its status
 */
public record ProcessHealth(Phase phase, HealthReport report, long unansweredNanos) {
    private static final String REPLICA = "replica";

    /** A loop that makes no progress for this long is stuck, because a single round takes less. */
    private static final long DEAD_SECONDS = 30;

    /** Where a process is in its life. */
    public enum Phase {
        STARTING,
        RUNNING,
        STOPPING
    }

    /** Whether the process should keep running. It should even without a leader, and while it reads its log. */
    public HealthCheckResult liveness() {
        long seconds = unansweredNanos / 1_000_000_000L;
        return report != null
                ? report.check(REPLICA)
                : new HealthCheckResult(
                        REPLICA, seconds < DEAD_SECONDS ? "" : "its loop has not turned for " + seconds + " s");
    }

    /** The checks with these names, without the read. A process that is starting or stopping fails in any case. */
    public List<HealthCheckResult> readiness(Collection<String> names) {
        String trouble = switch (phase) {
            case STARTING -> "it is starting: its log is being read";
            case STOPPING -> "it is shutting down";
            case RUNNING -> report == null ? "its loop does not answer" : "";
        };
        return trouble.isEmpty()
                ? report.checks().stream()
                        .filter(check -> names.contains(check.name()))
                        .toList()
                : List.of(new HealthCheckResult(REPLICA, trouble));
    }

    /** What etcd's {@code /health} gives as its reason before any read; empty if there is none. */
    public String trouble(boolean ignoresSpace) {
        String local = localTrouble(ignoresSpace);
        return local.isEmpty() && !report.check("leader").isPassed() ? Health.NO_LEADER : local;
    }

    /** The same with {@code serializable=true}. That is a liveness probe, so it does not depend on other processes. */
    public String localTrouble(boolean ignoresSpace) {
        if (report == null || !liveness().isPassed()) {
            return "STOPPED";
        }
        return report.outOfSpace() && !ignoresSpace ? "ALARM NOSPACE" : "";
    }
}
