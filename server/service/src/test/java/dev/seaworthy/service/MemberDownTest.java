package dev.seaworthy.service;

import static dev.seaworthy.service.AnyMethod.OK;
import static dev.seaworthy.service.AnyMethod.outcome;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.Capabilities;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.etcd.LeaseGrantRequest;
import dev.seaworthy.etcd.LeaseGrpc;
import dev.seaworthy.node.RaftNode;
import dev.seaworthy.service.backup.InitialState;
import dev.seaworthy.storage.DataDirectory;
import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.storage.StoreIdentity;
import dev.seaworthy.storage.files.Directories;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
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
    private static final LeaseGrantRequest GRANT =
            LeaseGrantRequest.newBuilder().setTTL(60).build();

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
    void memberThatWasNeverStartedIsNoObstacle() throws Exception {
        servers.start(1);
        servers.start(2);
        assertEverythingIsAllowed();
    }

    @Test
    void inANewClusterNoMemberThatIsDownIsAnObstacle() throws Exception {
        List<StoreIdentity> identities = LongStream.rangeClosed(1, 3)
                .mapToObj(node -> DataDirectory.identityOf(servers.data(node)))
                .toList();
        Configuration founders = Configuration.ofVoters(
                identities.stream().map(StoreIdentity::member).toList());
        for (StoreIdentity identity : identities) {
            Path data = servers.data(identity.member().nodeId());
            Directories.delete(data);
            InitialState.format(data, identity, founders, LogStoreKind.SEGMENTS);
        }
        runAllAndRestartTwo();
        assertEverythingIsAllowed();
    }

    @Test
    void memberThatMayRunTheFirstReleaseIsNamed() throws Exception {
        runAllAndRestartTwo();
        Status unheard = grantFailure(servers.awaitFollower());
        assertEquals(Status.Code.UNAVAILABLE, unheard.getCode());
        assertTrue(unheard.getDescription().contains("has not heard from member 3"), unheard::toString);

        RaftNode older = servers.startAnnouncing(3, Capabilities.NONE);
        try (older) {
            Status lacking;
            do {
                lacking = grantFailure(servers.awaitFollower());
            } while (lacking.getCode() == Status.Code.UNAVAILABLE);
            assertTrue(lacking.getDescription().contains("member 3 runs an older release"), lacking::toString);
        }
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

    private Status grantFailure(long node) {
        var leases = LeaseGrpc.newBlockingStub(servers.channel(node)).withWaitForReady();
        return assertThrows(StatusRuntimeException.class, () -> leases.leaseGrant(GRANT))
                .getStatus();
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
