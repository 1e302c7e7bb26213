package dev.seaworthy.cli.service;

import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.ClientOptions;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.cli.common.TerminalEscaper;
import dev.seaworthy.typed.codec.InvalidValueException;
import dev.seaworthy.typed.codec.Json;
import dev.seaworthy.typed.codec.LimitExceededException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.LongToIntFunction;
import java.util.function.ToIntFunction;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The service that a command addresses, and the command's output. */
final class ServiceOptions {
    @Option(names = "--group", paramLabel = "ID", description = "The group, in a cluster of hosts.")
    private Long group;

    @Option(
            names = "--all-groups",
            description = "All groups of a cluster of hosts. A call or a row with a key goes to the group of that key.")
    private boolean allGroups;

    @Mixin
    ClientOptions client;

    /** The group whose turn it is among all; null at other times. */
    private Long current;

    /** Whether the command has yet to be repeated for each group. */
    boolean coversAllGroups() {
        if (allGroups && group != null) {
            throw new BadInputException("give either --group or --all-groups");
        }
        return allGroups && current == null;
    }

    OptionalLong group() {
        if (current != null) {
            return OptionalLong.of(current);
        } else if (group != null && group < 1) {
            throw new BadInputException("the id of a service's group is at least 1, not " + group);
        }
        return group == null ? OptionalLong.empty() : OptionalLong.of(group);
    }

    /** Runs the body of a command; a failure is reported in one line and by the exit code. */
    int run(ToIntFunction<RunningService> body) {
        return coversAllGroups()
                ? runIn(OptionalLong.of(1), any -> inEach(any.groupIds(), id -> body.applyAsInt(any.inGroup(id))))
                : runIn(group(), body);
    }

    /** Repeats a part of a command for each group, whose id its output then has. Returns the highest exit code. */
    int inEach(List<Long> groupIds, LongToIntFunction part) {
        int exitCode = ExitCode.CLEAN;
        for (long id : groupIds) {
            current = id;
            try {
                exitCode = Math.max(exitCode, part.applyAsInt(id));
            } catch (ServiceFailure e) {
                exitCode = Math.max(exitCode, fail(e.exitCode, e.getMessage()));
            } finally {
                current = null;
            }
        }
        return exitCode;
    }

    private String prefix() {
        return current == null ? "" : "group " + current + ": ";
    }

    /** The same in another group than that of {@code --group}. */
    int runIn(OptionalLong groupId, ToIntFunction<RunningService> body) {
        try (RunningService service = new RunningService(client, groupId)) {
            return body.applyAsInt(service);
        } catch (ServiceFailure e) {
            return fail(e.exitCode, e.getMessage());
        }
    }

    int fail(int exitCode, String message) {
        client.out().flush();
        client.err()
                .println("seaworthy service: " + TerminalEscaper.inMessages().line(prefix() + message));
        return exitCode;
    }

    /** Prints a line of JSON or text. */
    int print(Object line) {
        Object shown = line instanceof Json json ? withGroup(current, json) : prefix() + line;
        client.out().println(TerminalEscaper.onOutput().line(shown.toString()));
        return ExitCode.CLEAN;
    }

    /** @param groupId null for none */
    private static Json withGroup(Long groupId, Json json) {
        if (groupId == null) {
            return json;
        }
        Map<String, Object> fields = new LinkedHashMap<>(Map.of("group", groupId));
        fields.putAll(json.text().startsWith("{") ? json.fields("the output") : Map.of("result", json));
        return Json.of(fields);
    }

    /** Prints a result in the form that was asked for. */
    int print(Json asJson, String asText) {
        return print(client.json() ? asJson : asText);
    }

    /** Whether a program still reads the output. Flushes it. */
    boolean hasReader() {
        return !client.out().checkError();
    }

    /**
     * A value from the command line. A word that is no JSON is a string, so that a shell user needs no double quotes.
     *
     * @param text null if the option is absent, and then so is the result
     */
    static Json valueOf(String name, String text) {
        try {
            return text == null ? null : Json.parse(name, text);
        } catch (InvalidValueException | LimitExceededException e) {
            if (text.matches("(?s)\\s*[\\[{\"].*")) {
                throw new BadInputException(e.getMessage() + ": " + text, e);
            }
            return Json.of(text);
        }
    }
}
