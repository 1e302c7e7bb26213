package dev.seaworthy.typed.runtime;

import dev.seaworthy.client.KeyRouter;
import dev.seaworthy.client.StateMachineException.Kind;
import dev.seaworthy.client.StateMachineHandle;
import dev.seaworthy.typed.CallFailedException;
import dev.seaworthy.typed.CallFailedException.Reason;
import dev.seaworthy.typed.RejectedException;
import dev.seaworthy.typed.runtime.ShardAdministration.Verdict;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.function.LongFunction;
import java.util.stream.LongStream;

/** Chooses the group for each call of a client and its views, and keeps their position in each group. Thread-safe. */
public final class ShardedCaller {
    private static final Contract ADMINISTRATION = Contract.of(ShardAdministration.class);

    private static final int ASSIGNMENTS_PENDING_MAX = 64;

    private final KeyRouter router;
    private final LongFunction<? extends StateMachineHandle> groups;
    private final Map<Long, AtomicLong> positions = new ConcurrentHashMap<>();
    private final HeaderSupport queries = new HeaderSupport();
    private volatile boolean isConfirmed;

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

    public ShardedCaller(KeyRouter router, LongFunction<? extends StateMachineHandle> groups) {
        this.router = router;
        this.groups = groups;
    }

    /** Asks group 1 for the number of groups. Blocks, and returns 0 if no client has routed a command yet. */
    public static int groupsOf(StateMachineHandle first) {
        return ((ShardAdministration) ADMINISTRATION.proxy(Caller.of(ADMINISTRATION, first)::await)).$groups();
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
     * @return false if that group cannot, because its leader runs release 0.6.0, or its log has commands. Fails with a
     *     {@link CallFailedException} that is never {@code UNKNOWN}
     */
    public CompletableFuture<Boolean> confirm() {
        return assign(1).thenApply(isAssigned -> {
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
        return ask(1, lastUsed -> invocation("$hasGroups", router.groups(), lastUsed))
                .thenApply(verdict -> {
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
        for (long next = 2; next <= router.groups(); next += ASSIGNMENTS_PENDING_MAX) {
            LongStream ids = LongStream.range(next, Math.min(next + ASSIGNMENTS_PENDING_MAX, router.groups() + 1L));
            done = done.thenCompose(isKnown -> CompletableFuture.allOf(
                            ids.filter(_ -> isKnown).mapToObj(this::assign).toArray(CompletableFuture<?>[]::new))
                    .thenApply(_ -> isKnown));
        }
        return done.thenAccept(_ -> {});
    }

    private CompletableFuture<Boolean> assign(long groupId) {
        return ask(groupId, lastUsed -> invocation("$assign", groupId, router.groups(), lastUsed))
                .thenApply(Objects::nonNull);
    }

    /** Other groups are asked only if group 1 needs that, so that one which is down does not delay a new service. */
    private CompletableFuture<Verdict> ask(long groupId, IntFunction<Invocation> call) {
        return send(groupId, call.apply(0))
                .thenCompose(verdict -> verdict == Verdict.UNDECIDED
                        ? lastUsedUpTo(router.groups()).thenCompose(last -> send(groupId, call.apply(last)))
                        : CompletableFuture.completedFuture(verdict));
    }

    /** A group that does not exist refuses, and one of release 0.6.0 refuses with its position. */
    private CompletableFuture<Integer> lastUsedUpTo(int groupId) {
        if (groupId == 1) {
            return CompletableFuture.completedFuture(1);
        }
        Caller group = Caller.of(ADMINISTRATION, groups.apply(groupId));
        return group.send(invocation("$isUsed"))
                .handle((isUsed, failure) -> {
                    if (failure instanceof CallFailedException e && e.kind() != Kind.REFUSED) {
                        throw notConfirmed(groupId, e);
                    }
                    return failure == null
                            ? isUsed.equals(true)
                            : group.position().get() > 0;
                })
                .thenCompose(isUsed -> isUsed ? CompletableFuture.completedFuture(groupId) : lastUsedUpTo(groupId - 1));
    }

    /** Yields null if the group does not know the method. */
    private CompletableFuture<Verdict> send(long groupId, Invocation call) {
        return Caller.of(ADMINISTRATION, groups.apply(groupId)).send(call).handle((verdict, failure) -> {
            if (failure instanceof RejectedException) {
                throw new CallFailedException(Reason.OTHER_GROUP, failure.getMessage(), null);
            } else if (failure instanceof CallFailedException e && (e.kind() != Kind.REFUSED || e.getCause() != null)) {
                throw notConfirmed(groupId, e);
            }
            return (Verdict) verdict;
        });
    }

    private static CallFailedException notConfirmed(long groupId, CallFailedException cause) {
        return new CallFailedException(
                cause.kind() == Kind.REFUSED ? Kind.REFUSED : Kind.UNAVAILABLE,
                "group " + groupId + " has not confirmed the number of groups: " + cause.getMessage(),
                cause);
    }

    private static Invocation invocation(String method, Object... arguments) {
        return new Invocation(ADMINISTRATION.methods().get(method), List.of(arguments));
    }
}
