package dev.seaworthy.junit.typed;

import dev.seaworthy.typed.codec.RecordType;
import dev.seaworthy.typed.runtime.Invocation;
import dev.seaworthy.typed.runtime.Reply;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Shows calls and answers as they read in Java. Stateless. */
final class CallFormatter {
    private static final int LENGTH_MAX = 1_000;
    private static final int EXCERPT_LENGTH = 56;

    private CallFormatter() {}

    static String format(Invocation call) {
        return abbreviate(
                join(call.method().name() + "(", call.arguments().stream().map(CallFormatter::value), ")"));
    }

    static String format(Reply reply) {
        if (reply.failure() != null) {
            return abbreviate(reply.failure().getClass().getSimpleName() + "("
                    + Objects.toString(reply.failure().getMessage(), "") + ")");
        }
        return reply.result() == null ? "done" : abbreviate(value(reply.result()));
    }

    static String abbreviate(String text) {
        return text.length() <= LENGTH_MAX ? text : text.substring(0, LENGTH_MAX) + "…";
    }

    static String around(String text, int position) {
        int from = Math.max(0, position - EXCERPT_LENGTH / 2);
        int to = Math.min(text.length(), from + EXCERPT_LENGTH);
        return (from > 0 ? "…" : "") + text.substring(from, to) + (to < text.length() ? "…" : "");
    }

    /** The text is the same in every run, which that of arrays and hash tables is not. */
    static String value(Object value) {
        if (value instanceof String text) {
            return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + '"';
        } else if (value instanceof byte[] bytes) {
            return "0x" + HexFormat.of().formatHex(bytes);
        } else if (value instanceof Optional<?> optional) {
            return optional.map(CallFormatter::value).orElse("empty");
        } else if (value instanceof List<?> list) {
            return join("[", list.stream().map(CallFormatter::value), "]");
        } else if (value instanceof Set<?> set) {
            return join("{", set.stream().map(CallFormatter::value).sorted(), "}");
        } else if (value instanceof Map<?, ?> map) {
            return join(
                    "{",
                    map.entrySet().stream()
                            .map(it -> value(it.getKey()) + "=" + value(it.getValue()))
                            .sorted(),
                    "}");
        } else if (RecordType.isRecord(value.getClass())) {
            return join(
                    value.getClass().getSimpleName() + "[",
                    RecordType.of(value.getClass()).components().stream()
                            .map(it -> it.name() + "=" + value(it.of(value))),
                    "]");
        }
        return value.toString();
    }

    private static String join(String start, Stream<String> parts, String end) {
        return parts.collect(Collectors.joining(", ", start, end));
    }
}
