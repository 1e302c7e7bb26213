package dev.seaworthy.typed.runtime;

import dev.seaworthy.client.Shards;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** Chooses the group for each call of a client and its views, and keeps their position in each group. Thread-safe. */
public final class ShardedCaller {
    private final Shards shards;
    private final Map<Long, AtomicLong> positions = new ConcurrentHashMap<>();

    public ShardedCaller(Shards shards) {
        this.shards = shards;
    }

    /** A caller like this one, for one group. */
    public Caller inGroup(long groupId, Caller like) {
        return new Caller(
                like.contract(),
                shards.group(groupId),
                positions.computeIfAbsent(groupId, id -> new AtomicLong()),
                like.view());
    }

    public long groupOfKey(String key) {
        return shards.router().groupOf(key);
    }

    /** @throws IllegalArgumentException if the call's first argument is no key */
    public long groupOf(Invocation call) {
        Object key = call.arguments().isEmpty() ? null : call.arguments().get(0);
        if (key instanceof String || key instanceof Long || key instanceof Integer || key instanceof UUID) {
            return groupOfKey(key.toString());
        }
        throw new IllegalArgumentException(call.method().name() + " has no String, long, int or UUID as its first"
                + " argument, so its group is unknown: call it through forKey(key) or inGroup(id)");
    }
}
