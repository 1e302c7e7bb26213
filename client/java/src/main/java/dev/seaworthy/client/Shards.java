package dev.seaworthy.client;

import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.jetbrains.annotations.ApiStatus;

/**
 * The groups 1 to N of a cluster, among which a {@link KeyRouter} divides the keys. Get it from
 * {@link GroupClient#shards}. Thread-safe, and holds no resources.
 */
public final class Shards {
    private static final int CREATIONS_PENDING_MAX = 256;

    private final GroupClient client;
    private final KeyRouter router;

    Shards(GroupClient client, KeyRouter router) {
        this.client = client;
        this.router = router;
    }

    /** The function from keys to groups. */
    public KeyRouter router() {
        return router;
    }

    /** The client of all groups. Public for the typed API, not for applications. */
    @ApiStatus.Internal
    public GroupClient client() {
        return client;
    }

    /** The group that has this key. */
    public RemoteGroup forKey(String key) {
        return group(router.groupOf(key));
    }

    /** The group that has this key. */
    public RemoteGroup forKey(long key) {
        return group(router.groupOf(key));
    }

    /** The group that has this key. */
    public RemoteGroup forKey(UUID key) {
        return group(router.groupOf(key));
    }

    /**
     * The group with this id.
     *
     * @throws IllegalArgumentException if it is not one of these groups
     */
    public RemoteGroup group(long groupId) {
        if (groupId < 1 || groupId > router.groups()) {
            throw new IllegalArgumentException("the groups are 1 to " + router.groups() + ", not " + groupId);
        }
        return client.group(groupId);
    }

    /**
     * Creates the groups that are missing, as {@link GroupClient#createGroup(long, int)} does, and leaves the others as
     * they are. A typed service itself refuses a client with another number than its own. May be repeated after a
     * failure, and called by several processes at once.
     *
     * @return completed with this object when all groups exist
     */
    public CompletableFuture<Shards> createAll(int replicas) {
        CompletableFuture<Void> created = CompletableFuture.completedFuture(null);
        for (long next = 1; next <= router.groups(); next += CREATIONS_PENDING_MAX) {
            long first = next;
            created = created.thenCompose(earlier -> createFrom(first, replicas));
        }
        return created.thenApply(all -> this);
    }

    private CompletableFuture<Void> createFrom(long first, int replicas) {
        return missingFrom(first).thenCompose(missing -> {
            CompletableFuture<Void> attempt = CompletableFuture.allOf(
                    missing.stream().map(id -> client.createGroup(id, replicas)).toArray(CompletableFuture<?>[]::new));
            // Another process may have been faster, and a creation without an answer may have succeeded.
            return attempt.exceptionallyCompose(failure -> missingFrom(first)
                    .thenCompose(left -> left.isEmpty() ? CompletableFuture.completedFuture(null) : attempt));
        });
    }

    private CompletableFuture<List<Long>> missingFrom(long first) {
        long last = Math.min(router.groups(), first + CREATIONS_PENDING_MAX - 1);
        return client.groups(first - 1, CREATIONS_PENDING_MAX)
                .thenApply(existing -> LongStream.rangeClosed(first, last)
                        .filter(id -> existing.stream().noneMatch(it -> it.groupId() == id))
                        .boxed()
                        .toList());
    }
}
