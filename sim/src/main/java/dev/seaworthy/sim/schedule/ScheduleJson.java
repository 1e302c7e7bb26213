package dev.seaworthy.sim.schedule;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.Separators;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Reads and writes schedules as JSON, one move per line. Reading is strict: every field is required, and no other. */
public final class ScheduleJson {
    private static final int FORMAT = 1;
    private static final List<String> FIELDS =
            List.of("schedule", "nodes", "voters", "leases", "entriesPerMessage", "expect", "moves");
    private static final Pattern MARK = Pattern.compile("\"schedule\"\\s*:");
    private static final JsonMapper MAPPER = JsonMapper.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    private ScheduleJson() {}

    /** Whether the text is meant to be a schedule, and not a scenario. */
    public static boolean isSchedule(String text) {
        return MARK.matcher(text).find();
    }

    /** The schedule as text that ends with a newline. */
    public static String write(ClusterSchedule schedule) {
        ClusterShape shape = schedule.shape();
        ObjectNode root = MAPPER.createObjectNode()
                .put("schedule", FORMAT)
                .put("nodes", shape.nodes())
                .put("voters", shape.voters())
                .put("leases", shape.leases())
                .put("entriesPerMessage", shape.entriesPerMessage())
                .put("expect", schedule.expect());
        ArrayNode moves = root.putArray("moves");
        schedule.moves().forEach(move -> moves.add(move.toString()));
        DefaultIndenter lines = new DefaultIndenter("  ", "\n");
        DefaultPrettyPrinter printer = new DefaultPrettyPrinter(
                        Separators.createDefaultInstance().withObjectFieldValueSpacing(Separators.Spacing.AFTER))
                .withObjectIndenter(lines)
                .withArrayIndenter(lines);
        try {
            return MAPPER.writer(printer).writeValueAsString(root) + "\n";
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Parses a schedule. A byte-order mark before it is ignored.
     *
     * @throws IllegalArgumentException if the text is not a schedule; the message names the line, field or move
     */
    public static ClusterSchedule read(String text) {
        JsonNode root = tree(text);
        field(root, "schedule", "format " + FORMAT, format -> format.isInt() && format.intValue() == FORMAT);
        root.fieldNames().forEachRemaining(name -> {
            if (!FIELDS.contains(name)) {
                throw new IllegalArgumentException("unknown field '" + name + "', expected one of " + FIELDS);
            }
        });
        ClusterShape shape = new ClusterShape(
                number(root, "nodes"),
                number(root, "voters"),
                field(root, "leases", "true or false", JsonNode::isBoolean).booleanValue(),
                number(root, "entriesPerMessage"));
        List<Move> moves = new ArrayList<>();
        for (JsonNode move : field(root, "moves", "a list", JsonNode::isArray)) {
            moves.add(Move.parse(move.isTextual() ? move.textValue() : move.toString()));
        }
        return new ClusterSchedule(
                shape,
                moves,
                field(root, "expect", "a text", JsonNode::isTextual).textValue());
    }

    private static JsonNode tree(String text) {
        try {
            return MAPPER.readTree(text.getBytes(StandardCharsets.UTF_8));
        } catch (JsonProcessingException e) {
            String where =
                    e.getLocation() == null ? "" : " in line " + e.getLocation().getLineNr();
            throw new IllegalArgumentException("malformed JSON or a repeated field" + where, e);
        } catch (IOException e) {
            throw new IllegalArgumentException("this is no text: " + e.getMessage(), e);
        }
    }

    private static int number(JsonNode root, String name) {
        return field(root, name, "a whole number", JsonNode::isInt).intValue();
    }

    private static JsonNode field(JsonNode root, String name, String expected, Predicate<JsonNode> fits) {
        JsonNode value = root.path(name);
        if (!fits.test(value)) {
            throw new IllegalArgumentException(
                    name + ": expected " + expected + ", found " + (value.isMissingNode() ? "nothing" : value));
        }
        return value;
    }
}
