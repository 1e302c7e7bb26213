package dev.seaworthy.server;

import dev.seaworthy.server.Route.Kind;
import dev.seaworthy.server.Route.Rule;
import dev.seaworthy.server.api.ApplicationRequest;
import dev.seaworthy.server.api.AuthRequest;
import dev.seaworthy.server.api.KvRequest;
import dev.seaworthy.server.api.LeaseRequest;
import dev.seaworthy.server.api.LockRequest;
import dev.seaworthy.server.api.MaintenanceRequest;
import dev.seaworthy.server.api.MemberRequest;
import dev.seaworthy.server.api.OpenStream;
import dev.seaworthy.server.api.Request;
import dev.seaworthy.server.auth.AuthHandler;
import dev.seaworthy.server.auth.PasswordHandler;
import dev.seaworthy.server.call.ActiveCall;
import dev.seaworthy.server.kv.ApplicationHandler;
import dev.seaworthy.server.kv.EventHandler;
import dev.seaworthy.server.kv.KvHandler;
import dev.seaworthy.server.lease.LeaseHandler;
import dev.seaworthy.server.lock.LockHandler;
import dev.seaworthy.server.maintenance.MaintenanceHandler;
import dev.seaworthy.server.membership.MemberHandler;
import dev.seaworthy.server.read.QueryExecutor;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/** The table of all requests: how each is admitted, and which handler serves it. */
final class Router {
    private final Map<Class<?>, Route<?, ?>> routes = new LinkedHashMap<>();

    /** Returns the route of a request. */
    @SuppressWarnings("unchecked") // add() files every route under the class of its own requests.
    <R> Route<Request<R>, R> of(Request<R> request) {
        return (Route<Request<R>, R>) routes.get(request.getClass());
    }

    /** Whether every request of a type has a route; a new one must not be forgotten here. */
    boolean covers(Class<?> type) {
        return type.isInterface()
                ? Arrays.stream(type.getPermittedSubclasses()).allMatch(this::covers)
                : routes.containsKey(type);
    }

    private <Q extends Request<R>, R> void add(
            Class<? extends Q> type, Kind kind, BiConsumer<Q, ActiveCall<R>> handler, Rule... rules) {
        Set<Rule> all = EnumSet.noneOf(Rule.class);
        all.addAll(Arrays.asList(rules));
        routes.put(type, new Route<>(kind, all, handler));
    }

    void addKeys(KvHandler kv, QueryExecutor queries) {
        add(KvRequest.Write.class, Kind.WRITE, kv::write);
        add(KvRequest.CompactAt.class, Kind.WRITE, kv::compact, Rule.NEEDS_ROOT);
        routes.put(
                KvRequest.Read.class,
                new Route<KvRequest.Read<Object>, Object>(Kind.READ, EnumSet.noneOf(Rule.class), queries::read));
    }

    void addApplication(ApplicationHandler application, EventHandler events) {
        add(ApplicationRequest.Submit.class, Kind.WRITE, application::submit);
        add(ApplicationRequest.Query.class, Kind.READ, application::query);
        add(ApplicationRequest.AwaitEvents.class, Kind.STREAM, events::await);
    }

    void addLeases(LeaseHandler leases) {
        add(LeaseRequest.Grant.class, Kind.WRITE, leases::grant);
        add(LeaseRequest.Revoke.class, Kind.WRITE, leases::revoke);
        add(LeaseRequest.KeepAlive.class, Kind.KEEP_ALIVE, leases::keepAlive);
        add(LeaseRequest.Renew.class, Kind.WRITE, leases::renew);
        add(LeaseRequest.TimeToLive.class, Kind.READ, leases::timeToLive, Rule.NEEDS_USER);
        add(LeaseRequest.ListLeases.class, Kind.READ, leases::list);
    }

    void addLocks(LockHandler locks) {
        add(LockRequest.Acquire.class, Kind.LOCK, locks::acquire);
        add(LockRequest.Proclaim.class, Kind.WRITE, locks::proclaim);
        add(LockRequest.Resign.class, Kind.WRITE, locks::resign);
        add(LockRequest.GetLeader.class, Kind.READ, locks::getLeader);
        add(LockRequest.AwaitLeader.class, Kind.STREAM, locks::awaitLeader);
    }

    void addUsers(AuthHandler auth, PasswordHandler passwords) {
        add(AuthRequest.Authenticate.class, Kind.LOGIN, passwords::authenticate, Rule.WITHOUT_BARRIER);
        add(AuthRequest.AddUser.class, Kind.WRITE, passwords::addUser);
        add(AuthRequest.ChangePassword.class, Kind.WRITE, passwords::changePassword);
        add(AuthRequest.Enable.class, Kind.WRITE, auth::enable);
        add(AuthRequest.Change.class, Kind.WRITE, auth::change);
        add(AuthRequest.GetAuthStatus.class, Kind.READ, auth::getStatus);
        add(AuthRequest.GetUser.class, Kind.READ, auth::getUser);
        add(AuthRequest.GetRole.class, Kind.READ, auth::getRole);
        add(AuthRequest.ListUsers.class, Kind.READ, auth::listUsers);
        add(AuthRequest.ListRoles.class, Kind.READ, auth::listRoles);
    }

    void addMembers(MemberHandler members) {
        add(MemberRequest.ListMembers.class, Kind.READ, members::list, Rule.WITHOUT_BARRIER, Rule.NEEDS_USER);
        add(MemberRequest.Join.class, Kind.WRITE, members::join);
        add(MemberRequest.Add.class, Kind.WRITE, members::change, Rule.NEEDS_ROOT);
        add(MemberRequest.Remove.class, Kind.WRITE, members::change, Rule.NEEDS_ROOT);
        add(MemberRequest.Promote.class, Kind.WRITE, members::change, Rule.NEEDS_ROOT);
        add(MemberRequest.Update.class, Kind.WRITE, members::change, Rule.NEEDS_ROOT);
        add(MemberRequest.Rebind.class, Kind.WRITE, members::change, Rule.NEEDS_ROOT);
    }

    void addMaintenance(MaintenanceHandler member, StartupBarrier startup) {
        add(
                MaintenanceRequest.GetStatus.class,
                Kind.READ,
                (request, call) -> member.getStatus(call, !startup.isPassed()),
                Rule.WITHOUT_BARRIER,
                Rule.NEEDS_USER);
        add(MaintenanceRequest.Alarm.class, Kind.READ, member::alarm, Rule.WITHOUT_BARRIER, Rule.NEEDS_USER);
        add(MaintenanceRequest.Admit.class, Kind.READ, member::admit, Rule.WITHOUT_BARRIER);
        add(MaintenanceRequest.CheckRoot.class, Kind.READ, member::checkRoot);
        add(MaintenanceRequest.MoveLeader.class, Kind.LONG_READ, member::moveLeader);
        add(MaintenanceRequest.TakeSnapshot.class, Kind.LONG_READ, member::takeSnapshot);
        add(MaintenanceRequest.Capture.class, Kind.LONG_READ, member::capture);
    }

    void addStreams() {
        this.<OpenStream, Void>add(OpenStream.class, Kind.STREAM, (stream, call) -> call.openStream());
    }
}
