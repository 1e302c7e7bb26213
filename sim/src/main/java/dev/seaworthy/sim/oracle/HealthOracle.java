package dev.seaworthy.sim.oracle;

import dev.seaworthy.engine.health.Health;
import dev.seaworthy.engine.health.HealthCheckResult;
import dev.seaworthy.engine.health.ProcessHealth;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.oracle.ghost.ViolationSink;
import dev.seaworthy.sim.scenario.FailureSignature;
import java.util.Optional;

/** Compares what the probes of a running member or host would answer with what is known about it. Stateless. */
public final class HealthOracle {
    /** A process that cannot serve passes its readiness probe. */
    public static final FailureSignature FALSELY_READY = new FailureSignature("Health", "FALSELY_READY");

    private HealthOracle() {}

    /** The process cannot serve, for the given reason, so it must not be ready. */
    public static void requireUnready(int node, ProcessHealth health, String reason, ViolationSink sink) {
        if (objection(health).isEmpty()) {
            sink.report(
                    FALSELY_READY.property(),
                    FALSELY_READY.culprit(),
                    Sentence.node(node),
                    " is ready, although ",
                    reason);
        }
    }

    /** Why the process is not live, ready and healthy; empty if it is. */
    public static Optional<String> trouble(ProcessHealth health) {
        return objection(health).or(() -> Optional.of(health.trouble(false)).filter(it -> !it.isEmpty()));
    }

    private static Optional<String> objection(ProcessHealth health) {
        return health.readiness(Health.READINESS).stream()
                .filter(check -> !check.isPassed())
                .map(HealthCheckResult::trouble)
                .findFirst();
    }
}
