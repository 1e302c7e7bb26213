package dev.seaworthy.service.group;

import dev.seaworthy.etcd.groups.GroupsGrpc;
import dev.seaworthy.node.transport.NodeNames;
import dev.seaworthy.service.call.CallInterceptor;
import dev.seaworthy.service.protocol.CallResults;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLSession;

/**
 * Refuses every call but those of applications, unless it comes from an administrator or a host. For connections with
 * mutual TLS. Immutable.
 *
 * @param commonNames those of the administrators' certificates
 */
public record AdministratorCheck(Set<String> commonNames) implements ServerInterceptor {
    private static final Set<String> UNRESTRICTED = Stream.of(
                    GroupsGrpc.getOpenMethod(),
                    GroupsGrpc.getExecuteMethod(),
                    GroupsGrpc.getQueryMethod(),
                    GroupsGrpc.getAwaitEventsMethod(),
                    GroupsGrpc.getCloseMethod(),
                    GroupsGrpc.getListMethod(),
                    GroupsGrpc.getMembersMethod(),
                    GroupsGrpc.getHostsMethod(),
                    GroupsGrpc.getLeaderStatusMethod(),
                    GroupsGrpc.getReplicaStatusMethod(),
                    GroupsGrpc.getHostStatusMethod())
            .map(MethodDescriptor::getFullMethodName)
            .collect(Collectors.toUnmodifiableSet());

    /** @param session null for plaintext */
    boolean admits(SSLSession session) {
        return session != null
                && (commonNames.contains(CallInterceptor.commonName(session)) || NodeNames.isNode(session));
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        SSLSession session = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
        if (UNRESTRICTED.contains(call.getMethodDescriptor().getFullMethodName()) || admits(session)) {
            return next.startCall(call, headers);
        }
        return CallResults.reject(
                call,
                Status.PERMISSION_DENIED.withDescription(
                        "the certificate of '" + CallInterceptor.commonName(session) + "' may not call "
                                + call.getMethodDescriptor().getBareMethodName() + ": use that of an administrator"));
    }
}
