package dev.seaworthy.service.ops;

import dev.seaworthy.engine.health.HealthCheckResult;
import dev.seaworthy.service.protocol.JsonText;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * An HTTP response.
 *
 * @param status the status code
 * @param type the content type
 * @param body must not be modified afterwards
 */
public record OpsResponse(int status, String type, byte[] body) {
    static final int FINE = 200;
    static final int BAD = 400;
    static final int NOT_FOUND = 404;
    static final int INTERNAL_ERROR = 500;
    static final int UNAVAILABLE = 503;

    private static final String TEXT = "text/plain; charset=utf-8";

    static OpsResponse text(int status, String text) {
        return new OpsResponse(status, TEXT, text.getBytes(StandardCharsets.UTF_8));
    }

    /** Formats checks as etcd's probes do: one line for each check if one has failed or {@code verbose} is set. */
    static OpsResponse of(String probe, List<HealthCheckResult> checks, boolean verbose) {
        boolean passed = checks.stream().allMatch(HealthCheckResult::isPassed);
        if (passed && !verbose) {
            return text(FINE, "ok\n");
        }
        StringBuilder lines = new StringBuilder();
        for (HealthCheckResult check : checks) {
            if (check.isPassed()) {
                lines.append("[+]").append(check.name()).append(" ok\n");
            } else {
                lines.append("[-]").append(check.name()).append(" failed: ");
                lines.append(check.trouble()).append('\n');
            }
        }
        lines.append(probe).append(passed ? " check passed\n" : " check failed\n");
        return text(passed ? FINE : UNAVAILABLE, lines.toString());
    }

    /** Formats the versions as etcd does at {@code /version}, where clients learn what they can use. */
    static OpsResponse version(String etcd, String release) {
        String minor = etcd.replaceFirst("[^.]*$", "0");
        return json(FINE, JsonText.object("etcdserver", etcd, "etcdcluster", minor, "seaworthy", release));
    }

    private static OpsResponse json(int status, String body) {
        return new OpsResponse(status, "application/json", body.getBytes(StandardCharsets.UTF_8));
    }

    /** Formats a response as etcd does at {@code /health}. The reason is empty if the member is healthy. */
    static OpsResponse health(String reason) {
        return json(
                reason.isEmpty() ? FINE : UNAVAILABLE,
                JsonText.object("health", String.valueOf(reason.isEmpty()), "reason", reason));
    }
}
