package dev.seaworthy.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.seaworthy.client.ExecutionTracker;
import dev.seaworthy.etcd.LeaseGrantRequest;
import dev.seaworthy.etcd.LeaseGrpc;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
@Tag("slow")
class LeaseGrantTest {
    private static final LeaseGrantRequest GRANT =
            LeaseGrantRequest.newBuilder().setTTL(600).build();

    @TempDir
    Path home;

    @Test
    void aGrantOfUnknownOutcomeMayBeRepeatedUnlessItNamesTheId() throws Exception {
        try (Servers servers = new Servers(home, 3, Duration.ofSeconds(20))) {
            long leader = servers.awaitLeader();
            long follower = leader % 3 + 1;
            try (InterceptingProxy dying = new InterceptingProxy(servers.address(leader), (request, member) -> {
                throw Status.UNAVAILABLE.asException();
            })) {
                servers.stop(follower);
                // Either possible leader is reached through the relay, and this member does not become leader.
                var routes = Map.of(leader, dying.address(), 6 - leader - follower, dying.address());
                servers.startRelaying(
                        follower,
                        new ServiceTuning(Map.of(), routes, ServiceTuning.SNAPSHOT_ENTRIES, Duration.ofMinutes(1)),
                        null);
                var leases = LeaseGrpc.newBlockingStub(servers.channel(follower));
                StatusRuntimeException failure =
                        assertThrows(StatusRuntimeException.class, () -> leases.leaseGrant(GRANT));
                assertEquals("UNAVAILABLE: etcdserver: request timed out", failure.getMessage());
                assertFalse(failure.getTrailers().containsKey(ExecutionTracker.NOT_EXECUTED));
                LeaseGrantRequest named = GRANT.toBuilder().setID(7).build();
                assertEquals(
                        "UNKNOWN: etcdserver: request timed out",
                        assertThrows(StatusRuntimeException.class, () -> leases.leaseGrant(named))
                                .getMessage());
            }
        }
    }
}
