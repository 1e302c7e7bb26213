package dev.seaworthy.sim.server.oracle;

import dev.seaworthy.kv.AuthState;
import dev.seaworthy.kv.Identity;
import dev.seaworthy.kv.Lease;
import dev.seaworthy.kv.Permission;
import dev.seaworthy.kv.User;
import dev.seaworthy.kv.mvcc.StoreView;
import dev.seaworthy.server.api.ApplicationRequest;
import dev.seaworthy.server.api.AuthRequest;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.Credentials;
import dev.seaworthy.server.api.KvRequest;
import dev.seaworthy.server.api.LeaseRequest;
import dev.seaworthy.server.api.LockRequest;
import dev.seaworthy.server.api.MaintenanceRequest;
import dev.seaworthy.server.api.MemberRequest;
import dev.seaworthy.server.api.Request;
import dev.seaworthy.sim.oracle.ghost.Check;
import dev.seaworthy.sim.oracle.ghost.ViolationSink;
import dev.seaworthy.sim.server.oracle.CommittedLog.State;
import java.util.List;

/**
 * Checks the access rules of SECURITY.md in both directions: a call that succeeds had the privileges that it needs, and
 * a call that has them is not rejected. Permissions for keys are judged with the calls that read and write them.
 */
record AuthorizationOracle(ViolationSink sink, CommittedLog log, LoginRegistry logins) {
    static final String AUTHORIZATION = "Authorization";

    private enum Privilege {
        NONE,
        USER,
        ROOT
    }

    static boolean isAboutAccess(Cause cause) {
        return cause == Cause.INVALID_TOKEN || cause == Cause.NOT_AUTHENTICATED || cause == Cause.PERMISSION_DENIED;
    }

    /** These remedies must work without a quorum, so the member judges by the users that it knows. */
    private static boolean mayUseOwnState(CallRecord<?> call) {
        return call.done().value() instanceof MaintenanceRequest.Captured backup && backup.stale()
                || call.request() instanceof MaintenanceRequest.TakeSnapshot && call.metFullDisk;
    }

    void opened(CallRecord<?> call, Credentials.Verified caller) {
        if (caller.invalidToken()
                ? logins.areValid(call)
                : !logins.identities(call).contains(caller.user())) {
            call.report(AUTHORIZATION, "WRONG_IDENTITY", "was admitted as ", caller.user());
        }
    }

    void ended(CallRecord<?> call) {
        if (call.request() instanceof AuthRequest.Authenticate login) {
            checkLogin(call, login);
        } else if (call.done() != null) {
            if (log.since(call.authenticatedIndex).stream().noneMatch(state -> permits(state, call))) {
                call.report(AUTHORIZATION, "NOT_PERMITTED", "succeeded for ", who(call));
            }
            if (logins.hasExpired(call)) {
                call.report(AUTHORIZATION, "EXPIRED_TOKEN_ACCEPTED", "succeeded for ", who(call));
            }
            if (needsCurrentPrivilege(call.request()) && !mayUseOwnState(call) && !wasPermittedAfterArrival(call)) {
                call.report(AUTHORIZATION, "NO_LONGER_PERMITTED", "succeeded for ", who(call));
            }
            if (log.at(call.authenticatedIndex).store().auth().enabled() && privilege(call) != Privilege.NONE) {
                sink.judges(Check.ACCESS_GRANTED_RIGHTLY, null, call.form());
                logins.used(call);
            }
        } else if (isAboutAccess(call.rejection()) && !isJustified(call)) {
            call.report(AUTHORIZATION, "WRONGLY_REJECTED", "was rejected with ", call.rejection(), " for ", who(call));
        }
    }

    /** These requests are decided after a read barrier, so a stale state is no excuse. */
    private static boolean needsCurrentPrivilege(Request<?> request) {
        return request instanceof MemberRequest.Change
                || request instanceof MaintenanceRequest.Capture
                || request instanceof MaintenanceRequest.TakeSnapshot
                || request instanceof AuthRequest.ListUsers
                || request instanceof AuthRequest.ListRoles;
    }

    private boolean wasPermittedAfterArrival(CallRecord<?> call) {
        List<Identity> identities = logins.identities(call);
        return log.since(call.committedIndex).stream()
                .map(state -> state.store().auth())
                .anyMatch(auth -> !auth.enabled()
                        || identities.stream()
                                .anyMatch(it -> auth.rejectionReason(it) == null
                                        && auth.user(it.user()).isRoot()));
    }

    private String who(CallRecord<?> call) {
        return logins.user(call) == null ? "an anonymous caller" : "user " + logins.user(call);
    }

    private void checkLogin(CallRecord<?> call, AuthRequest.Authenticate login) {
        List<AuthState> states = log.since(call.committedIndex).stream()
                .map(it -> it.store().auth())
                .toList();
        List<AuthState> matching = states.stream()
                .filter(auth -> auth.enabled()
                        && auth.user(login.user()) != null
                        && Passwords.matches(
                                login.password(), auth.user(login.user()).passwordHash()))
                .toList();
        if (call.done() != null) {
            if (matching.isEmpty()) {
                call.report(AUTHORIZATION, "WRONG_PASSWORD_ACCEPTED", "got a token without the password");
            } else if (logins.lastsTooLong(call, (Credentials.Token) call.done().value())) {
                call.report(AUTHORIZATION, "TOKEN_LASTS_TOO_LONG", "got a token that outlasts its lifetime");
            }
            logins.issued(call, login.user(), (Credentials.Token) call.done().value(), matching);
        } else if (call.rejection() == Cause.AUTHENTICATION_FAILED && matching.size() == states.size()
                || call.rejection() == Cause.AUTHENTICATION_DISABLED
                        && states.stream().allMatch(AuthState::enabled)) {
            call.report(AUTHORIZATION, "LOGIN_REJECTED", "was wrongly rejected with ", call.rejection());
        }
    }

    private boolean isJustified(CallRecord<?> call) {
        if (call.request() instanceof MemberRequest.Join join
                && !join.certifiedNodeIds().isEmpty()
                && call.rejection() == Cause.PERMISSION_DENIED) {
            // The URL may be that of another member by now, whether or not there are users.
            return true;
        }
        List<State> states = log.since(call.authenticatedIndex);
        if (states.stream().noneMatch(state -> state.store().auth().enabled())) {
            return false;
        }
        if (call.credentials instanceof Credentials.Certificate
                && call.rejection() == Cause.INVALID_TOKEN
                && states.stream().allMatch(state -> logins.userIn(call, state) == null)) {
            // The client has no token, and would log in for nothing.
            return false;
        }
        if (!sink.judges(
                Check.ACCESS_DENIED_RIGHTLY,
                logins.areValid(call) ? null : "the credentials are invalid, or may have expired",
                call.form())) {
            return true;
        }
        boolean mayLackKeys = needsKeys(call.request())
                && states.stream().anyMatch(state -> !logins.userIn(call, state).isRoot());
        return call.rejection() == Cause.PERMISSION_DENIED
                && (mayLackKeys || states.stream().anyMatch(state -> !permits(state, call)));
    }

    /** The specification decides on these when it executes them. */
    private static boolean needsKeys(Request<?> request) {
        return request instanceof KvRequest
                || request instanceof LockRequest
                || request instanceof LeaseRequest.Revoke
                || request instanceof LeaseRequest.Grant grant && grant.id() == Lease.STANDBY;
    }

    private boolean permits(State state, CallRecord<?> call) {
        Privilege needed = privilege(call);
        if (needed == Privilege.NONE || !state.store().auth().enabled()) {
            return true;
        }
        User user = logins.userIn(call, state);
        if (user == null) {
            // As in etcd, a certificate need not name an existing user for the calls that any user may make.
            return needed == Privilege.USER && call.credentials instanceof Credentials.Certificate;
        }
        return user.isRoot() || needed == Privilege.USER && permitsUser(state.store(), user, call.request());
    }

    private static boolean permitsUser(StoreView store, User user, Request<?> request) {
        return switch (request) {
            case LeaseRequest.KeepAlive keepAlive -> coversLease(store, user, keepAlive.id(), Permission.Access.WRITE);
            case LeaseRequest.Renew renew ->
                renew.ids().stream().allMatch(id -> coversLease(store, user, id, Permission.Access.WRITE));
            case LeaseRequest.TimeToLive ttl
            when ttl.withKeys() -> coversLease(store, user, ttl.id(), Permission.Access.READ);
            case LeaseRequest.ListLeases _ ->
                store.leases().stream().allMatch(it -> coversLease(store, user, it.id(), Permission.Access.READ));
            case AuthRequest.GetUser get -> get.user().equals(user.name());
            default ->
                !(request instanceof AuthRequest.GetRole get) || user.roles().contains(get.role());
        };
    }

    private static boolean coversLease(StoreView store, User user, long lease, Permission.Access access) {
        List<Permission> granted = user.roles().stream()
                .flatMap(role -> store.auth().role(role).permissions().stream())
                .filter(it -> it.access() == access || it.access() == Permission.Access.READWRITE)
                .toList();
        return store.keysOf(lease).stream()
                .allMatch(key -> granted.stream().anyMatch(it -> it.keys().contains(key)));
    }

    private static Privilege privilege(CallRecord<?> call) {
        Request<?> request = call.request();
        return switch (request) {
            case AuthRequest.GetAuthStatus _, MemberRequest.Join _ -> Privilege.NONE;
            case AuthRequest<?> _ -> {
                boolean own = request instanceof AuthRequest.GetUser || request instanceof AuthRequest.GetRole;
                yield own ? Privilege.USER : Privilege.ROOT;
            }
            case MaintenanceRequest<?> _ -> {
                boolean reads = request instanceof MaintenanceRequest.GetStatus
                        || request instanceof MaintenanceRequest.Alarm alarm && !alarm.modifies();
                yield reads ? Privilege.USER : Privilege.ROOT;
            }
            default ->
                request instanceof KvRequest.CompactAt
                                || request instanceof MemberRequest.Change
                                || request instanceof ApplicationRequest
                        ? Privilege.ROOT
                        : Privilege.USER;
        };
    }
}
