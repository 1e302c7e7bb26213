package dev.seaworthy.service.grpc;

import dev.seaworthy.etcd.WatchGrpc;
import dev.seaworthy.etcd.WatchRequest;
import dev.seaworthy.etcd.WatchResponse;
import dev.seaworthy.etcd.groups.GroupsGrpc;
import io.grpc.HandlerRegistry;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import java.util.Set;
import java.util.function.Function;

/** Answers calls to methods that are not implemented here with an explanation. */
public final class UnimplementedMethods extends HandlerRegistry {
    private static final Set<String> SERVICES =
            Set.of("etcdserverpb.Auth", "etcdserverpb.Maintenance", "etcdserverpb.KV", "etcdserverpb.Cluster");

    /** For a method of a service that the server offers. */
    public static final Status REFUSAL =
            Status.UNIMPLEMENTED.withDescription("seaworthy: this method of the service is not there");

    private static final Status NO_STORE = Status.UNIMPLEMENTED.withDescription(
            "seaworthy: this RaftServer does not serve the key-value store: build it with keyValueStore");

    private static final Status ONE_GROUP =
            Status.UNIMPLEMENTED.withDescription("seaworthy: this member runs a single group, and is no GroupServer:"
                    + " omit --group, or use StateMachineClient");
    private static final Status MANY_GROUPS = Status.UNIMPLEMENTED.withDescription(
            "seaworthy: this is a GroupServer, without a key-value store: use a command with --group (0 for the"
                    + " hosts), or GroupClient");

    /** The refusal for each service; null for one that gRPC itself reports as unknown. */
    private final Function<String, Status> refusals;

    /** @param disabled the names of the store's services, if the member does not offer them */
    public UnimplementedMethods(Set<String> disabled) {
        this(service -> refusalOfMember(service, disabled));
    }

    private UnimplementedMethods(Function<String, Status> refusals) {
        this.refusals = refusals;
    }

    /** For a host of many groups. */
    public static UnimplementedMethods ofHost() {
        return new UnimplementedMethods(service -> service.equals(GroupsGrpc.SERVICE_NAME) ? REFUSAL : MANY_GROUPS);
    }

    private static Status refusalOfMember(String service, Set<String> disabled) {
        if (service.equals(GroupsGrpc.SERVICE_NAME)) {
            return ONE_GROUP;
        }
        return disabled.contains(service) ? NO_STORE : SERVICES.contains(service) ? REFUSAL : null;
    }

    @Override
    public ServerMethodDefinition<?, ?> lookupMethod(String method, String authority) {
        String service = MethodDescriptor.extractFullServiceName(method);
        Status refusal = service == null ? null : refusals.apply(service);
        if (refusal == null) {
            return null;
        }
        // The type of Watch matches any method, however many messages it sends. None is requested, so none is decoded.
        MethodDescriptor<WatchRequest, WatchResponse> any =
                WatchGrpc.getWatchMethod().toBuilder().setFullMethodName(method).build();
        return ServerMethodDefinition.create(any, (call, headers) -> {
            call.close(refusal, new Metadata());
            return new ServerCall.Listener<>() {};
        });
    }
}
