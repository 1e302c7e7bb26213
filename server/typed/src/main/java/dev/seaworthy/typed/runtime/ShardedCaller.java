package dev.seaworthy.typed.runtime;

import dev.seaworthy.client.KeyRouter;
import dev.seaworthy.client.StateMachineHandle;
import dev.seaworthy.typed.CallFailedException;
import dev.seaworthy.typed.runtime.GroupSurvey.Verdict;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import java.util.stream.LongStream;

/** Chooses the group for each call of a client and its views, and keeps their position in each group. Thread-safe. */
public final class ShardedCaller {
    private final KeyRouter router;
    private final LongFunction<? extends StateMachineHandle> groups;
    private final Map<Long, AtomicLong> positions = new ConcurrentHashMap<>();
    private final HeaderSupport queries = new HeaderSupport();
    private volatile boolean isConfirmed;

    /** The last check of the number; null before the first. Guarded by this object's lock. */
    private CompletableFuture<Verdict> survey;

    /** Knows whether the groups accept the headers of routes. */
    final HeaderSupport headers = new HeaderSupport();

    /**
     * One group of the client.
     *
     * @param key as in {@link Route}
     */
    record Target(ShardedCaller client, long groupId, boolean isChosen, String key) {
        Route route() {
            return new Route(new Shard(groupId, client.router.groups()), client.isConfirmed, isChosen, key, false);
        }
    }

    /** @param groups throws, or returns null, for an id above the number that is known not to belong to the service */
    public ShardedCaller(KeyRouter router, LongFunction<? extends StateMachineHandle> groups) {
        this.router = router;
        this.groups = groups;
    }

    /** Asks group 1 for the number of groups. Blocks, and returns 0 if no client has routed a command yet. */
    public static int groupsOf(StateMachineHandle first) {
        Contract contract = GroupSurvey.ADMINISTRATION;
        return ((ShardAdministration) contract.proxy(Caller.of(contract, first)::await)).$groups();
    }

    public KeyRouter router() {
        return router;
    }

    /** A caller like this one, for a group that the user has chosen. */
    public Caller inGroup(long groupId, Caller like) {
        if (groupId < 1 || groupId > router.groups()) {
            throw new IllegalArgumentException("the groups are 1 to " + router.groups() + ", not " + groupId);
        }
        return callerOf(new Target(this, groupId, true, null), like);
    }

    /** The same for the group of a key. */
    public Caller forKey(String key, Caller like) {
        return callerOf(new Target(this, router.groupOf(key), true, key), like);
    }

    /** The same for the group of a call. Throws {@link IllegalArgumentException} if that has no key. */
    public Caller forCall(Invocation call, Caller like) {
        return callerOf(new Target(this, router.groupOf(call.requireKey()), false, null), like);
    }

    private Caller callerOf(Target target, Caller like) {
        return new Caller(
                like.contract(),
                groups.apply(target.groupId()),
                positions.computeIfAbsent(target.groupId(), _ -> new AtomicLong()),
                like.view(),
                target);
    }

    /**
     * Has group 1 confirm the number of groups.
     *
     * @return false if it cannot, because a leader runs release 0.6.0, or its log has commands. Fails with a
     *     {@link CallFailedException} that is never {@code UNKNOWN}
     */
    public CompletableFuture<Boolean> confirm() {
        return survey().thenCompose(verdict -> verdict == Verdict.POSSIBLE
                        ? assign(1)
                        : CompletableFuture.completedFuture(verdict == Verdict.STORED))
                .thenApply(isAssigned -> {
                    isConfirmed |= isAssigned;
                    if (!isAssigned) {
                        headers.onRefused();
                    }
                    return isAssigned;
                });
    }

    /**
     * Like {@link #confirm} without a change, for a client that only reads. Yields false also if no number is stored
     * yet.
     */
    public CompletableFuture<Boolean> check() {
        if (isConfirmed) {
            return CompletableFuture.completedFuture(true);
        }
        return survey().thenApply(verdict -> {
            if (verdict == Verdict.STORED) {
                isConfirmed = true;
            } else {
                queries.onRefused();
            }
            return isConfirmed;
        });
    }

    /** Whether the next query names its route. While no number is stored, that would only cost it two more requests. */
    boolean routesQuery() {
        return isConfirmed || queries.allowsNext();
    }

    /** The same, and then gives all other groups their places. */
    public CompletableFuture<Void> assignAll() {
        CompletableFuture<Boolean> done = confirm();
        for (long next = 2; next <= router.groups(); next += GroupSurvey.CALLS_PENDING_MAX) {
            LongStream ids =
                    LongStream.range(next, Math.min(next + GroupSurvey.CALLS_PENDING_MAX, router.groups() + 1L));
            done = done.thenCompose(isKnown -> CompletableFuture.allOf(
                            ids.filter(_ -> isKnown).mapToObj(this::assign).toArray(CompletableFuture<?>[]::new))
                    .thenApply(_ -> isKnown));
        }
        return done.thenAccept(_ -> {});
    }

    private CompletableFuture<Boolean> assign(long groupId) {
        return GroupSurvey.send(groups.apply(groupId), "$assign", groupId, router.groups())
                .handle((_, failure) -> {
                    if (failure != null) {
                        GroupSurvey.requireUnknownMethod(groupId, failure);
                    }
                    return failure == null;
                });
    }

    /** The first calls of a client come together, and share one check. */
    private synchronized CompletableFuture<Verdict> survey() {
        if (survey == null || survey.isDone()) {
            survey = new GroupSurvey(router.groups(), groups).run();
        }
        return survey;
    }
}
