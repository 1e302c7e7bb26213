package dev.seaworthy.service;

import static dev.seaworthy.service.AnyMethod.OK;
import static dev.seaworthy.service.AnyMethod.outcome;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.util.JsonFormat;
import io.grpc.Channel;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests which callers may use each method while authentication is enabled, over gRPC and HTTP, at the leader and at a
 * follower.
 */
@Timeout(60)
@Tag("e2e")
class AccessControlTest {
    /** In ascending order of rights. The reader and the writer have permissions for the keys that begin with k. */
    private static final List<String> CALLERS = List.of("anonymous", "guest", "reader", "writer", "root");

    private static final String USER_EMPTY = "etcdserver: user name is empty";
    private static final String DENIED = "etcdserver: permission denied";

    /**
     * The first caller that may make a call, the method, its path over HTTP, and the request. Lease 1 has the key k,
     * lease 2 has none. Requests that would change users or members name one that does not exist.
     */
    private static final String RULES = """
            reader    | KV/Range                    | kv/range                | key: 'k'
            reader    | KV/RangeStream              |                         | key: 'k'
            writer    | KV/Put                      | kv/put                  | key: 'k2'
            writer    | KV/DeleteRange              | kv/deleterange          | key: 'k2'
            reader    | KV/Txn                      | kv/txn                  | compare { key: 'k' }
            writer    | KV/Txn                      | kv/txn                  | failure { request_put { key: 'k2' } }
            root      | KV/Compact                  | kv/compaction           | revision: 1
            reader    | Watch/Watch                 | watch                   | create_request { key: 'k' }
            root      | Watch/Watch                 | watch         | create_request { key: 'k' range_end: '\\0' }
            guest     | Lease/LeaseGrant            | lease/grant             | TTL: 600
            guest     | Lease/LeaseRevoke           | lease/revoke            | ID: 9
            guest     | Lease/LeaseKeepAlive        | lease/keepalive         | ID: 2
            writer    | Lease/LeaseKeepAlive        | lease/keepalive         | ID: 1
            guest     | Lease/SeaworthyRenew        |                         | IDs: 2
            writer    | Lease/SeaworthyRenew        |                         | IDs: 2 IDs: 1
            guest     | Lease/LeaseTimeToLive       | lease/timetolive        | ID: 1
            reader    | Lease/LeaseTimeToLive       | kv/lease/timetolive     | ID: 1 keys: true
            reader    | Lease/LeaseLeases           | lease/leases            |
            guest     | Cluster/MemberList          | cluster/member/list     |
            root      | Cluster/MemberAdd           | cluster/member/add      | peerURLs: 'no URL'
            root      | Cluster/MemberRemove        | cluster/member/remove   | ID: 9
            root      | Cluster/MemberUpdate        | cluster/member/update   | ID: 9
            root      | Cluster/MemberPromote       | cluster/member/promote  | ID: 9
            guest     | Maintenance/Status          | maintenance/status      |
            guest     | Maintenance/Alarm           | maintenance/alarm       | action: GET
            root      | Maintenance/Alarm           | maintenance/alarm       | action: ACTIVATE
            root      | Maintenance/Alarm           | maintenance/alarm       | action: DEACTIVATE
            root      | Maintenance/Defragment      | maintenance/defragment  |
            root      | Maintenance/Hash            | maintenance/hash        |
            root      | Maintenance/HashKV          | maintenance/hashkv      |
            root      | Maintenance/Snapshot        | maintenance/snapshot    |
            root      | Maintenance/TakeSnapshot    |                         |
            root      | Maintenance/Downgrade       | maintenance/downgrade   |
            root      | Maintenance/MoveLeader      | maintenance/transfer-leadership |
            anonymous | Auth/Authenticate           | auth/authenticate       | name: 'guest' password: 'pw'
            anonymous | Auth/AuthStatus             | auth/status             |
            root      | Auth/AuthEnable             | auth/enable             |
            nobody    | Auth/AuthDisable            | auth/disable            |
            root      | Auth/UserAdd                | auth/user/add | name: 'guest' options { no_password: true }
            root      | Auth/UserGet                | auth/user/get           | name: 'root'
            root      | Auth/UserList               | auth/user/list          |
            root      | Auth/UserDelete             | auth/user/delete        | name: 'x'
            root      | Auth/UserChangePassword     | auth/user/changepw      | name: 'x' hashedPassword: 'HASH'
            root      | Auth/UserGrantRole          | auth/user/grant         | user: 'x' role: 'root'
            root      | Auth/UserRevokeRole         | auth/user/revoke        | name: 'x' role: 'root'
            root      | Auth/RoleAdd                | auth/role/add           | name: 'READ'
            root      | Auth/RoleGet                | auth/role/get           | role: 'x'
            root      | Auth/RoleList               | auth/role/list          |
            root      | Auth/RoleDelete             | auth/role/delete        | role: 'x'
            root      | Auth/RoleGrantPermission    | auth/role/grant         | name: 'x' perm { key: 'k' }
            root      | Auth/RoleRevokePermission   | auth/role/revoke        | role: 'x' key: 'k'
            writer    | Lock/Lock                   | lock/lock               | name: 'klock' lease: 1
            writer    | Lock/Unlock                 | lock/unlock             | key: 'klock/1'
            writer    | Election/Campaign           | election/campaign       | name: 'kvote' lease: 1
            writer    | Election/Proclaim           | election/proclaim       | leader { key: 'kvote/9' rev: 1 }
            writer    | Election/Resign             | election/resign         | leader { key: 'kvote/9' rev: 1 }
            reader    | Election/Leader             | election/leader         | name: 'kvote'
            reader    | Election/Observe            | election/observe        | name: 'kvote'
            writer    | StateMachine/Open           |                         |
            writer    | StateMachine/Execute        |               | session: 1 sequence: 1 first_unanswered: 1
            writer  | StateMachine/ExecuteVersioned | | version: 1 request {session: 1 sequence: 1 first_unanswered: 1}
            writer    | StateMachine/AwaitEvents    |                         |
            writer    | StateMachine/Query          |                         |
            writer    | StateMachine/Close          |                         | session: 1
            anonymous | Health/Check                |                         |
            anonymous | Health/Watch                |                         |
            """;

    /** @param first {@code nobody} if the test does not try root, whose call would end the test */
    record Rule(String first, String method, String path, String request) {
        boolean permits(String caller) {
            return CALLERS.contains(first) && CALLERS.indexOf(caller) >= CALLERS.indexOf(first);
        }
    }

    @TempDir
    static Path home;

    private static final Map<String, String> TOKENS = new HashMap<>();
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static Servers servers;

    static Stream<Rule> rules() {
        return RULES.replace("HASH", Users.hashed("pw"))
                .lines()
                .map(line -> line.split(" *\\| *", -1))
                .map(cells -> new Rule(cells[0], cells[1], cells[2], cells[3]));
    }

    @BeforeAll
    static void start() throws Exception {
        servers = new Servers(
                home, 3, Duration.ofSeconds(20), Optional.empty(), false, () -> new NoOpStateMachine(() -> {}));
        Channel leader = servers.channel(servers.awaitLeader());
        for (String access : List.of("READ", "READWRITE")) {
            assertEquals(OK, outcome(leader, "Auth/RoleAdd", "name: '" + access + "'"));
            String grant = "name: '" + access + "' perm { permType: " + access + " key: 'k' range_end: 'l' }";
            assertEquals(OK, outcome(leader, "Auth/RoleGrantPermission", grant));
        }
        assertEquals(OK, outcome(leader, "Auth/RoleAdd", "name: 'state-machine'"));
        assertEquals(OK, outcome(leader, "Lease/LeaseGrant", "ID: 1 TTL: 600"));
        assertEquals(OK, outcome(leader, "Lease/LeaseGrant", "ID: 2 TTL: 600"));
        assertEquals(OK, outcome(leader, "KV/Put", "key: 'k' lease: 1"));
        assertEquals(OK, outcome(leader, "Election/Campaign", "name: 'kvote' lease: 1"));
        Users.add(leader, "guest");
        Users.add(leader, "reader", "READ");
        Users.add(leader, "writer", "READWRITE", "state-machine");
        Users.enable(leader);
        for (long node = 1; node <= 3; node++) {
            // A login at a member also waits until it has applied all of this.
            for (String user : CALLERS.subList(1, CALLERS.size())) {
                TOKENS.put(user, Users.login(servers.channel(node), user, "pw"));
            }
        }
    }

    @AfterAll
    static void stop() {
        servers.close();
    }

    private static Channel as(String caller, long node) {
        String token = TOKENS.get(caller);
        return token == null ? servers.channel(node) : Users.withToken(servers.channel(node), token);
    }

    @Test
    void everyMethodHasARule() {
        assertEquals(
                AnyMethod.ALL.keySet(), new TreeSet<>(rules().map(Rule::method).toList()));
    }

    @ParameterizedTest
    @MethodSource("rules")
    void methodIsServedOnlyToCallersThatItsRulePermits(Rule rule) throws Exception {
        for (long node : List.of(servers.awaitLeader(), servers.awaitFollower())) {
            for (String caller : CALLERS) {
                if (caller.equals("root") && !rule.permits(caller)) {
                    continue;
                }
                check(rule, caller, outcome(as(caller, node), rule.method(), rule.request()));
                if (!rule.path().isEmpty()) {
                    check(rule, caller, post(rule, caller, node));
                }
            }
        }
    }

    private static void check(Rule rule, String caller, String outcome) {
        String message = rule + " by " + caller + ": " + outcome;
        if (rule.permits(caller)) {
            assertFalse(Stream.of(USER_EMPTY, DENIED, "invalid auth token").anyMatch(outcome::contains), message);
        } else {
            assertTrue(outcome.contains(caller.equals("anonymous") ? USER_EMPTY : DENIED), message);
        }
    }

    /** Returns the first line of the response. */
    private static String post(Rule rule, String caller, long node) throws Exception {
        String json = JsonFormat.printer().print(AnyMethod.request(rule.method(), rule.request()));
        HttpRequest.Builder request = HttpRequest.newBuilder(
                        URI.create("http://" + servers.address(node) + "/v3/" + rule.path()))
                .POST(HttpRequest.BodyPublishers.ofString(json));
        if (TOKENS.containsKey(caller)) {
            request.header("Authorization", "Bearer " + TOKENS.get(caller));
        }
        try (Stream<String> lines =
                HTTP.send(request.build(), BodyHandlers.ofLines()).body()) {
            return lines.findFirst().orElseThrow();
        }
    }

    @Test
    void leaseIsRevokedOnlyByAUserWhoMayWriteItsKeys() throws Exception {
        assertEquals(DENIED, outcome(as("reader", servers.awaitFollower()), "Lease/LeaseRevoke", "ID: 1"));
    }

    @Test
    void openKeepAliveStreamEndsWhenItsLeaseGetsAKeyThatTheUserMayNotWrite() throws Exception {
        long follower = servers.awaitFollower();
        assertEquals(OK, outcome(as("guest", follower), "Lease/LeaseGrant", "ID: 3 TTL: 600"));
        var stream = AnyMethod.start(as("guest", follower), "Lease/LeaseKeepAlive", "ID: 3");
        assertEquals(OK, stream.next());

        assertEquals(OK, outcome(as("root", follower), "KV/Put", "key: 'k3' lease: 3"));
        stream.send("ID: 3");
        assertEquals(DENIED, stream.next());
    }
}
