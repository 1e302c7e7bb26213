package dev.seaworthy.service;

import dev.seaworthy.etcd.LeaseGrantRequest;
import dev.seaworthy.kv.AuthState;
import dev.seaworthy.kv.Identity;
import dev.seaworthy.kv.Lease;
import dev.seaworthy.kv.StoreView;
import dev.seaworthy.service.ops.MeteredStateMachine;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Issues tokens, and keeps them valid while they are in use. Thread-safe.
 *
 * <p>A token is valid until the time that is signed in it, and beyond that while its lease exists. A member grants or
 * renews that lease when the token is used with less than the configured lifetime left. Being a lease, the extension
 * reaches every member, survives restarts, and is applied by replicas of release 0.2.0, too. Clients do not see these
 * leases in lists.
 *
 * <p>Tokens and leases last a tenth longer than configured, so that a token costs no log entry at first, and then at
 * most ten per lifetime.
 */
final class TokenLeases {
    private static final Logger LOG = LoggerFactory.getLogger(TokenLeases.class);

    /** Ids are negative, as no generated ones are: 24 fixed bits, then 40 of the token's fingerprint. */
    private static final long ID_PREFIX = 0xF4_4F_4BL << 40;

    private static final long ID_PREFIX_MASK = -1L << 40;

    private final MeteredStateMachine store;
    private final LeaseService leases;
    private final long ttlNanos;
    private final long lifetimeSeconds;
    /** The leases that are being granted or renewed. */
    private final Set<Long> extending = ConcurrentHashMap.newKeySet();

    /** @param ttl how long a token stays valid after its last use, at least */
    TokenLeases(MeteredStateMachine store, LeaseService leases, Duration ttl) {
        this.store = store;
        this.leases = leases;
        ttlNanos = ttl.toNanos();
        long seconds = ttl.plusSeconds(1).minusNanos(1).toSeconds();
        lifetimeSeconds = seconds + seconds / 10;
    }

    /** Whether a lease belongs to a token. */
    static boolean isOfToken(Lease lease) {
        return (lease.id() & ID_PREFIX_MASK) == ID_PREFIX;
    }

    private static long leaseId(String token, AuthState auth) {
        return ID_PREFIX | (Tokens.fingerprint(token, auth) & ~ID_PREFIX_MASK);
    }

    /** Returns a token for a user. Authentication must be enabled in this state. */
    String issue(Identity user, AuthState auth) {
        return Tokens.make(user, auth, store.clusterNanos(), lifetimeSeconds);
    }

    /** Returns the user whom a token names, or null if it is not valid. Authentication must be enabled. */
    Identity verify(String token, StoreView state) {
        Identity user = Tokens.verifyIgnoringExpiry(token, state.auth());
        boolean valid = user != null
                && (Tokens.leftNanos(token, store.clusterNanos()) > 0
                        || state.lease(leaseId(token, state.auth())) != null);
        return valid ? user : null;
    }

    /** Extends the life of a token that was valid when its call began, in the background. */
    void recordUse(String token) {
        long now = store.clusterNanos();
        StoreView state = store.view();
        // A stream outlives its token, but does not revive it.
        if (Tokens.leftNanos(token, now) >= ttlNanos || !state.auth().enabled() || verify(token, state) == null) {
            return;
        }
        long id = leaseId(token, state.auth());
        Lease lease = state.lease(id);
        if (lease == null) {
            LeaseGrantRequest grant = LeaseGrantRequest.newBuilder()
                    .setID(id)
                    .setTTL(lifetimeSeconds)
                    .build();
            extend(id, () -> Callers.as(Callers.root(state.auth()), () -> leases.grant(grant)));
        } else if (lease.leftNanos(now) < ttlNanos) {
            extend(id, () -> leases.renew(id));
        }
    }

    /** After a failure, the token's next use tries again. */
    private void extend(long id, Supplier<CompletableFuture<?>> request) {
        if (!extending.add(id)) {
            return;
        }
        CompletableFuture<?> unused = CompletableFuture.completedFuture(null)
                .thenCompose(begun -> request.get())
                .whenComplete((done, failure) -> {
                    extending.remove(id);
                    if (failure != null) {
                        LOG.debug("could not extend the life of a token", failure);
                    }
                });
    }
}
