package dev.seaworthy.engine.health;

/**
 * The result of one health check.
 *
 * @param name the check's name for operators
 * @param trouble what is wrong, for people to read; empty if the check has passed
 */
public record HealthCheckResult(String name, String trouble) {
    public static HealthCheckResult passed(String name) {
        return new HealthCheckResult(name, "");
    }

    public boolean isPassed() {
        return trouble.isEmpty();
    }
}
