package dev.seaworthy.torture.workload;

import com.google.protobuf.ByteString;
import dev.seaworthy.etcd.AuthGrpc;
import dev.seaworthy.etcd.AuthRoleGrantPermissionRequest;
import dev.seaworthy.etcd.AuthRoleRevokePermissionRequest;
import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.etcd.authpb.Permission;
import dev.seaworthy.service.remote.KvClient;
import dev.seaworthy.torture.workload.AccessOracle.Result;
import java.util.function.BooleanSupplier;

/**
 * Grants a user access to a key and revokes it, and has that user and an anonymous client try the key in between.
 *
 * <p>Each round uses a new key, and ends at a change of permissions that is not acknowledged, because that change may
 * still take effect at any time.
 */
final class UserWorkload implements Workload {
    private static final String ROLE = Accounts.TENANT.user();
    private static final long PAUSE_MILLIS = 200;

    private final Connections root;
    private final Connections tenant;
    private final Connections anonymous;
    private final AccessOracle oracle;
    private final WriteOracle writes;
    private long rounds;
    private long values;

    UserWorkload(Connections root, Connections tenant, Connections anonymous, AccessOracle oracle, WriteOracle writes) {
        this.root = root;
        this.tenant = tenant;
        this.anonymous = anonymous;
        this.oracle = oracle;
        this.writes = writes;
    }

    @Override
    public void runOnce(BooleanSupplier stopping) {
        String key = "users/" + rounds++;
        ByteString bytes = ByteString.copyFromUtf8(key);
        Permission.Builder permission = Permission.newBuilder().setKey(bytes).setPermType(Permission.Type.READWRITE);
        root.write(
                AuthGrpc.getRoleGrantPermissionMethod(),
                AuthRoleGrantPermissionRequest.newBuilder()
                        .setName(ROLE)
                        .setPerm(permission)
                        .build());
        access(tenant.any(), ROLE, key, true);
        access(anonymous.any(), "an anonymous client", key, false);
        root.write(
                AuthGrpc.getRoleRevokePermissionMethod(),
                AuthRoleRevokePermissionRequest.newBuilder()
                        .setRole(ROLE)
                        .setKey(bytes)
                        .build());
        access(tenant.any(), ROLE, key, false);
        CommonRequests.pause(PAUSE_MILLIS);
    }

    private void access(KvClient client, String user, String key, boolean permitted) {
        Result read = Result.of(() -> client.callIdempotent(KVGrpc.getRangeMethod(), CommonRequests.get(key)));
        oracle.observed("a read of " + key + " by " + user, permitted, read);
        String value = Long.toString(values++);
        Result write = Result.of(() -> client.callMutating(
                KVGrpc.getPutMethod(), CommonRequests.put(key, value).build()));
        oracle.observed("a write of " + key + " by " + user, permitted, write);
        // Without permission, a write must not take effect even if its outcome is unknown.
        if (write != Result.UNKNOWN || !permitted) {
            writes.outcome(key, value, write == Result.SUCCEEDED);
        }
    }
}
