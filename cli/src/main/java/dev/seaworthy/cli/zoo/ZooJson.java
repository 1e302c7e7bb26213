package dev.seaworthy.cli.zoo;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.seaworthy.cli.common.Json;
import dev.seaworthy.sim.Violation;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sweep.SweepStep;
import dev.seaworthy.zoo.ZooReplay;
import dev.seaworthy.zoo.ZooResult;
import dev.seaworthy.zoo.ZooRow;
import dev.seaworthy.zoo.ZooShrink;

/** The JSON output of {@code seaworthy zoo}. */
final class ZooJson {
    private ZooJson() {}

    static ObjectNode of(ZooReport report) {
        ObjectNode object = Json.object();
        ArrayNode bugs = object.putArray("bugs");
        report.replays().forEach(replay -> put(bugs.addObject(), replay));
        for (ZooRow row : report.searches()) {
            ObjectNode bug = bugs.addObject();
            bug.put("name", row.found().patch().name());
            bug.put("replayed", false);
            put(bug, row.found());
            if (row.random() != null) {
                put(bug.putObject("random"), row.random());
            }
            if (row.steered() != null) {
                put(bug.putObject("steered"), row.steered());
            }
            if (row.shrink() != null) {
                ObjectNode small = bug.putObject("shrink");
                put(small.putObject("before"), row.shrink().before());
                put(small.putObject("after"), row.shrink().shrunk().scenario());
                small.put("minimal", row.shrink().shrunk().minimal());
                small.put("cpuSeconds", row.shrink().cpuSeconds());
            }
        }
        return object;
    }

    /** A replay has the fields of a search that needed no seeds. */
    private static void put(ObjectNode bug, ZooReplay replay) {
        Violation shown = replay.isReproduced() ? replay.patched() : null;
        bug.put("name", replay.patch().name());
        bug.put("replayed", true);
        put(bug, new ZooResult(replay.patch(), replay.reproducer().seed(), null, shown, 0, replay.cpuNanos(), 0));
        bug.put("problem", replay.problem().orElse(null));
    }

    private static void put(ObjectNode bug, ZooResult result) {
        bug.put("found", result.isFound());
        bug.put("property", result.isFound() ? result.violation().property() : null);
        bug.put("story", result.isFound() ? result.violation().story() : null);
        bug.put("seed", result.isFound() ? result.seed() : null);
        bug.put("step", result.step().map(SweepStep::toString).orElse(null));
        bug.put("seeds", result.seeds());
        bug.put("cpuSeconds", result.cpuSeconds());
    }

    private static void put(ObjectNode size, Scenario scenario) {
        size.put("faults", ZooShrink.faults(scenario));
        size.put("operations", scenario.operationCount());
    }
}
