package dev.seaworthy.typed.runtime;

import dev.seaworthy.typed.codec.Json;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/**
 * How a call has found its group. It travels in headers of the request, which release 0.6.0 ignores.
 *
 * @param shard what the sender takes the group for; null if it does not route by key
 * @param isConfirmed whether a group that knows the number of groups has agreed with the sender
 * @param isChosen whether the sender has chosen the group regardless of the arguments
 * @param key null if it is the {@linkplain Invocation#key argument}, or if there is none
 * @param isMessage whether the call comes from the outbox of a group. That is not sent
 */
public record Route(Shard shard, boolean isConfirmed, boolean isChosen, String key, boolean isMessage) {
    public static final Route NONE = ofKey(null);

    /** The shard, and then {@code *} if it is chosen, and {@code !} if it is confirmed. */
    private static final String SHARD = "$shard";

    private static final String KEY = "$key";

    /** That of a timer, which stays in its group. */
    static Route ofKey(String key) {
        return new Route(null, false, false, key, false);
    }

    /** That of a sender which knows the number of groups for certain. */
    public static Route confirmed(Shard shard, String key) {
        return new Route(shard, true, false, key, false);
    }

    static Route in(Map<String, String> headers, boolean isMessage) {
        String text = headers.getOrDefault(SHARD, "");
        return new Route(
                text.isEmpty() ? null : Shard.parse(text.replace("*", "").replace("!", "")),
                text.contains("!"),
                text.contains("*"),
                headers.get(KEY),
                isMessage);
    }

    public Map<String, String> headers() {
        Map<String, String> headers = new TreeMap<>();
        if (shard != null) {
            headers.put(SHARD, shard.name() + (isChosen ? "*" : "") + (isConfirmed ? "!" : ""));
        }
        if (key != null) {
            headers.put(KEY, key);
        }
        return headers;
    }

    /** The headers that are meant for a tracer. */
    static Map<String, String> without(Map<String, String> headers) {
        if (!headers.containsKey(SHARD) && !headers.containsKey(KEY)) {
            return headers;
        }
        Map<String, String> others = new TreeMap<>(headers);
        others.keySet().removeAll(List.of(SHARD, KEY));
        return others;
    }

    /** The reply if a call that has come this way is not for this group, or not now; otherwise null. */
    byte[] refusalIn(OpenTransaction tx, Invocation call, long position) {
        byte[] refusal = tx.keys.refusalOf(call, this, position);
        return refusal != null ? refusal : new DeliveryHold(tx).refusalOf(call, position);
    }

    /** Whether the arguments have determined the group. */
    boolean isByArgument() {
        return shard != null && !isChosen;
    }

    /** The text by which a value is routed; null if it cannot be a key. */
    static String textOf(Object value) {
        return value instanceof String || value instanceof Long || value instanceof Integer || value instanceof UUID
                ? value.toString()
                : null;
    }

    /** The key in the route of a stored request; null if it has none. */
    static Json headerKeyOf(List<Json> parts) {
        Json headers = parts.size() > 4 ? parts.get(4).fields("its options").get("headers") : null;
        return headers == null ? null : headers.fields("its headers").get(KEY);
    }

    /** The key of a stored request, without its method's code: that of its route, or its first argument, or null. */
    static String keyOfStored(byte[] request) {
        List<Json> parts = Json.ofEncoded(request).elements("a request");
        Json key = headerKeyOf(parts);
        if (key == null && parts.size() > 1) {
            key = parts.get(1).elements("its arguments").stream().findFirst().orElse(null);
        }
        if (key != null && key.text().startsWith("\"")) {
            return key.as(String.class, "its key");
        }
        return key != null && key.text().matches("-?\\d+") ? key.text() : null;
    }

    /** A stored request with this route in place of its own. */
    byte[] applyTo(byte[] request) {
        List<Json> parts = Json.ofEncoded(request).elements("a request");
        return Json.of(List.of(parts.get(0), parts.get(1), 0, 0, Json.object("headers", headers())))
                .bytes();
    }
}
