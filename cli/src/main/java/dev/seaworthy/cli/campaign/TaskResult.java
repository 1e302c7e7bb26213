package dev.seaworthy.cli.campaign;

import com.fasterxml.jackson.databind.JsonNode;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.cli.common.Json;

/**
 * What a task came to.
 *
 * @param code the exit code of its command
 * @param output the object that the command printed; if there is none, a text that says why
 */
record TaskResult(String task, int code, JsonNode output) {
    /** @throws IllegalArgumentException if {@link #line} has not written it */
    static TaskResult parse(String line) {
        JsonNode object = Json.parse(line);
        if (!object.path("task").isTextual() || !object.path("code").isInt() || !object.has("output")) {
            throw new IllegalArgumentException("it lacks one of the fields task, code and output");
        }
        return new TaskResult(object.get("task").asText(), object.get("code").asInt(), object.get("output"));
    }

    /** As one line of JSON. */
    String line() {
        return Json.object()
                .put("task", task)
                .put("code", code)
                .set("output", output)
                .toString();
    }

    /** Whether the command gave no answer. */
    boolean hasFailed() {
        return !output.isObject();
    }

    /** Whether another try would give the same. One that failed or ran out of memory may do better. */
    boolean isFinal() {
        return !hasFailed() && code != ExitCode.UNKNOWN;
    }
}
