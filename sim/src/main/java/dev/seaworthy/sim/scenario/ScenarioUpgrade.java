package dev.seaworthy.sim.scenario;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.seaworthy.engine.core.Capabilities;
import dev.seaworthy.engine.session.SessionLimits;

/**
 * Converts a scenario of an older format to the newest one without changing its meaning: features that the simulator
 * lacked at the time stay unused. There is one step per format.
 */
final class ScenarioUpgrade {
    /** The oldest format that can still be read. */
    static final int OLDEST = 1;

    private ScenarioUpgrade() {}

    /** Converts {@code scenario} in place from a format between {@link #OLDEST} and {@link Scenario#FORMAT}. */
    static void upgrade(ObjectNode scenario, int format) {
        if (format < 2) {
            fromFirst(scenario);
        }
        // Format 2 lacks only the individual operations and the expected failure, both of which are optional.
        scenario.put("format", Scenario.FORMAT);
    }

    /** Format 1 has no spares, no operator, no leases and no session limits, and its snapshots take no time. */
    private static void fromFirst(ObjectNode scenario) {
        if (scenario.has("nodes")) {
            scenario.set("voters", scenario.get("nodes"));
        }
        JsonNode checkpointEntries = scenario.remove("checkpointEntries");
        if (checkpointEntries != null) {
            scenario.putObject("replica")
                    .put("logCacheBytesMax", 1L << 26)
                    .put("leaseDriftPpm", ReplicaSpec.NO_LEASES)
                    .set("snapshotEntries", checkpointEntries);
        }
        if (scenario.get("disk") instanceof ObjectNode disk) {
            disk.put("readMeanNanos", 0).put("snapshotMeanNanos", 0);
        }
        if (scenario.remove("clocks") instanceof ArrayNode clocks) {
            for (JsonNode clock : clocks) {
                if (clock instanceof ObjectNode machine) {
                    machine.put("electionPriority", 0);
                }
            }
            scenario.set("machines", clocks);
        }
        SessionLimits sessions = SessionLimits.DEFAULT;
        scenario.putObject("sessions")
                .put("sessionsMax", sessions.sessionsMax())
                .put("outstandingMax", sessions.outstandingMax())
                .put("resultBytesMax", sessions.resultBytesMax())
                .put("sessionTtlNanos", sessions.sessionTtlNanos());
        if (scenario.get("workload") instanceof ObjectNode workload) {
            workload.put("anywherePpm", 50_000).put("localPpm", 0);
        }
        scenario.putArray("actions");
    }

    /**
     * Releases up to 0.6.0 could simulate members of releases that no longer join a cluster. These become current ones.
     *
     * @return whether there were any
     */
    static boolean replaceOlderReleases(JsonNode scenario) {
        boolean found = scenario.get("server") instanceof ObjectNode server
                && server.remove("relayNodes") instanceof ArrayNode nodes
                && !nodes.isEmpty();
        for (JsonNode it : scenario.path("machines")) {
            JsonNode bits = it instanceof ObjectNode machine ? machine.remove("capabilities") : null;
            found |= bits != null && bits.asInt() != Capabilities.ALL;
        }
        return found;
    }
}
