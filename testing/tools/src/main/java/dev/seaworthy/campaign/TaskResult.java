package dev.seaworthy.campaign;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;

/**
 * What a task came to.
 *
 * @param code the exit code of its command
 * @param output the object that the command printed; if there is none, a text that says why
 */
public record TaskResult(String task, int code, JsonNode output) {
    /** The exit code of a command that reached no verdict within its budget. */
    private static final int INCONCLUSIVE = 3;

    private static final ObjectMapper MAPPER = new ObjectMapper();

    /** @throws IllegalArgumentException if the line is not JSON */
    static JsonNode json(String line) {
        try {
            return MAPPER.readTree(line);
        } catch (JsonProcessingException notJson) {
            throw new IllegalArgumentException("not JSON: " + line, notJson);
        }
    }

    /** @throws IllegalArgumentException if {@link #line} has not written it */
    static TaskResult parse(String line) {
        JsonNode object = json(line);
        if (!object.path("task").isTextual() || !object.path("code").isInt() || !object.has("output")) {
            throw new IllegalArgumentException("it lacks one of the fields task, code and output");
        }
        return new TaskResult(object.get("task").asText(), object.get("code").asInt(), object.get("output"));
    }

    /** As one line of JSON. */
    public String line() {
        return MAPPER.createObjectNode()
                .put("task", task)
                .put("code", code)
                .set("output", output)
                .toString();
    }

    /** Whether the command gave no answer. */
    public boolean hasFailed() {
        return !output.isObject();
    }

    /** Whether another try would give the same. One that failed or ran out of memory may do better. */
    public boolean isFinal() {
        return !hasFailed() && code != INCONCLUSIVE;
    }
}
