package dev.seaworthy.service;

import static dev.seaworthy.service.MirroredClusters.pair;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.seaworthy.etcd.AuthGrpc;
import dev.seaworthy.etcd.AuthRoleAddRequest;
import dev.seaworthy.etcd.AuthRoleGrantPermissionRequest;
import dev.seaworthy.etcd.AuthUserAddRequest;
import dev.seaworthy.etcd.AuthUserGrantRoleRequest;
import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.etcd.LeaseGrantRequest;
import dev.seaworthy.etcd.LeaseGrpc;
import dev.seaworthy.etcd.LeaseTimeToLiveRequest;
import dev.seaworthy.etcd.PutRequest;
import dev.seaworthy.etcd.RangeRequest;
import dev.seaworthy.etcd.RequestOp;
import dev.seaworthy.etcd.TxnRequest;
import dev.seaworthy.etcd.authpb.Permission;
import dev.seaworthy.service.move.Mirror;
import dev.seaworthy.service.move.MoveException;
import dev.seaworthy.service.remote.KvClient;
import io.grpc.Status;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The standby ends only when both clusters have been compared. If it does not, the message names the remedy. */
@Timeout(120)
@Tag("e2e")
class MirrorVerificationTest implements Mirror.Listener {
    private final List<String> otherPasswords = new ArrayList<>();
    private MirroredClusters clusters;

    @BeforeEach
    void begin(@TempDir Path home) throws Exception {
        clusters = new MirroredClusters(home);
    }

    @AfterEach
    void end() {
        clusters.close();
    }

    @Override
    public void onProgress(long revision, long newest) {}

    @Override
    public void onUnreachable(String reason) {}

    @Override
    public void passwordsMayDiffer(List<String> users) {
        otherPasswords.addAll(users);
    }

    @ParameterizedTest
    @CsvSource({
        "z,2,0,'\"z\" has another value'",
        "y,1,0,'\"y\" is only in the new cluster'",
        "z,1,3,'\"z\" has other revisions, another version or another lease'"
    })
    void pairsMustBeEqualAlthoughRevisionAndCountAre(String key, String value, long lease, String difference) {
        clusters.put("z", "1", 0);
        clusters.target.callMutating(KVGrpc.getPutMethod(), pair(key, value, lease));
        // The difference is not on the first page.
        TxnRequest.Builder many = TxnRequest.newBuilder();
        for (int i = 0; i < 100; i++) {
            many.addSuccess(RequestOp.newBuilder().setRequestPut(pair("k" + i, "v", 0)));
        }
        inBoth(cluster -> cluster.callMutating(KVGrpc.getTxnMethod(), many.build()));

        assertRefused(clusters.target, "at revision 6, the key " + difference);
    }

    @Test
    void theOldClusterMayChangeDuringTheComparison() throws Exception {
        AtomicBoolean isFirstPage = new AtomicBoolean(true);
        InterceptingProxy.Passage lateWrite = (request, member) -> {
            if (request instanceof RangeRequest range && range.getLimit() > 0 && isFirstPage.getAndSet(false)) {
                clusters.put("late", "1", 0);
            }
            return member.get();
        };
        try (InterceptingProxy relay = new InterceptingProxy(clusters.standby.clientAddress(), lateWrite);
                KvClient relayed = MirroredClusters.client(relay.address())) {
            assertEquals(5, follow(relayed));
        }
    }

    @Test
    void aLeaseWithAnotherTimeToLiveIsGrantedAgain() throws Exception {
        clusters.grant(8, 900);
        clusters.target.callMutating(
                LeaseGrpc.getLeaseGrantMethod(),
                LeaseGrantRequest.newBuilder().setID(8).setTTL(60).build());

        follow(clusters.target);

        var lease = clusters.target.callIdempotent(
                LeaseGrpc.getLeaseTimeToLiveMethod(),
                LeaseTimeToLiveRequest.newBuilder().setID(8).build());
        assertEquals(900, lease.getGrantedTTL());
    }

    @Test
    void changesOfUsersAndRolesAreNamedUntilTheyHaveBeenRepeated() throws Exception {
        inBoth(cluster -> cluster.callMutating(
                AuthGrpc.getRoleAddMethod(),
                AuthRoleAddRequest.newBuilder().setName("web").build()));
        var user = AuthUserAddRequest.newBuilder().setName("ann").setPassword("pw");
        var role = AuthUserGrantRoleRequest.newBuilder().setUser("ann").setRole("web");
        var permission = AuthRoleGrantPermissionRequest.newBuilder()
                .setName("web")
                .setPerm(Permission.newBuilder().setKey(ByteString.copyFromUtf8("web")));
        clusters.source.callMutating(AuthGrpc.getUserAddMethod(), user.build());
        clusters.source.callMutating(AuthGrpc.getUserGrantRoleMethod(), role.build());
        clusters.source.callMutating(AuthGrpc.getRoleGrantPermissionMethod(), permission.build());

        assertRefused(clusters.target, "role web has other permissions; user ann is only in the old cluster.");
        clusters.target.callMutating(AuthGrpc.getUserAddMethod(), user.build());
        clusters.target.callMutating(AuthGrpc.getRoleGrantPermissionMethod(), permission.build());
        assertRefused(clusters.target, "differ: user ann has other roles.");
        clusters.target.callMutating(AuthGrpc.getUserGrantRoleMethod(), role.build());

        assertEquals(4, follow(clusters.target));
        assertEquals(List.of("ann"), otherPasswords);
    }

    @ParameterizedTest
    @CsvSource({
        "INVALID_ARGUMENT,etcdserver: request is too large,--max-request-bytes",
        "RESOURCE_EXHAUSTED,gRPC message exceeds maximum size 2097152: 3000000,--max-request-bytes",
        "INVALID_ARGUMENT,etcdserver: too many operations in txn request,--max-txn-ops"
    })
    void aLimitOfTheNewClusterIsNamedAndTheImportContinuesOnceItIsRaised(Status.Code code, String reason, String option)
            throws Exception {
        PutRequest large = pair("report", "1", 0);
        clusters.source.callMutating(KVGrpc.getPutMethod(), large);
        InterceptingProxy.Passage limited = (request, member) -> {
            if (request instanceof TxnRequest) {
                throw code.toStatus().withDescription(reason).asRuntimeException();
            }
            return member.get();
        };
        try (InterceptingProxy relay = new InterceptingProxy(clusters.standby.clientAddress(), limited);
                KvClient relayed = MirroredClusters.client(relay.address())) {
            assertRefused(relayed, "\"report\", exceeds a limit of the new cluster: restart its nodes with " + option);
        }
        assertEquals(5, follow(clusters.target));
    }

    private void inBoth(Consumer<KvClient> change) {
        List.of(clusters.source, clusters.target).forEach(change);
    }

    private void assertRefused(KvClient target, String reason) {
        String message = assertThrows(MoveException.class, () -> follow(target)).getMessage();
        assertTrue(message.contains(reason), message);
    }

    private long follow(KvClient target) throws InterruptedException {
        return new Mirror(clusters.source, target, this).follow(0, false);
    }
}
