package dev.seaworthy.campaign.shard;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.seaworthy.sim.Violation;
import dev.seaworthy.sim.campaign.CampaignResult;
import dev.seaworthy.sim.campaign.Finding;
import dev.seaworthy.sim.campaign.Totals;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The lines of a shard's file, each one JSON object. Their fields are stable.
 *
 * <p>The first has {@code format}, {@code code} (the commit, plus a digest of the classes if the sources differ from
 * it), {@code options}, {@code from}, {@code to}, {@code chunk}, {@code shard} (from 1) and {@code shards}.
 *
 * <p>Every other is a chunk: {@code from}, {@code to}, {@code seeds}, {@code events}, {@code virtualNanos},
 * {@code elections}, {@code commits}, {@code operations}, {@code unknownOperations}, {@code hash}, {@code violations},
 * {@code wallNanos}, {@code busyNanos}, {@code faults}, {@code probes}, {@code cases}, and {@code findings}, each with
 * {@code seed}, {@code property}, {@code story} and {@code atNanos}.
 */
public final class ShardLines {
    /** The form this code reads and writes. */
    static final int FORMAT = 1;

    private static final ObjectMapper MAPPER =
            new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    private ShardLines() {}

    static String of(ShardPlan plan) {
        return MAPPER.createObjectNode()
                .put("format", FORMAT)
                .put("code", plan.code())
                .put("options", plan.options())
                .put("from", plan.fromSeed())
                .put("to", plan.toSeed())
                .put("chunk", plan.chunkSeeds())
                .put("shard", plan.shard())
                .put("shards", plan.shards())
                .toString();
    }

    /** The line of a chunk. */
    public static String of(ChunkResult chunk) {
        Totals totals = chunk.result().totals();
        ObjectNode line = MAPPER.createObjectNode()
                .put("from", chunk.fromSeed())
                .put("to", chunk.toSeed())
                .put("seeds", totals.seeds())
                .put("events", totals.events())
                .put("virtualNanos", totals.virtualNanos())
                .put("elections", totals.elections())
                .put("commits", totals.commits())
                .put("operations", totals.operations())
                .put("unknownOperations", totals.unknownOperations())
                .put("hash", totals.hash())
                .put("violations", chunk.result().violations())
                .put("wallNanos", chunk.result().wallNanos())
                .put("busyNanos", chunk.result().busyNanos());
        totals.faults().forEach(line.putObject("faults")::put);
        totals.probes().forEach(line.putObject("probes")::put);
        totals.cases().forEach(line.putObject("cases")::put);
        ArrayNode findings = line.putArray("findings");
        for (Finding finding : chunk.result().findings()) {
            findings.addObject()
                    .put("seed", finding.seed())
                    .put("property", finding.violation().property())
                    .put("story", finding.violation().story())
                    .put("atNanos", finding.violation().atNanos());
        }
        return line.toString();
    }

    /**
     * Parses the plan from the first line.
     *
     * @throws IllegalArgumentException where it is none; the message says what is wrong with it
     */
    static ShardPlan plan(String text) {
        JsonNode line = parse(text);
        if (number(line, "format") != FORMAT) {
            throw new IllegalArgumentException(
                    "it is of format " + number(line, "format") + ", this code knows " + FORMAT);
        }
        return new ShardPlan(
                text(line, "code"),
                text(line, "options"),
                number(line, "from"),
                number(line, "to"),
                (int) number(line, "chunk"),
                (int) number(line, "shard"),
                (int) number(line, "shards"));
    }

    /**
     * Parses a chunk from a later line.
     *
     * @throws IllegalArgumentException where it is none; the message says what is wrong with it
     */
    public static ChunkResult chunk(String text) {
        JsonNode line = parse(text);
        List<Finding> findings = new ArrayList<>();
        for (JsonNode finding : field(line, "findings")) {
            findings.add(new Finding(
                    number(finding, "seed"),
                    new Violation(text(finding, "property"), text(finding, "story"), number(finding, "atNanos"))));
        }
        Totals totals = new Totals(
                number(line, "seeds"),
                number(line, "events"),
                number(line, "virtualNanos"),
                number(line, "elections"),
                number(line, "commits"),
                number(line, "operations"),
                number(line, "unknownOperations"),
                counts(field(line, "faults")),
                text(line, "hash"),
                // Absent in the files of 0.2.0.
                counts(line.path("probes")),
                // Absent in those of 0.3.0.
                counts(line.path("cases")));
        CampaignResult result = new CampaignResult(
                totals, number(line, "violations"), findings, number(line, "wallNanos"), number(line, "busyNanos"));
        return new ChunkResult(number(line, "from"), number(line, "to"), result);
    }

    private static TreeMap<String, Long> counts(JsonNode object) {
        TreeMap<String, Long> counts = new TreeMap<>();
        for (Map.Entry<String, JsonNode> count : object.properties()) {
            counts.put(count.getKey(), count.getValue().longValue());
        }
        return counts;
    }

    private static JsonNode parse(String text) {
        try {
            JsonNode line = MAPPER.readTree(text);
            if (line == null || !line.isObject()) {
                throw new IllegalArgumentException("it is not a JSON object");
            }
            return line;
        } catch (JsonProcessingException notJson) {
            throw new IllegalArgumentException("it is not a JSON object", notJson);
        }
    }

    private static JsonNode field(JsonNode object, String name) {
        JsonNode field = object.get(name);
        if (field == null) {
            throw new IllegalArgumentException("it has no field '" + name + "'");
        }
        return field;
    }

    private static long number(JsonNode object, String name) {
        JsonNode field = field(object, name);
        if (!field.canConvertToExactIntegral() || !field.canConvertToLong()) {
            throw new IllegalArgumentException("its field '" + name + "' is not a whole number");
        }
        return field.longValue();
    }

    private static String text(JsonNode object, String name) {
        JsonNode field = field(object, name);
        if (!field.isTextual()) {
            throw new IllegalArgumentException("its field '" + name + "' is not a text");
        }
        return field.textValue();
    }
}
