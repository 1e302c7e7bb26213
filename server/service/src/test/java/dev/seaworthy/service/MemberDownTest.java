package dev.seaworthy.service;

import static dev.seaworthy.service.AnyMethod.OK;
import static dev.seaworthy.service.AnyMethod.outcome;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.Channel;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The first lease, user and command for a state machine while the third of three members is down. */
@Timeout(60)
@Tag("e2e")
class MemberDownTest {

    @TempDir
    Path home;

    private Servers servers;

    @BeforeEach
    void createWithoutStarting() throws IOException {
        servers = new Servers(
                home, 3, Duration.ofSeconds(20), Optional.empty(), false, () -> new NoOpStateMachine(() -> {}), 0);
    }

    @AfterEach
    void stop() {
        servers.close();
    }

    @Test
    void memberThatIsDownIsNoObstacle() throws Exception {
        runAllAndRestartTwo();
        assertEverythingIsAllowed();
    }

    @Test
    void memberWithoutTheStateMachineIsNamed() throws Exception {
        servers.start(1);
        servers.start(2);
        long leader = servers.awaitLeader();
        servers.start(3, null);
        assertEquals(OK, outcome(servers.channel(3), "KV/Range", "key: 'k'"));
        String outcome = outcome(servers.channel(leader), "StateMachine/Open", "");
        assertTrue(outcome.contains("member 3 runs without the state machine"), outcome);
    }

    /** Afterwards, no running member has heard from the third, although it has run. */
    private void runAllAndRestartTwo() throws Exception {
        for (long node = 1; node <= 3; node++) {
            servers.start(node);
        }
        // The member records its name by itself, too, but lists do not show when.
        assertEquals(OK, outcome(servers.channel(3), "Cluster/MemberUpdate", "ID: 3 name: 'third'"));
        for (long node = 3; node >= 1; node--) {
            servers.stop(node);
        }
        servers.start(1);
        servers.start(2);
    }

    private void assertEverythingIsAllowed() throws Exception {
        Channel follower = servers.channel(servers.awaitFollower());
        assertEquals(OK, outcome(follower, "StateMachine/Open", ""));
        assertEquals(OK, outcome(follower, "Lease/LeaseGrant", "TTL: 60"));
        assertEquals(OK, outcome(follower, "Auth/RoleAdd", "name: 'web'"));
    }
}
