package dev.seaworthy.service.ops;

import dev.seaworthy.engine.health.Health;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The paths of the probes, which members and hosts share. Thread-safe. */
record ProbeRoutes(HealthProbes<?> probes) {
    private static final String READY_CHECK = "/readyz/";

    /** @param contents the text for a path that is no probe */
    CompletionStage<OpsResponse> answer(QueryStringDecoder wanted, String contents) {
        boolean verbose = wanted.parameters().containsKey("verbose");
        Set<String> excluded = new HashSet<>(wanted.parameters().getOrDefault("exclude", List.of()));
        String check = wanted.path().startsWith(READY_CHECK) ? wanted.path().substring(READY_CHECK.length()) : "";
        if (Health.READINESS.contains(check) || Health.OPTIONAL.contains(check)) {
            return probes.ready(Set.of(check), verbose);
        }
        return switch (wanted.path()) {
            case "/livez", "/livez/replica", "/livez/" + Health.SERIALIZABLE_READ -> probes.live(verbose);
            case "/readyz" -> probes.ready(readinessChecks(excluded), verbose);
            case "/health" ->
                probes.health(
                        excluded,
                        wanted.parameters()
                                .getOrDefault("serializable", List.of())
                                .contains("true"));
            default -> CompletableFuture.completedFuture(OpsResponse.text(OpsResponse.NOT_FOUND, contents));
        };
    }

    private static Set<String> readinessChecks(Set<String> excluded) {
        Set<String> checks = new HashSet<>(Health.READINESS);
        checks.removeAll(excluded);
        if (excluded.contains(Health.LINEARIZABLE_READ)) {
            // In etcd, this is the only check that needs a leader.
            checks.removeAll(List.of("leader", Health.PROGRESS));
        }
        return checks;
    }
}
