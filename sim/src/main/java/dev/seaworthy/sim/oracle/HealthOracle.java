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

    /** A probe fails without reason. */
    public static final FailureSignature FALSE_ALARM = new FailureSignature("Health", "FALSE_ALARM");

    private HealthOracle() {}

    /** The process serves, so it must pass all probes. */
    public static void requireHealthy(int node, ProcessHealth health, ViolationSink sink) {
        trouble(health).ifPresent(it -> sink.report(FALSE_ALARM, Sentence.node(node), " serves, but reports: ", it));
    }

    /** A restart would not help the process, so it must pass its liveness probe. */
    public static void requireLive(int node, ProcessHealth health, ViolationSink sink) {
        if (!health.liveness().isPassed()) {
            sink.report(
                    FALSE_ALARM,
                    Sentence.node(node),
                    " asks for a restart that cannot help: ",
                    health.liveness().trouble());
        }
    }

    /** The process cannot serve, for the given reason, so it must not be ready. */
    public static void requireUnready(int node, ProcessHealth health, String reason, ViolationSink sink) {
        if (objection(health).isEmpty()) {
            sink.report(FALSELY_READY, Sentence.node(node), " is ready, although ", reason);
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
