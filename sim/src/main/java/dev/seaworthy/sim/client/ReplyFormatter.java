package dev.seaworthy.sim.client;

import dev.seaworthy.engine.session.SessionReply;
import dev.seaworthy.kv.KeyValue;
import dev.seaworthy.kv.KvReply;
import dev.seaworthy.kv.codec.KvCodec;
import dev.seaworthy.sim.event.Sentence;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Describes a node's replies to clients for the timeline. Stateless. */
public final class ReplyFormatter {
    private static final int PAIRS_MAX = 3;
    private static final int CHARACTERS_MAX = 100;
    private static final String SOME = "an answer";

    /** The reply of a typed service: its position, status and content, as JSON. */
    private static final Pattern TYPED = Pattern.compile("\\[\\d+,\"[+-]?(\\w+)\",(.*)]");

    private ReplyFormatter() {}

    /** The reply to a request in words, with the value if it comes from the store or a typed service. */
    public static String of(ClientRequest request, ClientReply reply) {
        if (reply.kind() != ClientReply.Kind.ANSWERED) {
            return reply.describe();
        }
        boolean isRead = request.kind() != ClientRequest.Kind.PROPOSAL;
        String from = reply.index() == 0
                ? ", before anything was applied"
                : (isRead ? ", with entries applied up to " : ", entry ") + reply.index();
        if (reply.result() == null) {
            // Only a broken engine answers like this; a traced run must fail in the same way as an untraced one.
            return "nothing" + from;
        }
        try {
            return (isRead ? format(reply.result()) : format(SessionReply.decode(reply.result()))) + from;
        } catch (IllegalArgumentException notOurs) {
            return SOME + from;
        }
    }

    private static String format(SessionReply reply) {
        return switch (reply.status()) {
            case OPENED -> "session " + reply.clientId();
            case APPLIED -> format(reply.result());
            case REPEATED -> "once more: " + format(reply.result());
            default -> "session " + reply.status().name().toLowerCase(Locale.ROOT);
        };
    }

    private static String format(byte[] result) {
        Matcher typed = TYPED.matcher(text(result));
        if (!typed.matches()) {
            return format(KvCodec.decodeReply(result));
        }
        String words = typed.group(1) + " " + typed.group(2);
        return words.length() > CHARACTERS_MAX ? words.substring(0, CHARACTERS_MAX) + " …" : words;
    }

    private static String format(KvReply reply) {
        if (reply instanceof KvReply.RangeReply range) {
            return pairs(range.pairs());
        }
        if (reply instanceof KvReply.DeleteReply delete) {
            return delete.deleted() == 0 ? "nothing to delete" : "deleted";
        }
        if (reply instanceof KvReply.TransactionReply transaction) {
            return transaction.succeeded() ? "condition held" : "condition did not hold";
        }
        if (reply instanceof KvReply.Refusal refusal) {
            return "nothing done, " + Sentence.spaced(refusal.reason());
        }
        return reply instanceof KvReply.PutReply ? "put" : "done";
    }

    private static String pairs(List<KeyValue> pairs) {
        StringBuilder format = new StringBuilder(pairs.isEmpty() ? "nothing found" : "");
        for (int i = 0; i < Math.min(PAIRS_MAX, pairs.size()); i++) {
            format.append(i == 0 ? "" : " ").append(text(pairs.get(i).key()));
            format.append('=').append(text(pairs.get(i).value()));
        }
        return format.append(pairs.size() > PAIRS_MAX ? " …" : "").toString();
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
