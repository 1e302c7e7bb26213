package dev.seaworthy.sim.oracle.ghost;

import dev.seaworthy.engine.application.ApplicationCommand;
import dev.seaworthy.engine.application.CommandPrefix;
import dev.seaworthy.engine.application.StampedCommand;
import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.session.SessionCommand;
import dev.seaworthy.engine.session.SessionReply;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.sim.event.Sentence;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * Describes commands and answers for people: the input and output of the tested state machine, without the session
 * around them. Stateless.
 */
public final class EntryFormatter {
    /** How much of a command or an answer is shown at most. */
    static final int CHARACTERS_MAX = 60;

    private EntryFormatter() {}

    /** The command that an entry carries to the state machine. */
    public static String command(LogEntry entry) {
        if (entry.kind() != EntryKind.COMMAND) {
            return "an entry without a command";
        }
        if (ApplicationCommand.decode(withoutPrefix(entry).command()) instanceof ApplicationCommand.Outcome outcome) {
            return outcome.isPart()
                    ? "a part of an outcome"
                    : "the outcome of " + (outcome.timerId() == null ? "a command" : "the timer " + outcome.timerId());
        }
        try {
            SessionCommand command = SessionCommand.decode(
                    ApplicationCommand.decode(withoutPrefix(entry).command()) instanceof ApplicationCommand.Submit it
                            ? it.sessionCommand()
                            : entry.payload());
            if (command instanceof SessionCommand.Execute execute) {
                return "the command " + bytes(execute.command());
            }
            return command instanceof SessionCommand.Open ? "the opening of a session" : "a command about a session";
        } catch (IllegalArgumentException withoutSession) {
            return "the command " + bytes(entry.payload());
        }
    }

    /** The answer of the state machine. */
    public static String answer(byte[] result) {
        if (result == null) {
            return "nothing";
        }
        try {
            SessionReply reply = SessionReply.decode(result);
            return reply.isAnswered() ? bytes(reply.result()) : reply.status().name();
        } catch (IllegalArgumentException withoutSession) {
            return bytes(result);
        }
    }

    /** The bytes as text if all of them are printable ASCII, otherwise in hexadecimal; truncated if long. */
    private static String bytes(byte[] bytes) {
        boolean isText = true;
        for (byte each : bytes) {
            isText &= each >= ' ' && each <= '~';
        }
        return isText
                ? '"' + Sentence.truncate(new String(bytes, StandardCharsets.US_ASCII), CHARACTERS_MAX) + '"'
                : "0x" + Sentence.truncate(HexFormat.of().formatHex(bytes), CHARACTERS_MAX);
    }

    /** A command without the prefix that it has behind a server core. */
    private static StampedCommand withoutPrefix(LogEntry entry) {
        CommandPrefix prefix = CompositeStateMachine.APPLICATION;
        return StampedCommand.decode(
                prefix.matches(entry.payload()) ? prefix.remove(entry.payload()) : entry.payload());
    }
}
