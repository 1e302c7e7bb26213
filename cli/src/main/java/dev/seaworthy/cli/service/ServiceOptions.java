package dev.seaworthy.cli.service;

import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.ClientOptions;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.cli.common.TerminalEscaper;
import dev.seaworthy.typed.codec.InvalidValueException;
import dev.seaworthy.typed.codec.Json;
import dev.seaworthy.typed.codec.LimitExceededException;
import java.util.OptionalLong;
import java.util.function.ToIntFunction;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The service that a command addresses, and the command's output. */
final class ServiceOptions {
    @Option(names = "--group", paramLabel = "ID", description = "The group, in a cluster of hosts.")
    private Long group;

    @Mixin
    ClientOptions client;

    OptionalLong group() {
        if (group != null && group < 1) {
            throw new BadInputException("the id of a service's group is at least 1, not " + group);
        }
        return group == null ? OptionalLong.empty() : OptionalLong.of(group);
    }

    /** Runs the body of a command; a failure is reported in one line and by the exit code. */
    int run(ToIntFunction<RunningService> body) {
        return runIn(group(), body);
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
                .println("seaworthy service: " + TerminalEscaper.inMessages().line(message));
        return exitCode;
    }

    /** Prints a line of JSON or text. */
    int print(Object line) {
        client.out().println(TerminalEscaper.onOutput().line(line.toString()));
        return ExitCode.CLEAN;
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
