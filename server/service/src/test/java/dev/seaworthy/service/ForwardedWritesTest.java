package dev.seaworthy.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.TextFormat;
import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.etcd.TxnRequest;
import dev.seaworthy.etcd.TxnResponse;
import io.grpc.Channel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Writes through a follower, which reach the leader in frames. */
@Timeout(60)
@Tag("e2e")
class ForwardedWritesTest {
    private static final String TRANSACTION = """
            compare { key: 'a' target: VALUE result: NOT_EQUAL value: 'x' }
            compare { key: 'a' range_end: 'c' target: MOD result: GREATER mod_revision: 1 }
            compare { key: 'a' target: CREATE result: LESS create_revision: 99 }
            compare { key: 'a' target: LEASE result: EQUAL lease: 0 }
            compare { key: 'a' target: VERSION result: EQUAL version: 1 }
            success { request_put { key: 'a' ignore_value: true ignore_lease: true prev_kv: true } }
            success { request_range { key: 'a' range_end: 'z' limit: 1 keys_only: true sort_target: MOD sort_order: DESCEND } }
            success { request_txn { success { request_delete_range { key: 'b' prev_kv: true } } } }
            failure { request_range { key: 'a' revision: 2 count_only: true min_mod_revision: 1 max_mod_revision: 2
                                      min_create_revision: 3 max_create_revision: 4 } }
            """;

    /** Method, request, and the outcome if it is no success. */
    private static final List<List<String>> WRITES = List.of(
            List.of("KV/Put", "key: 'a' value: '1'"),
            List.of("KV/Put", "key: 'a' lease: 5", "etcdserver: requested lease not found"),
            List.of("Lease/LeaseGrant", "ID: 5 TTL: 60"),
            List.of("Lease/LeaseGrant", "ID: 5 TTL: 60", "etcdserver: lease already exists"),
            List.of("Lease/LeaseKeepAlive", "ID: 5"),
            List.of("KV/Put", "key: 'b' value: '2' lease: 5"),
            List.of("Lock/Lock", "name: 'lock' lease: 5"),
            List.of("KV/DeleteRange", "key: 'nothing'"),
            List.of("KV/Compact", "revision: 2"),
            List.of("Cluster/MemberAdd", "peerURLs: 'http://127.0.0.1:1' isLearner: true"),
            List.of("Cluster/MemberUpdate", "ID: 3 diskID: 9"),
            List.of("Cluster/MemberUpdate", "ID: 3 name: 'three'"),
            List.of(
                    "Cluster/MemberPromote",
                    "ID: 3",
                    "etcdserver: can only promote a learner member which is in sync with leader"),
            List.of("Cluster/MemberRemove", "ID: 3"),
            List.of("Auth/UserAdd", "name: 'ann' options { no_password: true }"),
            List.of("Auth/UserChangePassword", "name: 'ann' password: 'pw'"),
            List.of("Auth/RoleAdd", "name: 'r'"),
            List.of("Auth/RoleGrantPermission", "name: 'r' perm { key: 'a' range_end: 'c' }"),
            List.of("Auth/RoleRevokePermission", "role: 'r' key: 'a' range_end: 'c'"),
            List.of("Auth/UserGrantRole", "user: 'ann' role: 'r'"),
            List.of("Auth/UserRevokeRole", "name: 'ann' role: 'r'"),
            List.of("Auth/RoleDelete", "role: 'r'"),
            List.of("Auth/UserDelete", "name: 'ann'"),
            List.of("Auth/UserAdd", "name: 'root' password: 'pw'"),
            List.of("Auth/UserGrantRole", "user: 'root' role: 'root'"),
            List.of("Auth/AuthEnable", ""),
            List.of("KV/Put", "key: 'a'", "etcdserver: user name is empty"));

    @TempDir
    Path home;

    @Test
    void everyKindOfWriteReachesTheLeader() throws Exception {
        try (Servers servers = new Servers(home, 2, Duration.ofSeconds(20))) {
            long leader = servers.awaitLeader();
            long follower = 3 - leader;
            servers.stop(follower);
            // It never comes to lead.
            servers.start(follower, it -> it.electionTimeout = Duration.ofMinutes(1), null);
            for (List<String> write : WRITES) {
                assertEquals(
                        write.size() > 2 ? write.get(2) : AnyMethod.OK,
                        AnyMethod.outcome(servers.channel(follower), write.get(0), write.get(1)),
                        write.toString());
            }

            Channel root = servers.as("root", follower);
            TxnResponse response = KVGrpc.newBlockingStub(root).txn(TextFormat.parse(TRANSACTION, TxnRequest.class));
            assertTrue(response.getSucceeded());
            assertEquals(follower, response.getHeader().getMemberId());
            assertEquals(
                    "1",
                    response.getResponses(0)
                            .getResponsePut()
                            .getPrevKv()
                            .getValue()
                            .toStringUtf8());
            assertEquals(
                    "a",
                    response.getResponses(1)
                            .getResponseRange()
                            .getKvs(0)
                            .getKey()
                            .toStringUtf8());
            assertEquals(
                    5,
                    response.getResponses(2)
                            .getResponseTxn()
                            .getResponses(0)
                            .getResponseDeleteRange()
                            .getPrevKvs(0)
                            .getLease());
            assertEquals(AnyMethod.OK, AnyMethod.outcome(root, "Lease/LeaseRevoke", "ID: 5"));
            assertEquals(AnyMethod.OK, AnyMethod.outcome(root, "Auth/AuthDisable", ""));
        }
    }
}
