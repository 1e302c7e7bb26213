package dev.seaworthy.sim.server.oracle;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.seaworthy.engine.application.ApplicationCommand;
import dev.seaworthy.kv.Range;
import dev.seaworthy.kv.codec.KvCodec;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.kv.members.MemberCodec;
import dev.seaworthy.server.api.ApplicationRequest;
import dev.seaworthy.server.api.AuthRequest;
import dev.seaworthy.server.api.KvRequest;
import dev.seaworthy.server.api.LeaseRequest;
import dev.seaworthy.server.api.LockRequest;
import dev.seaworthy.server.api.OpenStream;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.api.Request;
import dev.seaworthy.sim.client.CommandFormatter;
import dev.seaworthy.sim.event.Sentence;
import java.util.Locale;

/** Describes calls for people. The records' own strings would show arrays by their identity. Stateless. */
public final class CallFormatter {
    /** How many classes of a stack reach from the end of a call to the decision about it. */
    public static final int CLASSES_MAX = 4;

    private static final int LENGTH_MAX = 80;

    private CallFormatter() {}

    /** A request in a few words. */
    public static String of(Request<?> request) {
        return Sentence.truncate(format(request), LENGTH_MAX);
    }

    /** A valid command of the log. */
    public static String ofCommand(byte[] command) {
        if (CommittedLog.isForStore(command)) {
            return Sentence.truncate(CommandFormatter.of(KvCodec.decodeCommand(command)), LENGTH_MAX);
        } else if (MemberCodec.isMeant(command)) {
            return "'" + spaced(MemberCodec.decodeCommand(command).getClass().getSimpleName())
                    + "' for a member's record";
        }
        return CommittedLog.isForApplication(command)
                ? "'"
                        + spaced(ApplicationCommand.decode(CompositeStateMachine.APPLICATION.remove(command))
                                .getClass()
                                .getSimpleName())
                        + "' for the application"
                : "enable large transactions";
    }

    private static String format(Request<?> request) {
        if (request instanceof KvRequest.Write write) {
            return CommandFormatter.of(write.command());
        } else if (request instanceof KvRequest.Read<?> read) {
            String what = read.query() instanceof Range range
                    ? range.keys().toString()
                    : spaced(read.query().getClass().getSimpleName());
            return (read.serializable() ? "local get " : "get ") + what;
        } else if (request instanceof AuthRequest.Change change) {
            return CommandFormatter.of(change.command());
        } else if (request instanceof LockRequest.Acquire acquire) {
            return "acquire " + new String(acquire.name(), US_ASCII) + " with lease " + acquire.lease();
        } else if (request instanceof LockRequest || request instanceof ApplicationRequest) {
            return spaced(request.getClass().getSimpleName());
        } else if (request instanceof OpenStream stream) {
            return "open a stream: " + stream.name().replace('_', ' ').toLowerCase(Locale.ROOT);
        } else if (request instanceof LeaseRequest.Renew renew) {
            return "renew leases " + renew.ids();
        }
        // Name[first=1, second=2] becomes "name (first 1, second 2)".
        String text = request.toString().replace(", password=Password[]", "").replace('=', ' ');
        int bracket = text.indexOf('[');
        String components = text.substring(bracket + 1, text.length() - 1);
        return spaced(text.substring(0, bracket)) + (components.isEmpty() ? "" : " (" + components + ")");
    }

    private static String spaced(String camelCase) {
        return camelCase.replaceAll("(?<=.)(?=[A-Z])", " ").toLowerCase(Locale.ROOT);
    }

    /** An outcome in a few words. */
    public static String of(Outcome<?> outcome) {
        if (outcome instanceof Outcome.Done<?> done) {
            return "done at revision " + done.revision() + (done.index() == 0 ? "" : ", entry " + done.index());
        }
        return (outcome instanceof Outcome.Rejected ? "rejected, " : "outcome unknown, ") + outcome.cause();
    }
}
