package dev.seaworthy.server.repair;

import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Keeps the groups of a typed service from exchanging messages, so that they can be saved or replaced one after the
 * other. Calls go on, and their messages wait. Not thread safe.
 */
final class DeliveryHolds {
    /** For how long the groups wait for a backup that has died. */
    private static final long LEASE_MILLIS = 60_000;

    /** A relay's request ends at its first refusal, or by default after this time. */
    private static final long LINGER_MILLIS = 10_000;

    private static final long RENEWAL_NANOS = LEASE_MILLIS / 4 * 1_000_000;

    /** A reply with the digest of what the group has received, or without one if it can receive nothing. */
    private static final Pattern SUCCESS = Pattern.compile("\\[\\d+,\"\\+ok\",\\D*?(-?\\d+)?\\D*");

    private static final String RECEIVES_NOTHING = "";

    private final HostEndpoints endpoints;
    private final boolean isOfRestore;

    /** By group, its digest when the hold began. */
    private final Map<Long, String> received = new TreeMap<>();

    private long renewedNanos;

    DeliveryHolds(HostEndpoints endpoints, boolean isOfRestore) {
        this.isOfRestore = isOfRestore;
        this.endpoints = endpoints;
    }

    private Map<Long, String> hold(Collection<Long> groupIds, long millis) {
        Map<Long, String> digests = new TreeMap<>();
        endpoints
                .services()
                .execute(groupIds, "[\"$hold\",[" + millis + "," + isOfRestore + "]]")
                .forEach((groupId, reply) -> {
                    Matcher success = SUCCESS.matcher(reply);
                    if (reply.equals(ServiceCommands.NO_SERVICE) || success.matches()) {
                        digests.put(
                                groupId,
                                reply.isEmpty() || success.group(1) == null ? RECEIVES_NOTHING : success.group(1));
                    }
                });
        return digests;
    }

    /** Begins holds that end by themselves unless they are renewed. */
    void begin(Collection<Long> groupIds) {
        renewedNanos = endpoints.clock().getAsLong();
        received.putAll(hold(groupIds, LEASE_MILLIS));
    }

    private Collection<Long> held() {
        return received.keySet().stream()
                .filter(it -> !received.get(it).equals(RECEIVES_NOTHING))
                .toList();
    }

    void renewIfDue() {
        if (endpoints.clock().getAsLong() - renewedNanos >= RENEWAL_NANOS) {
            var _ = hold(held(), LEASE_MILLIS);
            renewedNanos = endpoints.clock().getAsLong();
        }
    }

    /** Ends those holds, and returns whether none of these groups has received a message since they began. */
    boolean end(Collection<Long> groupIds) {
        Map<Long, String> now = hold(held(), 0);
        return groupIds.stream()
                .allMatch(it ->
                        received.containsKey(it) && received.get(it).equals(now.getOrDefault(it, RECEIVES_NOTHING)));
    }

    /** Begins holds that last until they are released. */
    void beginLasting(Collection<Long> groupIds) {
        var _ = hold(groupIds, Long.MAX_VALUE);
    }

    /**
     * Ends any hold, and returns the groups that may still have one.
     *
     * @param afterReplacement whether the hold goes on for a while, for the messages of groups that were replaced
     */
    Collection<Long> release(Collection<Long> groupIds, boolean afterReplacement) {
        Map<Long, String> answered = hold(groupIds, afterReplacement ? LINGER_MILLIS : 0);
        return groupIds.stream().filter(it -> !answered.containsKey(it)).toList();
    }
}
