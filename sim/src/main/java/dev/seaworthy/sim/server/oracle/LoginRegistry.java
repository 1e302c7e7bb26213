package dev.seaworthy.sim.server.oracle;

import dev.seaworthy.kv.AuthState;
import dev.seaworthy.kv.Identity;
import dev.seaworthy.kv.User;
import dev.seaworthy.server.access.Tokens;
import dev.seaworthy.server.api.Credentials;
import dev.seaworthy.server.lease.LeaseIds;
import dev.seaworthy.server.port.ServerLimits;
import dev.seaworthy.sim.scenario.ServerSpec;
import dev.seaworthy.sim.server.oracle.CommittedLog.State;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;

/** Knows whom credentials name in each state of the store, from the logins that clients have made . Not thread safe. */
final class LoginRegistry {
    private static final int TTL_MARGIN_PART = 10;
    private static final long SECOND_NANOS = 1_000_000_000;

    private final ClusterFacts cluster;
    private final CommittedLog log;
    private final TreeMap<String, Login> byToken = new TreeMap<>();

    private static final class Login {
        private final CallRecord<?> call;
        private final String user;
        /** The states in which the password was right, any of which may have issued the token. */
        private final List<AuthState> issuers;

        private long lastUseNanos;

        Login(CallRecord<?> call, String user, List<AuthState> issuers) {
            this.call = call;
            this.user = user;
            this.issuers = issuers;
            lastUseNanos = call.arrivedNanos;
        }

        boolean survives(AuthState issuer, AuthState auth) {
            return auth.user(user) != null
                    && auth.user(user).since() == issuer.user(user).since()
                    && Arrays.equals(auth.secret(), issuer.secret());
        }
    }

    LoginRegistry(ClusterFacts cluster, CommittedLog log) {
        this.cluster = cluster;
        this.log = log;
    }

    void issued(CallRecord<?> call, String user, Credentials.Token token, List<AuthState> issuers) {
        byToken.putIfAbsent(token.text(), new Login(call, user, issuers));
    }

    /** A member has accepted the credentials of a call, which extends the life of a token. */
    void used(CallRecord<?> call) {
        Login login = login(call);
        if (login != null && call.atCurrentMember && isUnexpired(login, marginNanos())) {
            login.lastUseNanos = Math.max(login.lastUseNanos, call.arrivedNanos);
        }
    }

    /** Whether the token of a call had expired in every state that the member can have had. */
    boolean hasExpired(CallRecord<?> call) {
        return call.credentials instanceof Credentials.Token token
                && login(call) != null
                && log.since(call.authenticatedIndex).stream().allMatch(state -> hasExpired(token, state));
    }

    /** A lease extends the time that is signed in a token. Other oracles check that leases end. */
    private static boolean hasExpired(Credentials.Token token, State state) {
        AuthState auth = state.store().auth();
        return auth.enabled()
                && state.clusterNanos() >= signedEndNanos(token)
                && state.store().lease(LeaseIds.ofToken(Tokens.fingerprint(token, auth))) == null;
    }

    /** The third part of a token is the last second of its life. */
    private static long signedEndNanos(Credentials.Token token) {
        return (Long.parseLong(token.text().split("\\.", -1)[2]) + 1) * SECOND_NANOS;
    }

    /** Whether a token that is issued now lasts longer than its lifetime and a tenth, in whole seconds. */
    boolean lastsTooLong(CallRecord<?> call, Credentials.Token token) {
        State state = log.at(cluster.appliedIndex(call.node));
        long nowNanosMax = state.clusterNanos() + call.localNanosSince(state.appliedNanos());
        long ttlNanos = cluster.spec().limits().users().tokenTtlNanos();
        return signedEndNanos(token) > nowNanosMax + ttlNanos + ttlNanos / TTL_MARGIN_PART + 2 * SECOND_NANOS;
    }

    /** The name of the user who sends a call; null if it is anonymous or its token was never issued. */
    String user(CallRecord<?> call) {
        Login login = login(call);
        return call.credentials instanceof Credentials.Certificate it
                ? it.commonName()
                : login == null ? null : login.user;
    }

    /** The user whom the credentials of a call name in a state, expiry aside; null if none. */
    User userIn(CallRecord<?> call, State state) {
        AuthState auth = state.store().auth();
        Login login = login(call);
        boolean valid = login == null
                ? call.credentials instanceof Credentials.Certificate
                : login.issuers.stream().anyMatch(issuer -> login.survives(issuer, auth));
        return valid ? auth.user(user(call)) : null;
    }

    /** Every identity that the member may have given to a call; null stands for an anonymous one. */
    List<Identity> identities(CallRecord<?> call) {
        List<Identity> identities = new ArrayList<>();
        for (State state : log.since(call.authenticatedIndex)) {
            boolean enabled = state.store().auth().enabled();
            User user = enabled ? userIn(call, state) : null;
            Identity identity = user == null ? null : new Identity(user.name(), user.since());
            if (enabled && user == null && call.credentials instanceof Credentials.Certificate unknown) {
                identity = new Identity(unknown.commonName(), 0);
            }
            boolean admitted = !enabled || identity != null || call.credentials instanceof Credentials.Anonymous;
            if (admitted && !identities.contains(identity)) {
                identities.add(identity);
            }
        }
        return identities;
    }

    /** Whether the credentials of a call were valid in every state that the member can have had. */
    boolean areValid(CallRecord<?> call) {
        List<State> states = log.since(call.authenticatedIndex);
        Login login = login(call);
        if (login != null
                && !(isSignedFor(call, states)
                                && states.get(0).index()
                                        >= log.at(login.call.done().index()).index()
                        || call.atCurrentMember && isUnexpired(login, 0))) {
            return false;
        }
        User first = userIn(call, states.get(0));
        for (State state : states) {
            AuthState auth = state.store().auth();
            User user = userIn(call, state);
            if (!auth.enabled() || user == null || user.since() != first.since()) {
                return false;
            }
        }
        AuthState auth = states.get(0).store().auth();
        return login == null || login.issuers.stream().allMatch(issuer -> login.survives(issuer, auth));
    }

    /** Whether the time that is signed in its token cannot have passed at its member, whatever has failed. */
    private boolean isSignedFor(CallRecord<?> call, List<State> states) {
        long endNanos = signedEndNanos((Credentials.Token) call.credentials);
        return states.stream()
                .allMatch(state -> state.clusterNanos() + call.localNanosSince(state.appliedNanos()) < endNanos);
    }

    /** Tokens are extended in the background, which is promised only by a serving majority with capacity and space. */
    private boolean isUnexpired(Login login, long furtherNanos) {
        ServerSpec spec = cluster.spec();
        boolean extensible = spec.hasAmpleCapacity()
                && (spec.limits().storeBytesMax() >= ServerSpec.AMPLE
                        || log.since(login.call.appliedIndex).stream()
                                .allMatch(state -> state.store().footprint()
                                        < spec.limits().storeBytesMax()));
        long sinceNanos = extensible ? login.lastUseNanos : login.call.arrivedNanos;
        return cluster.now() + furtherNanos < sinceNanos + spec.limits().users().tokenTtlNanos() - marginNanos()
                && login.call.excuse() == null;
    }

    /** Allows for clock drift, and for the time that an extension takes to reach the log. */
    private long marginNanos() {
        ServerLimits limits = cluster.spec().limits();
        return limits.users().tokenTtlNanos() / TTL_MARGIN_PART
                + limits.leases().batchIntervalNanos()
                + cluster.scenario().progressUnitNanos();
    }

    private Login login(CallRecord<?> call) {
        return call.credentials instanceof Credentials.Token token ? byToken.get(token.text()) : null;
    }
}
