package dev.seaworthy.service;

import static dev.seaworthy.service.AnyMethod.OK;
import static dev.seaworthy.service.AnyMethod.outcome;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.service.call.CallInterceptor;
import io.grpc.Channel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Calls at a member that loses its leader. Requests may wait for longer than a test may take. */
@Timeout(60)
@Tag("e2e")
class LeaderRequirementTest {
    private static final String NO_LEADER = "etcdserver: no leader";
    private static final String WATCH = "create_request { key: 'k' }";

    @TempDir
    Path home;

    private Servers servers;
    private long leader;
    private long follower;

    @BeforeEach
    void start() throws Exception {
        servers = new Servers(home, 2, Duration.ofMinutes(5));
        follower = servers.awaitFollower();
        leader = servers.awaitLeader();
    }

    @AfterEach
    void stop() {
        servers.close();
    }

    private Channel requiring(long node) {
        return Users.withHeader(servers.channel(node), CallInterceptor.HAS_LEADER, "true");
    }

    private static AnyMethod.Call open(Channel member, String method, String request) throws Exception {
        AnyMethod.Call stream = AnyMethod.start(member, method, request);
        assertEquals(OK, stream.next());
        return stream;
    }

    @Test
    void withoutALeaderNewCallsAreRejectedAndOpenStreamsEndIfTheyRequireOne() throws Exception {
        Channel member = requiring(leader);
        assertEquals(OK, outcome(member, "Election/Campaign", "name: 'e'"));
        List<AnyMethod.Call> streams = List.of(
                open(member, "Watch/Watch", WATCH),
                open(member, "Lease/LeaseKeepAlive", "ID: 1"),
                open(member, "Election/Observe", "name: 'e'"));
        AnyMethod.Call notRequiring = open(servers.channel(leader), "Watch/Watch", WATCH);

        servers.stop(follower);
        servers.awaitNoLeader(leader);
        // These resume watches, and are accepted for as long as open ones last.
        List<String> resuming = List.of("Watch/Watch", "Auth/Authenticate");
        for (String method : AnyMethod.ALL.keySet()) {
            if (!resuming.contains(method)) {
                assertEquals(NO_LEADER, outcome(member, method, ""), method);
            }
        }
        for (AnyMethod.Call stream : streams) {
            assertEquals(NO_LEADER, stream.next());
        }
        for (String method : resuming) {
            assertEquals(NO_LEADER, outcome(member, method, ""), method);
        }
        notRequiring.send(WATCH);
        assertEquals(OK, notRequiring.next());
    }

    @Test
    void streamsOutlastThreeOfTheConfiguredElectionTimeouts() {
        ServerSettings slow = new ServerSettings();
        slow.electionTimeout = Duration.ofMillis(1_100);

        assertEquals(3_300_000_000L, CoreLimits.of(slow).calls().leaderGraceNanos());
    }

    @Test
    void watchAtAMemberThatHasJustStartedWaitsForItsFirstLeader() throws Exception {
        servers.stop(follower);
        servers.stop(leader);
        servers.start(follower);
        AnyMethod.Call watch = AnyMethod.start(requiring(follower), "Watch/Watch", WATCH);
        AnyMethod.Call login = AnyMethod.start(requiring(follower), "Auth/Authenticate", "");
        assertEquals(NO_LEADER, outcome(requiring(follower), "Lease/LeaseKeepAlive", "ID: 1"));

        servers.start(leader);
        assertEquals(OK, watch.next());
        assertEquals("etcdserver: authentication is not enabled", login.next());
    }

    @Test
    void readThatMeetsAnElectionIsAnsweredAfterIt() throws Exception {
        assertEquals(OK, outcome(servers.channel(leader), "KV/Range", "key: 'k'"));
        servers.stop(follower);
        AnyMethod.Call read = AnyMethod.start(servers.channel(leader), "KV/Range", "key: 'k'");
        servers.awaitNoLeader(leader);

        servers.start(follower);
        assertEquals(OK, read.next());
    }
}
