package dev.seaworthy.service;

import static dev.seaworthy.service.AnyMethod.OK;
import static dev.seaworthy.service.AnyMethod.outcome;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.etcd.MaintenanceGrpc;
import dev.seaworthy.etcd.SnapshotRequest;
import io.grpc.Channel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.security.crypto.bcrypt.BCrypt;

/** Setting and checking passwords, through a follower. */
@Timeout(60)
@Tag("e2e")
class PasswordTest {
    private static final String FAILED = "etcdserver: authentication failed, invalid user ID or password";

    @TempDir
    static Path home;

    private static Servers servers;
    private static Channel member;
    private static Channel root;

    @BeforeAll
    static void start() throws Exception {
        servers = new Servers(home, 2, Duration.ofSeconds(20));
        member = servers.channel(servers.awaitFollower());
        Users.enable(member);
        root = Users.withToken(member, Users.login(member, "root", "pw"));
    }

    @AfterAll
    static void stop() {
        servers.close();
    }

    private static String login(String name, String password) throws Exception {
        return outcome(member, "Auth/Authenticate", "name: '" + name + "' password: '" + password + "'");
    }

    private static String change(String name, String fields) throws Exception {
        return outcome(root, "Auth/UserChangePassword", "name: '" + name + "' " + fields);
    }

    @Test
    void manyLoginsAtOnceAllSucceed() throws Exception {
        String slower = Base64.getEncoder()
                .encodeToString(BCrypt.hashpw("pw", BCrypt.gensalt(6)).getBytes(StandardCharsets.US_ASCII));
        assertEquals(OK, outcome(root, "Auth/UserAdd", "name: 'many' hashedPassword: '" + slower + "'"));
        List<AnyMethod.Call> logins = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            logins.add(AnyMethod.start(member, "Auth/Authenticate", "name: 'many' password: 'pw'"));
        }
        for (AnyMethod.Call login : logins) {
            assertEquals(OK, login.next());
        }
    }

    @Test
    void newPasswordIsHashedWithTheConfiguredCost(@TempDir Path other) throws Exception {
        try (Servers single = new Servers(other, 1, Duration.ofSeconds(20))) {
            single.stop(1);
            single.start(1, it -> it.api = ApiOptions.DEFAULT.withBcryptCost(11), null);
            Channel channel = single.channel(single.awaitLeader());
            assertEquals(OK, outcome(channel, "Auth/UserAdd", "name: 'dan' password: 'pw'"));
            StringBuilder backup = new StringBuilder();
            MaintenanceGrpc.newBlockingStub(channel)
                    .snapshot(SnapshotRequest.getDefaultInstance())
                    .forEachRemaining(it -> backup.append(it.getBlob().toString(StandardCharsets.ISO_8859_1)));
            assertTrue(backup.toString().contains("$2a$11$"));
        }
    }

    @Test
    void hashedPasswordIsStored() throws Exception {
        Users.add(root, "ann");
        assertEquals(OK, login("ann", "pw"));
        assertEquals(FAILED, login("ann", ""));

        assertEquals(OK, change("ann", "hashedPassword: '" + Users.hashed("new") + "'"));
        assertEquals(OK, login("ann", "new"));
        assertEquals(FAILED, login("ann", "pw"));
        assertEquals(FAILED, login("ann", ""));
    }

    @Test
    void malformedHashIsRejectedAndThePasswordStays() throws Exception {
        Users.add(root, "bob");
        for (String hash : List.of("not base64", "bm8gaGFzaA==")) {
            String outcome = change("bob", "hashedPassword: '" + hash + "'");
            assertTrue(outcome.contains("hashedPassword must be a bcrypt hash"), outcome);
        }
        assertEquals(OK, login("bob", "pw"));
    }

    @Test
    void changeToTheEmptyPasswordPreventsLoginsUntilAnotherIsSet() throws Exception {
        Users.add(root, "cid");
        assertEquals(OK, change("cid", ""));
        assertEquals(FAILED, login("cid", ""));
        assertEquals(FAILED, login("cid", "pw"));

        assertEquals(OK, change("cid", "password: 'new' hashedPassword: '" + Users.hashed("ignored") + "'"));
        assertEquals(OK, login("cid", "new"));
    }

    @Test
    void userWithoutAPasswordNeverGetsOne() throws Exception {
        assertEquals(OK, outcome(root, "Auth/UserAdd", "name: 'cert' options { no_password: true }"));
        assertEquals(OK, change("cert", "password: 'new'"));
        assertEquals(FAILED, login("cert", "new"));
        assertEquals(FAILED, login("cert", ""));
    }

    @Test
    void onlyTheFirst72BytesOfAPasswordAreCompared() throws Exception {
        String first = "ä".repeat(36);
        assertEquals(OK, outcome(root, "Auth/UserAdd", "name: 'long' hashedPassword: '" + Users.hashed(first) + "'"));
        assertEquals(OK, login("long", first + " and the rest"));
        assertEquals(FAILED, login("long", "ä".repeat(35) + "ö and the rest"));
    }
}
