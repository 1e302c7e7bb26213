package dev.seaworthy.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import com.google.protobuf.ByteString;
import dev.seaworthy.client.Credentials;
import dev.seaworthy.etcd.AuthEnableRequest;
import dev.seaworthy.etcd.AuthGrpc;
import dev.seaworthy.etcd.AuthRoleAddRequest;
import dev.seaworthy.etcd.AuthRoleGrantPermissionRequest;
import dev.seaworthy.etcd.AuthRoleRevokePermissionRequest;
import dev.seaworthy.etcd.AuthUserAddRequest;
import dev.seaworthy.etcd.AuthUserChangePasswordRequest;
import dev.seaworthy.etcd.AuthUserGrantRoleRequest;
import dev.seaworthy.etcd.ClusterGrpc;
import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.etcd.LeaseGrpc;
import dev.seaworthy.etcd.MemberRemoveRequest;
import dev.seaworthy.etcd.PutRequest;
import dev.seaworthy.etcd.RangeRequest;
import dev.seaworthy.etcd.SeaworthyRenewRequest;
import dev.seaworthy.etcd.WatchCreateRequest;
import dev.seaworthy.etcd.authpb.Permission;
import dev.seaworthy.etcd.election.ElectionGrpc;
import dev.seaworthy.etcd.election.LeaderKey;
import dev.seaworthy.etcd.election.LeaderRequest;
import dev.seaworthy.etcd.election.ProclaimRequest;
import dev.seaworthy.etcd.lock.LockGrpc;
import dev.seaworthy.etcd.lock.LockRequest;
import dev.seaworthy.etcd.lock.UnlockRequest;
import dev.seaworthy.kv.AuthCommand;
import dev.seaworthy.kv.AuthState;
import dev.seaworthy.kv.Identity;
import dev.seaworthy.kv.KvCommand;
import dev.seaworthy.kv.codec.KvCodec;
import dev.seaworthy.kv.store.KvStateMachine;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.node.transport.TlsFiles;
import dev.seaworthy.server.access.Tokens;
import dev.seaworthy.server.api.Credentials.Token;
import dev.seaworthy.service.remote.KvClient;
import dev.seaworthy.service.remote.KvClientException;
import dev.seaworthy.service.remote.KvSession;
import dev.seaworthy.service.remote.KvWatch;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests users and passwords with three members, in which ann may read and write the keys under a/. */
@Timeout(value = 120, unit = TimeUnit.SECONDS)
@Tag("e2e")
class AuthTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final ByteString OWN = ByteString.copyFromUtf8("a/");
    private static final ByteString OWN_END = ByteString.copyFromUtf8("a0");

    @TempDir
    static Path home;

    private static Servers servers;
    private static Certificates certificates;
    private static TlsFiles files;
    private static KvClient root;

    @BeforeAll
    static void start() throws Exception {
        certificates = new Certificates(home.resolve("ca"));
        files = certificates.certificate("member", "ip:127.0.0.1", "-1H");
        servers = new Servers(home.resolve("c"), 3, TIMEOUT, Optional.of(files), true);
        servers.awaitLeader();
        root = client("root", "secret");
        addUser("root", "secret", "root");
        root.callMutating(
                AuthGrpc.getRoleAddMethod(),
                AuthRoleAddRequest.newBuilder().setName("own").build());
        permit(OWN, OWN_END);
        addUser("ann", "pw", "own");
        root.callMutating(AuthGrpc.getAuthEnableMethod(), AuthEnableRequest.getDefaultInstance());
    }

    @AfterAll
    static void stop() {
        root.close();
        servers.close();
    }

    private static KvClient client(String user, String password) throws Exception {
        return client(servers.addresses(), TlsFiles.trusting(files.authorities()), new Credentials(user, password));
    }

    private static KvClient client(List<HostPort> endpoints, TlsFiles tls, Credentials credentials) throws Exception {
        return new KvClient(endpoints, Optional.of(tls), TIMEOUT, Optional.ofNullable(credentials));
    }

    private static void addUser(String name, String password, String role) {
        root.callMutating(
                AuthGrpc.getUserAddMethod(),
                AuthUserAddRequest.newBuilder()
                        .setName(name)
                        .setPassword(password)
                        .build());
        root.callMutating(
                AuthGrpc.getUserGrantRoleMethod(),
                AuthUserGrantRoleRequest.newBuilder()
                        .setUser(name)
                        .setRole(role)
                        .build());
    }

    private static void permit(ByteString first, ByteString end) {
        root.callMutating(
                AuthGrpc.getRoleGrantPermissionMethod(),
                AuthRoleGrantPermissionRequest.newBuilder()
                        .setName("own")
                        .setPerm(Permission.newBuilder()
                                .setPermType(Permission.Type.READWRITE)
                                .setKey(first)
                                .setRangeEnd(end))
                        .build());
    }

    private static void put(KvClient client, String key) {
        client.callMutating(
                KVGrpc.getPutMethod(),
                PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build());
    }

    private static void refused(String why, Runnable call) {
        KvClientException refusal = assertThrows(KvClientException.class, call::run);
        assertEquals(KvClientException.Kind.REFUSED, refusal.kind());
        assertTrue(refusal.getMessage().contains(why), refusal::getMessage);
    }

    @Test
    void aUserDoesWhatItsRolesPermitAtEveryMember() throws Exception {
        for (HostPort member : servers.addresses()) {
            try (KvClient ann =
                    client(List.of(member), TlsFiles.trusting(files.authorities()), new Credentials("ann", "pw"))) {
                put(ann, "a/1");
                refused("permission denied", () -> put(ann, "b"));
                RangeRequest all = RangeRequest.newBuilder()
                        .setKey(ByteString.copyFrom(new byte[1]))
                        .setRangeEnd(ByteString.copyFrom(new byte[1]))
                        .build();
                refused("permission denied", () -> ann.callIdempotent(KVGrpc.getRangeMethod(), all));
                MemberRemoveRequest removal =
                        MemberRemoveRequest.newBuilder().setID(1).build();
                refused("permission denied", () -> ann.callMutating(ClusterGrpc.getMemberRemoveMethod(), removal));
            }
        }
    }

    @Test
    void missingOrWrongCredentialsAreRefused() throws Exception {
        try (KvClient nobody = client(servers.addresses(), TlsFiles.trusting(files.authorities()), null);
                KvClient wrong = client("ann", "wrong");
                KvClient unknown = client("eve", "pw")) {
            refused("user name is empty", () -> put(nobody, "a/1"));
            refused("invalid user ID or password", () -> put(wrong, "a/1"));
            refused("invalid user ID or password", () -> put(unknown, "a/1"));
        }
    }

    @Test
    void theCommonNameOfACertificateIsAUser() throws Exception {
        TlsFiles ofBob = certificates.certificate("bob", "", "-1H");
        for (HostPort member : servers.addresses()) {
            try (KvClient bob = client(List.of(member), ofBob, null)) {
                refused("permission denied", () -> put(bob, "a/bob"));
            }
        }
        try (KvClient bob = client(servers.addresses(), ofBob, null)) {
            addUser("bob", "", "own");
            put(bob, "a/bob");
        }
    }

    @Test
    void aNewPasswordEndsTokensAndAClientThatKnowsItLogsInAgain() throws Exception {
        addUser("cid", "old", "own");
        try (KvClient old = client("cid", "old");
                KvClient fresh = client("cid", "new")) {
            put(old, "a/cid");
            refused("invalid user ID or password", () -> put(fresh, "a/cid"));
            root.callMutating(
                    AuthGrpc.getUserChangePasswordMethod(),
                    AuthUserChangePasswordRequest.newBuilder()
                            .setName("cid")
                            .setPassword("new")
                            .build());
            refused("invalid user ID or password", () -> put(old, "a/cid"));
            put(fresh, "a/cid");
        }
    }

    @Test
    void aWatchEndsWithItsPermission() throws Exception {
        ByteString key = ByteString.copyFromUtf8("w");
        permit(key, ByteString.EMPTY);
        try (KvClient ann = client("ann", "pw")) {
            CompletableFuture<Void> first = new CompletableFuture<>();
            KvWatch watch =
                    ann.watch(WatchCreateRequest.newBuilder().setKey(key).build(), response -> {
                        first.complete(null);
                        return true;
                    });
            while (!first.isDone()) {
                put(root, "w"); // the watch may begin later than the first of them
            }
            root.callMutating(
                    AuthGrpc.getRoleRevokePermissionMethod(),
                    AuthRoleRevokePermissionRequest.newBuilder()
                            .setRole("own")
                            .setKey(key)
                            .build());
            ExecutionException end =
                    assertThrows(ExecutionException.class, () -> watch.end().get(60, TimeUnit.SECONDS));
            assertTrue(end.getMessage().contains("permission denied"), end::getMessage);
        }
    }

    @Test
    void locksAndElectionsNeedThePermissionForTheKeysUnderTheirName() throws Exception {
        ByteString own = ByteString.copyFromUtf8("a/line");
        ByteString other = ByteString.copyFromUtf8("line");
        List<HostPort> follower = List.of(servers.address(servers.awaitFollower()));
        try (KvClient ann = client(follower, TlsFiles.trusting(files.authorities()), new Credentials("ann", "pw"));
                KvSession anns = ann.session(TIMEOUT);
                KvSession roots = root.session(TIMEOUT)) {
            anns.release(anns.lock(own));
            anns.release(anns.campaign(own, own));
            LockRequest withoutLease = LockRequest.newBuilder().setName(own).build();
            unlock(ann, ann.callMutating(LockGrpc.getLockMethod(), withoutLease).getKey());
            SeaworthyRenewRequest renewal =
                    SeaworthyRenewRequest.newBuilder().addIDs(anns.lease()).build();
            assertTrue(ann.callIdempotent(LeaseGrpc.getSeaworthyRenewMethod(), renewal)
                            .getTTLs(0)
                    > 0);

            KvSession.Held held = roots.campaign(other, other);
            LeaderRequest who = LeaderRequest.newBuilder().setName(other).build();
            ProclaimRequest proclamation = ProclaimRequest.newBuilder()
                    .setLeader(LeaderKey.newBuilder().setKey(held.key()).setRev(held.revision()))
                    .build();
            refused("permission denied", () -> anns.lock(other));
            refused("permission denied", () -> anns.campaign(other, other));
            refused("permission denied", () -> anns.release(held));
            refused("permission denied", () -> unlock(ann, held.key()));
            refused("permission denied", () -> ann.callMutating(ElectionGrpc.getProclaimMethod(), proclamation));
            refused("permission denied", () -> ann.callIdempotent(ElectionGrpc.getLeaderMethod(), who));
            KvClientException unobserved = assertThrows(
                    KvClientException.class,
                    () -> ann.read(ElectionGrpc.getObserveMethod(), who, told -> fail("ann is told " + told)));
            assertTrue(unobserved.getMessage().contains("permission denied"), unobserved::getMessage);
        }
    }

    private static void unlock(KvClient client, ByteString key) {
        client.callMutating(
                LockGrpc.getUnlockMethod(),
                UnlockRequest.newBuilder().setKey(key).build());
    }

    @Test
    void jetcdLogsInWithUserAndPassword() throws Exception {
        try (Servers plain = new Servers(home.resolve("plain"), 1, TIMEOUT)) {
            plain.awaitLeader();
            String url = "http://" + plain.address(1);
            try (Client first = Client.builder().endpoints(url).build()) {
                first.getAuthClient().userAdd(bytes("root"), bytes("pw")).get();
                first.getAuthClient()
                        .userGrantRole(bytes("root"), bytes("root"))
                        .get();
                first.getAuthClient().authEnable().get();
                assertThrows(
                        ExecutionException.class,
                        () -> first.getKVClient().get(bytes("k")).get());
            }
            try (Client user = Client.builder()
                    .endpoints(url)
                    .user(bytes("root"))
                    .password(bytes("pw"))
                    .build()) {
                user.getKVClient().put(bytes("k"), bytes("v")).get();
                assertEquals(1, user.getKVClient().get(bytes("k")).get().getCount());
                assertEquals(
                        List.of("root"), user.getAuthClient().userList().get().getUsers());
            }
        }
    }

    @Test
    void aTokenIsValidOnlyForItsUserItsTimeAndItsSecret() {
        AuthState auth = auth("one");
        long now = TimeUnit.DAYS.toNanos(1);
        Token token = Tokens.issue(new Identity("root", 2), auth, now, 60);
        long end = now + TimeUnit.SECONDS.toNanos(60);
        assertEquals(new Identity("root", 2), Tokens.verifyIgnoringExpiry(token, auth));
        assertTrue(Tokens.leftNanos(token, end) > 0);
        assertEquals(0, Tokens.leftNanos(token, end + TimeUnit.SECONDS.toNanos(1)));
        assertEquals(null, Tokens.verifyIgnoringExpiry(token, auth("other")));
        assertEquals(null, Tokens.verifyIgnoringExpiry(new Token(token.text().replace(".2.", ".3.")), auth));
        assertEquals(null, Tokens.verifyIgnoringExpiry(new Token("nonsense"), auth));
        assertEquals(null, Tokens.verifyIgnoringExpiry(new Token(""), auth));
        Token outdated = Tokens.issue(new Identity("root", 3), auth, now, 60);
        assertNotEquals(token, outdated);
        assertEquals(null, Tokens.verifyIgnoringExpiry(outdated, auth));
    }

    private static AuthState auth(String secret) {
        KvStateMachine store = new KvStateMachine();
        List<KvCommand> commands = List.of(
                new AuthCommand.AddUser("root", ""),
                new AuthCommand.GrantRole("root", "root"),
                new AuthCommand.Enable(secret.getBytes(StandardCharsets.UTF_8)));
        for (int i = 0; i < commands.size(); i++) {
            store.apply(i + 1, 0, KvCodec.encode(commands.get(i)));
        }
        return store.view().auth();
    }

    private static ByteSequence bytes(String text) {
        return ByteSequence.from(text, StandardCharsets.UTF_8);
    }
}
