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
        long afterFirstUser = awaitSnapshotAfter(0);
        assertEquals(OK, outcome(servers.channel(follower), "Auth/AuthEnable", ""));
        awaitSnapshotAfter(afterFirstUser);
        for (long node = 1; node <= 3; node++) {
            servers.stop(node);
        }

        servers.start(follower);
        assertEquals(USER_EMPTY, outcome(servers.channel(follower), "Cluster/MemberList", ""));
        assertEquals(USER_EMPTY, outcome(servers.channel(follower), "Maintenance/Status", ""));
    }

    /** Returns the index of the follower's snapshot as soon as it exceeds this one. */
    private long awaitSnapshotAfter(long index) throws Exception {
        while (true) {
            String value =
                    servers.metrics(follower).replaceFirst("(?s).*\nseaworthy_raft_snapshot_index (\\S+).*", "$1");
            long now = (long) Double.parseDouble(value);
            if (now > index) {
                return now;
            }
            Servers.pause();
        }
    }
}
