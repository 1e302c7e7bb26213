package dev.seaworthy.engine.health;

import java.util.List;

/**
 * What the probes need of the status of a member or a host.
 *
 * @param checks all checks except the linearizable read
 * @param outOfSpace whether the disk or the store is full
 */
public record HealthReport(List<HealthCheckResult> checks, boolean outOfSpace) {
    /** The result of a check. One that does not apply to this kind of process has passed. */
    public HealthCheckResult check(String name) {
        return checks.stream().filter(it -> it.name().equals(name)).findAny().orElse(HealthCheckResult.passed(name));
    }

    /** What a read would have shown; empty if nothing is wrong. A full disk is an alarm of its own. */
    public String troubleWithoutRead() {
        return checks.stream()
                .filter(it -> Health.READINESS.contains(it.name()))
                .filter(it -> !it.isPassed() && !(outOfSpace && it.name().equals("disk")))
                .map(it -> it.name() + ": " + it.trouble())
                .findFirst()
                .orElse("");
    }
}
