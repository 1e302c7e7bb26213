package dev.seaworthy.sim.scenario;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Completes a handwritten scenario. The defaults are part of the format: a change would alter saved runs. Stateless.
 */
final class ScenarioDefaults {
    private static final Pattern DURATION = Pattern.compile("(\\d{1,9}(?:\\.\\d{1,9})?) ?(ns|us|ms|s)");
    private static final List<String> UNITS = List.of("ns", "us", "ms", "s");
    private static final int NODES_MAX = 9;

    private ScenarioDefaults() {}

    /** Converts durations, and adds the absent fields. Leaves what is wrong to the parser. */
    static void complete(ObjectNode scenario, JsonMapper mapper) throws IOException {
        JsonNode defaults;
        try (InputStream in = ScenarioDefaults.class.getResourceAsStream("defaults.json")) {
            defaults = mapper.readTree(in);
        }
        scenario.remove("$schema");
        if (scenario.hasNonNull("hosts")) {
            fill(scenario, defaults.get("withHosts"));
        }
        fill(scenario, defaults.get("scenario"));
        scenario.putIfAbsent("voters", scenario.get("nodes"));
        if (!scenario.has("machines")) {
            ArrayNode machines = scenario.putArray("machines");
            IntStream.range(0, Math.min(NODES_MAX, scenario.get("nodes").asInt()))
                    .forEach(i -> machines.addObject());
        }
        scenario.path("machines").forEach(it -> fill(it, defaults.get("machine")));
        scenario.path("hosts").path("steps").forEach(it -> fill(it, defaults.get("step")));
        fillNumbered(scenario.path("faults"), defaults.get("fault"), defaults.get("trigger"));
        fillNumbered(scenario.path("actions"), defaults.get("action"), defaults.get("trigger"));
        convertDurations(scenario);
        if (scenario.hasNonNull("hosts") && scenario.get("network") instanceof ObjectNode network) {
            long nanos = network.path("delayMinNanos").asLong()
                    + 2 * network.path("delayMeanNanos").asLong();
            network.putIfAbsent("delayMaxNanos", LongNode.valueOf(Math.max(1, nanos)));
        }
    }

    private static void fillNumbered(JsonNode list, JsonNode defaults, JsonNode trigger) {
        int id = list.findValues("id").stream().mapToInt(JsonNode::asInt).max().orElse(0);
        for (JsonNode element : list) {
            fill(element, defaults);
            fill(element.path("trigger"), trigger);
            if (element instanceof ObjectNode object && !object.has("id")) {
                object.put("id", ++id);
            }
        }
    }

    private static void fill(JsonNode given, JsonNode defaults) {
        if (given instanceof ObjectNode object) {
            defaults.properties().forEach(it -> fill(object.putIfAbsent(it.getKey(), it.getValue()), it.getValue()));
        }
    }

    private static void convertDurations(JsonNode node) {
        for (Map.Entry<String, JsonNode> field : node.properties()) {
            Matcher text = DURATION.matcher(field.getValue().asText());
            if (field.getKey().contains("Nanos") && text.matches()) {
                field.setValue(LongNode.valueOf(new BigDecimal(text.group(1))
                        .movePointRight(3 * UNITS.indexOf(text.group(2)))
                        .longValue()));
            }
        }
        node.forEach(ScenarioDefaults::convertDurations);
    }
}
