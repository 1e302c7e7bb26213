package dev.seaworthy.service.http;

import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.util.AsciiString;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Which method each path calls, and which HTTP status each failure has, as in etcd's gateway. Immutable. */
final class Routes {
    /** The second prefix is that of etcd 3.3, which later versions keep. */
    private static final List<String> PREFIXES = List.of("/v3/", "/v3beta/");

    private static final Set<String> WAIT_INDEFINITELY =
            Set.of("Watch/Watch", "Election/Observe", "Election/Campaign", "Lock/Lock");

    /**
     * maintenance/hash calls HashKV, as in etcd 3.4; its response has all fields of that of Hash. The paths under
     * groups are not etcd's.
     */
    private static final String TABLE = """
            kv/range                        KV/Range
            kv/put                          KV/Put
            kv/deleterange                  KV/DeleteRange
            kv/txn                          KV/Txn
            kv/compaction                   KV/Compact
            watch                           Watch/Watch
            lease/grant                     Lease/LeaseGrant
            lease/revoke                    Lease/LeaseRevoke
            kv/lease/revoke                 Lease/LeaseRevoke
            lease/keepalive                 Lease/LeaseKeepAlive
            lease/timetolive                Lease/LeaseTimeToLive
            kv/lease/timetolive             Lease/LeaseTimeToLive
            lease/leases                    Lease/LeaseLeases
            kv/lease/leases                 Lease/LeaseLeases
            cluster/member/add              Cluster/MemberAdd
            cluster/member/remove           Cluster/MemberRemove
            cluster/member/update           Cluster/MemberUpdate
            cluster/member/list             Cluster/MemberList
            cluster/member/promote          Cluster/MemberPromote
            maintenance/alarm               Maintenance/Alarm
            maintenance/status              Maintenance/Status
            maintenance/defragment          Maintenance/Defragment
            maintenance/hash                Maintenance/HashKV
            maintenance/hashkv              Maintenance/HashKV
            maintenance/downgrade           Maintenance/Downgrade
            maintenance/snapshot            Maintenance/Snapshot
            maintenance/transfer-leadership Maintenance/MoveLeader
            auth/enable                     Auth/AuthEnable
            auth/disable                    Auth/AuthDisable
            auth/status                     Auth/AuthStatus
            auth/authenticate               Auth/Authenticate
            auth/user/add                   Auth/UserAdd
            auth/user/get                   Auth/UserGet
            auth/user/list                  Auth/UserList
            auth/user/delete                Auth/UserDelete
            auth/user/changepw              Auth/UserChangePassword
            auth/user/grant                 Auth/UserGrantRole
            auth/user/revoke                Auth/UserRevokeRole
            auth/role/add                   Auth/RoleAdd
            auth/role/get                   Auth/RoleGet
            auth/role/list                  Auth/RoleList
            auth/role/delete                Auth/RoleDelete
            auth/role/grant                 Auth/RoleGrantPermission
            auth/role/revoke                Auth/RoleRevokePermission
            lock/lock                       Lock/Lock
            lock/unlock                     Lock/Unlock
            election/campaign               Election/Campaign
            election/proclaim               Election/Proclaim
            election/leader                 Election/Leader
            election/observe                Election/Observe
            election/resign                 Election/Resign
            groups/host/status              Groups/HostStatus
            groups/replica/status           Groups/ReplicaStatus
            """;

    /** A method that a path calls. */
    record Method<Q extends Message, R>(ServerMethodDefinition<Q, R> definition) {
        MethodDescriptor.MethodType type() {
            return definition.getMethodDescriptor().getType();
        }

        /** Any request. */
        Q form() {
            MethodDescriptor.PrototypeMarshaller<Q> requests = (MethodDescriptor.PrototypeMarshaller<Q>)
                    definition.getMethodDescriptor().getRequestMarshaller();
            return requests.getMessagePrototype();
        }
    }

    private final List<AsciiString> grpcStreams = new ArrayList<>();
    private final Map<String, String> names = new HashMap<>();
    private final Map<String, Method<?, ?>> methods = new HashMap<>();

    /** @param services those that there are; paths to others lead nowhere */
    Routes(List<ServerServiceDefinition> services) {
        TABLE.lines().map(line -> line.split(" +")).forEach(row -> names.put(row[0], row[1]));
        for (ServerServiceDefinition service : services) {
            for (ServerMethodDefinition<?, ?> method : service.getMethods()) {
                String name = method.getMethodDescriptor().getFullMethodName();
                methods.put(name.substring(name.lastIndexOf('.') + 1), methodOf(method));
                if (!method.getMethodDescriptor().getType().clientSendsOneMessage()) {
                    grpcStreams.add(AsciiString.of("/" + name));
                }
            }
        }
    }

    @SuppressWarnings({"unchecked", "rawtypes"}) // All services are generated from etcd's protocol.
    private static Method<?, ?> methodOf(ServerMethodDefinition<?, ?> definition) {
        return new Method(definition);
    }

    /** Whether calls of methods have such paths. */
    static boolean isCall(String path) {
        return PREFIXES.stream().anyMatch(path::startsWith);
    }

    /** The target of a request without its query. */
    static String pathOf(String target) {
        int query = target.indexOf('?');
        return query < 0 ? target : target.substring(0, query);
    }

    /** The method that the target of a request calls; null if it calls none that the member has. */
    Method<?, ?> methodAt(String target) {
        return isCall(target) ? method(nameOf(pathOf(target))) : null;
    }

    /** Whether the target of a request calls a method that waits for other clients, without a time limit. */
    boolean waitsIndefinitely(String target) {
        return methodAt(target) != null && WAIT_INDEFINITELY.contains(nameOf(pathOf(target)));
    }

    /** Whether a path of gRPC names a method that takes a stream of messages. */
    boolean takesGrpcStream(CharSequence path) {
        return path != null && grpcStreams.contains(AsciiString.of(path));
    }

    /** The name of the method that a path calls; null if it calls none. */
    String nameOf(String path) {
        return names.get(path.substring(path.indexOf('/', 1) + 1));
    }

    /** The method with this name; null if the member does not have it. */
    Method<?, ?> method(String name) {
        return methods.get(name);
    }

    /** The HTTP status of an answer with this outcome. */
    static HttpResponseStatus statusOf(Status outcome) {
        return switch (outcome.getCode()) {
            case OK -> HttpResponseStatus.OK;
            case CANCELLED -> HttpResponseStatus.REQUEST_TIMEOUT;
            case INVALID_ARGUMENT, OUT_OF_RANGE, FAILED_PRECONDITION -> HttpResponseStatus.BAD_REQUEST;
            case DEADLINE_EXCEEDED -> HttpResponseStatus.GATEWAY_TIMEOUT;
            case NOT_FOUND -> HttpResponseStatus.NOT_FOUND;
            case ALREADY_EXISTS, ABORTED -> HttpResponseStatus.CONFLICT;
            case PERMISSION_DENIED -> HttpResponseStatus.FORBIDDEN;
            case UNAUTHENTICATED -> HttpResponseStatus.UNAUTHORIZED;
            case RESOURCE_EXHAUSTED -> HttpResponseStatus.TOO_MANY_REQUESTS;
            case UNIMPLEMENTED -> HttpResponseStatus.NOT_IMPLEMENTED;
            case UNAVAILABLE -> HttpResponseStatus.SERVICE_UNAVAILABLE;
            case UNKNOWN, INTERNAL, DATA_LOSS -> HttpResponseStatus.INTERNAL_SERVER_ERROR;
        };
    }
}
