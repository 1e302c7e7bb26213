package dev.seaworthy.service;

import static dev.seaworthy.service.AnyMethod.OK;
import static dev.seaworthy.service.AnyMethod.outcome;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Access control while members restart, also from release 0.2.0 to this one. */
@Timeout(60)
@Tag("e2e")
class AccessAfterRestartTest {
    private static final String USER_EMPTY = "etcdserver: user name is empty";

    @TempDir
    Path home;

    private Servers servers;
    private long follower;

    @BeforeEach
    void start() throws Exception {
        servers = new Servers(home, 3, Duration.ofSeconds(20));
        follower = servers.awaitFollower();
        servers.awaitLeader();
    }

    @AfterEach
    void stop() {
        servers.close();
    }

    @Test
    void memberThatIsBackAloneStillRequiresAUser() throws Exception {
        Users.add(servers.channel(follower), "root", "root");
        assertEquals(OK, outcome(servers.channel(follower), "Auth/AuthEnable", ""));
        awaitSnapshot();
        for (long node = 1; node <= 3; node++) {
            servers.stop(node);
        }

        servers.start(follower);
        assertEquals(USER_EMPTY, outcome(servers.channel(follower), "Cluster/MemberList", ""));
        assertEquals(USER_EMPTY, outcome(servers.channel(follower), "Maintenance/Status", ""));
    }

    private void awaitSnapshot() throws Exception {
        while (servers.metrics(follower).matches("(?s).*\nseaworthy_raft_snapshot_index 0(\\.0)?\\s.*")) {
            Servers.pause();
        }
    }
}
