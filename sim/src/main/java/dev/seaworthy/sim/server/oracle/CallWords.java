package dev.seaworthy.sim.server.oracle;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.seaworthy.kv.Range;
import dev.seaworthy.server.api.ApplicationRequest;
import dev.seaworthy.server.api.AuthRequest;
import dev.seaworthy.server.api.KvRequest;
import dev.seaworthy.server.api.LockRequest;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.api.Request;
import dev.seaworthy.sim.client.CommandWords;

/** Describes calls for people. The records' own strings would show arrays by their identity. Stateless. */
public final class CallWords {
    private static final int LENGTH_MAX = 80;

    private CallWords() {}

    /** A request in a few words. */
    public static String of(Request<?> request) {
        String words = words(request);
        return words.length() <= LENGTH_MAX ? words : words.substring(0, LENGTH_MAX - 1) + "…";
    }

    private static String words(Request<?> request) {
        if (request instanceof KvRequest.Write write) {
            return CommandWords.of(write.command());
        } else if (request instanceof KvRequest.Read<?> read) {
            String what = read.query() instanceof Range range
                    ? range.keys().toString()
                    : read.query().getClass().getSimpleName();
            return (read.serializable() ? "local get " : "get ") + what;
        } else if (request instanceof AuthRequest.Change change) {
            return CommandWords.of(change.command());
        } else if (request instanceof LockRequest.Acquire acquire) {
            return "acquire " + new String(acquire.name(), US_ASCII) + " with lease " + acquire.lease();
        } else if (request instanceof LockRequest || request instanceof ApplicationRequest) {
            return request.getClass().getSimpleName();
        }
        return request.toString();
    }

    /** An outcome in a few words. */
    public static String of(Outcome<?> outcome) {
        if (outcome instanceof Outcome.Done<?> done) {
            return "done at revision " + done.revision() + (done.index() == 0 ? "" : ", entry " + done.index());
        }
        return (outcome instanceof Outcome.Rejected ? "rejected, " : "outcome unknown, ") + outcome.cause();
    }
}
