package dev.seaworthy.sim.client;

import dev.seaworthy.engine.session.SessionReply;
import dev.seaworthy.kv.KeyValue;
import dev.seaworthy.kv.KvCodec;
import dev.seaworthy.kv.KvReply;
import dev.seaworthy.sim.event.Sentence;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;

/** Describes a node's replies to clients for the timeline. Stateless. */
public final class ReplyFormatter {
    private static final int PAIRS_MAX = 3;
    private static final String SOME = "an answer";

    private ReplyFormatter() {}

    /** The reply to a request in words, with the value if it comes from the key-value store. */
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
            return (isRead ? format(KvCodec.decodeReply(reply.result())) : format(SessionReply.decode(reply.result())))
                    + from;
        } catch (IllegalArgumentException notOurs) {
            return SOME + from;
        }
    }

    private static String format(SessionReply reply) {
        return switch (reply.status()) {
            case OPENED -> "session " + reply.clientId();
            case APPLIED -> format(KvCodec.decodeReply(reply.result()));
            case REPEATED -> "once more: " + format(KvCodec.decodeReply(reply.result()));
            default -> "session " + reply.status().name().toLowerCase(Locale.ROOT);
        };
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
