package dev.seaworthy.sim.server.client;

import dev.seaworthy.retry.ClientCore;
import dev.seaworthy.retry.RequestOutcome;
import dev.seaworthy.sim.scenario.ApplicationSpec;
import dev.seaworthy.sim.scenario.RequestFeature;

/** Operations on the state machine beside the store, and on their sessions. Stateless. */
final class ApplicationWorkload {
    /** More commands than a session has capacity for. */
    private static final int BURST_COMMANDS = ClientCore.SEQUENCES_MAX + 4;

    /** About what its session, its entry and its frame add to a command. */
    private static final int COMMAND_OVERHEAD_BYTES = 100;

    private ApplicationWorkload() {}

    static void perform(Operation operation, CoreClient client) {
        int percentile = operation.draws.below(100);
        if (percentile < 35) {
            operation.begin(() -> "query the application");
            client.query(operation, operation.draws.percent(30), it -> operation.end(describe(it)));
        } else if (percentile < 36) {
            operation.begin(() -> BURST_COMMANDS + " commands for the application");
            long bytes = 0;
            for (int left = BURST_COMMANDS; left > 0; left--) {
                bytes += execute(operation, client) + COMMAND_OVERHEAD_BYTES;
            }
            operation.world.service().onBurst(bytes);
        } else {
            operation.begin(() -> "command for the application");
            execute(operation, client);
            if (KeyWorkload.keys(operation).uses(RequestFeature.FOLLOW_UPS, 50)) {
                // Some arrive between the commit of the command and its application.
                operation.after(
                        operation.draws.between(1, 1 + operation.units(1) / 150),
                        () -> client.query(operation, true, answer -> {}));
            }
            if (percentile < 41) {
                whileUnderWay(operation, () -> client.close(operation));
            } else if (percentile < 51) {
                whileUnderWay(operation, () -> client.loseSession(operation));
            }
        }
    }

    private static void whileUnderWay(Operation operation, Runnable action) {
        operation.after(operation.draws.logUniform(1 + operation.units(1) / 1000, operation.units(1)), action);
    }

    /** The operation ends with the first outcome of any of its commands. Returns the size of this one. */
    private static int execute(Operation operation, CoreClient client) {
        byte[] command = operation.uniqueValue();
        boolean versioned = operation.world.spec().application() != null && operation.draws.percent(40);
        int version = versioned ? 2 + operation.draws.below(ApplicationSpec.NEWEST_VERSION) : 1;
        client.execute(operation, command, version, outcome -> {
            if (outcome instanceof RequestOutcome.Refused || outcome instanceof RequestOutcome.Unavailable) {
                operation.world.oracles().commandRejected(command);
            }
            operation.end(describe(outcome));
        });
        return command.length;
    }

    private static String describe(RequestOutcome outcome) {
        if (outcome instanceof RequestOutcome.Unknown) {
            return "outcome unknown";
        }
        return outcome instanceof RequestOutcome.Done ? "done" : "rejected";
    }
}
