package dev.seaworthy.server;

import dev.seaworthy.kv.AuthState;
import dev.seaworthy.server.Route.Kind;
import dev.seaworthy.server.Route.Rule;
import dev.seaworthy.server.access.AccessRules;
import dev.seaworthy.server.api.AuthRequest;
import dev.seaworthy.server.api.Call;
import dev.seaworthy.server.api.CallListener;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.Credentials;
import dev.seaworthy.server.api.KvRequest;
import dev.seaworthy.server.api.LeaseRequest;
import dev.seaworthy.server.api.LockRequest;
import dev.seaworthy.server.api.OpenStream;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.api.Request;
import dev.seaworthy.server.auth.Authenticator;
import dev.seaworthy.server.auth.TokenLeases;
import dev.seaworthy.server.call.ActiveCall;
import dev.seaworthy.server.call.AdmissionControl;
import dev.seaworthy.server.call.ResponseBudget;
import dev.seaworthy.server.call.RetryPolicy;
import dev.seaworthy.server.call.Scope;
import dev.seaworthy.server.leader.LeaderTask;
import dev.seaworthy.server.port.ServerLimits;
import dev.seaworthy.server.read.ReplicaRead;
import dev.seaworthy.server.state.ServerContext;
import java.util.function.Consumer;

/**
 * The checks that every call passes before its handler sees it, in this order: the leader that the client requires,
 * admission control, the startup barrier, authentication, and the access rules that do not depend on the request.
 */
final class CallGate {
    private final ServerContext server;
    private final StartupBarrier startup;
    private final TokenLeases tokens;
    private final Authenticator authenticator;
    private final OpenEndedCalls openEnded;
    private final ResponseBudget budget;
    private final AdmissionControl reads;
    private final AdmissionControl writes;
    private final AdmissionControl logins;
    private boolean shuttingDown;

    CallGate(ServerContext server, StartupBarrier startup, TokenLeases tokens, SharedStallDetector stalls) {
        this.server = server;
        this.startup = startup;
        this.tokens = tokens;
        authenticator = new Authenticator(server, tokens);
        openEnded = new OpenEndedCalls(server, stalls);
        budget = new ResponseBudget(server.limits().responses());
        ServerLimits.Calls limits = server.limits().calls();
        reads = new AdmissionControl(limits.waitingMax(), limits.waitingBytesMax());
        writes = new AdmissionControl(limits.waitingMax(), limits.waitingBytesMax());
        logins = new AdmissionControl(server.limits().users().hashingWaitingMax(), limits.waitingBytesMax());
    }

    /** Starts a call, which may end at once. */
    <R> ActiveCall<R> start(Call<R> call, CallListener<R> listener, Route<Request<R>, R> route) {
        Scope scope = server.scopes().open(timeoutNanos(route.kind()), call.timeoutNanos());
        ActiveCall<R> active = new ActiveCall<>(call, listener, scope, budget);
        boolean isOpenEnded = route.kind() == Kind.STREAM || route.kind() == Kind.LOCK;
        AdmissionControl queue = queue(route.kind());
        if (shuttingDown && isOpenEnded) {
            active.reject(Cause.STOPPED);
        } else if (call.requiresLeader() && !server.followsLeader() && !mayResumeWatch(call.request())) {
            active.reject(Cause.NO_LEADER);
        } else if (queue != null && !active.tryAdmit(queue)) {
            active.reject(
                    route.kind() == Kind.LOGIN
                            ? RetryPolicy.forReconnect(Cause.TOO_MANY_REQUESTS)
                            : Cause.TOO_MANY_REQUESTS);
        } else if (needsBarrier(call, route)) {
            awaitBarrier(active, route);
        } else {
            authenticate(active, route);
        }
        return active;
    }

    private long timeoutNanos(Kind kind) {
        return switch (kind) {
            case READ, WRITE -> server.limits().calls().timeoutNanos();
            case KEEP_ALIVE -> 2 * server.limits().calls().timeoutNanos();
            case LOGIN, LOCK, LONG_READ, STREAM -> Call.NO_TIMEOUT;
        };
    }

    private AdmissionControl queue(Kind kind) {
        return switch (kind) {
            case READ, LONG_READ -> reads;
            case WRITE, LOCK -> writes;
            case LOGIN -> logins;
            case KEEP_ALIVE, STREAM -> null;
        };
    }

    /**
     * Go's client ends its watches permanently if a call that resumes them is rejected for lack of a leader. It resumes
     * them just when there is none: at a member that has started, or while the leader that it has left hands over.
     */
    private boolean mayResumeWatch(Request<?> request) {
        return (!startup.isPassed() || !openEnded.isGracePeriodOver())
                && (isWatch(request) || request instanceof AuthRequest.Authenticate);
    }

    private static boolean isWatch(Request<?> request) {
        return request == OpenStream.WATCH || request == OpenStream.WATCH_REPORTING_TOKEN;
    }

    /** While the store is full, a compaction through another member may have made space. */
    private boolean needsBarrier(Call<?> call, Route<?, ?> route) {
        return startup.isPassed()
                ? server.isStoreFull() && addsData(call.request())
                : !route.rules().contains(Rule.WITHOUT_BARRIER);
    }

    private static boolean addsData(Request<?> request) {
        return request instanceof KvRequest.Write write
                ? LeaderTask.addsData(write.operation())
                : request instanceof LeaseRequest.Grant
                        || request instanceof LockRequest.Acquire
                        || request instanceof LockRequest.Proclaim;
    }

    private <R> void awaitBarrier(ActiveCall<R> call, Route<Request<R>, R> route) {
        Consumer<Outcome<byte[]>> next = read -> {
            if (read.cause() == null) {
                call.scope().onAbort(call::reject);
                startup.pass(() -> authenticate(call, route));
            } else if (isWatch(call.call().request()) && !call.call().requiresLeader()) {
                // etcd's clients end a watch permanently if it is rejected for lack of a leader.
                call.reject(Cause.TIMED_OUT);
            } else {
                call.reject(route.kind() == Kind.STREAM ? RetryPolicy.forReconnect(read.cause()) : read.cause());
            }
        };
        if (timeoutNanos(route.kind()) == Call.NO_TIMEOUT) {
            ReplicaRead.detachedBarrier(server, next);
        } else {
            ReplicaRead.query(server, call.scope(), ReplicaRead.BARRIER, false, next);
        }
    }

    private <R> void authenticate(ActiveCall<R> call, Route<Request<R>, R> route) {
        if (call.isEnded()) {
            return;
        }
        if (route.kind() == Kind.LOGIN) {
            // Clients log in while they still send a token that has expired.
            dispatch(call, route, Credentials.Verified.ANONYMOUS);
        } else {
            authenticator.authenticate(call, caller -> dispatch(call, route, caller));
        }
    }

    private <R> void dispatch(ActiveCall<R> call, Route<Request<R>, R> route, Credentials.Verified caller) {
        Request<R> request = call.call().request();
        if (!AccessRules.permits(call, rejectionCause(request, route, caller))) {
            return;
        }
        call.authenticate(caller);
        tokens.recordUse(caller);
        if (route.kind() == Kind.STREAM || route.kind() == Kind.LOCK) {
            openEnded.add(call);
        }
        server.guard(call, () -> route.handler().accept(request, call));
    }

    private Cause rejectionCause(Request<?> request, Route<?, ?> route, Credentials.Verified caller) {
        AuthState auth = server.view().auth();
        if (shuttingDown && (route.kind() == Kind.STREAM || route.kind() == Kind.LOCK)) {
            return Cause.STOPPED;
        }
        if (caller.invalidToken() && request != OpenStream.WATCH_REPORTING_TOKEN) {
            return Cause.INVALID_TOKEN;
        }
        if (route.rules().contains(Rule.NEEDS_ROOT)) {
            return AccessRules.requireRoot(auth, caller.user());
        }
        boolean needsUser = route.rules().contains(Rule.NEEDS_USER) || request == OpenStream.KEEP_ALIVE;
        if (needsUser && auth.enabled() && caller.user() == null) {
            return Cause.NOT_AUTHENTICATED;
        }
        return server.isStoreFull() && addsData(request) ? Cause.NO_SPACE : null;
    }

    /** Called after the replica has run. */
    void afterRun() {
        openEnded.afterRun();
    }

    /** Ends the calls that could last indefinitely, and admits no more of them. */
    void shutDown() {
        shuttingDown = true;
        openEnded.shutDown();
    }

    int waitingReads() {
        return reads.count();
    }

    int admittedCalls() {
        return reads.count() + writes.count() + logins.count();
    }

    long admittedBytes() {
        return reads.bytes() + writes.bytes() + logins.bytes();
    }

    long responseBytes() {
        return budget.bytes();
    }
}
