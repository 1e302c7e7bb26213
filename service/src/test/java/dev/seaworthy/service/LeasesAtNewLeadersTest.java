package dev.seaworthy.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.seaworthy.client.Certainty;
import dev.seaworthy.client.UnaryCall;
import dev.seaworthy.etcd.LeaseGrantRequest;
import dev.seaworthy.etcd.LeaseGrpc;
import dev.seaworthy.etcd.LeaseKeepAliveRequest;
import dev.seaworthy.etcd.LeaseKeepAliveResponse;
import dev.seaworthy.etcd.machine.ExecuteRequest;
import dev.seaworthy.etcd.machine.OpenRequest;
import dev.seaworthy.etcd.machine.StateMachineGrpc;
import io.grpc.CallOptions;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthGrpc;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Requests about leases while a leader goes or comes. */
@Timeout(60)
class LeasesAtNewLeadersTest {
    private static final LeaseGrantRequest GRANT =
            LeaseGrantRequest.newBuilder().setTTL(600).build();

    @TempDir
    Path home;

    @Test
    void aGrantOfUnknownOutcomeMayBeRepeatedUnlessItNamesTheId() throws Exception {
        try (Servers servers = new Servers(home, 3, Duration.ofSeconds(20))) {
            long leader = servers.awaitLeader();
            long follower = leader % 3 + 1;
            try (Relay dying = new Relay(servers.address(leader), (request, member) -> {
                throw Status.UNAVAILABLE.asException();
            })) {
                servers.stop(follower);
                // Whoever leads is reached through the relay, and this member does not come to lead.
                var routes = Map.of(leader, dying.address(), 6 - leader - follower, dying.address());
                servers.start(
                        follower,
                        new ServiceTuning(Map.of(), routes, ServiceTuning.SNAPSHOT_ENTRIES, Duration.ofMinutes(1)),
                        null);
                var leases = LeaseGrpc.newBlockingStub(servers.channel(follower));
                StatusRuntimeException failure =
                        assertThrows(StatusRuntimeException.class, () -> leases.leaseGrant(GRANT));
                assertEquals("UNAVAILABLE: etcdserver: request timed out", failure.getMessage());
                assertFalse(failure.getTrailers().containsKey(Certainty.NOT_EXECUTED));
                LeaseGrantRequest named = GRANT.toBuilder().setID(7).build();
                assertEquals(
                        "UNKNOWN: etcdserver: request timed out",
                        assertThrows(StatusRuntimeException.class, () -> leases.leaseGrant(named))
                                .getMessage());
            }
        }
    }

    @Test
    void aLeaderThatStillAppliesItsLogRenewsLeasesAlthoughAMemberIsMissing() throws Exception {
        CompletableFuture<Void> applying = new CompletableFuture<>();
        CompletableFuture<Void> asked = new CompletableFuture<>();
        try (Servers servers =
                new Servers(home, 3, Duration.ofSeconds(30), Optional.empty(), false, () -> new Idle(() -> {}))) {
            long leader = servers.awaitLeader();
            var machine = StateMachineGrpc.newBlockingStub(servers.channel(leader));
            machine.execute(ExecuteRequest.newBuilder()
                    .setClusterId(Servers.CLUSTER)
                    .setSession(machine.open(OpenRequest.getDefaultInstance()).getSession())
                    .setSequence(1)
                    .setFirstUnanswered(1)
                    .build());
            long lease = LeaseGrpc.newBlockingStub(servers.channel(leader))
                    .leaseGrant(GRANT)
                    .getID();
            for (long node = 1; node <= 3; node++) {
                servers.stop(node);
            }
            List<CompletableFuture<LeaseKeepAliveResponse>> renewals = new ArrayList<>();
            try {
                for (long node = 1; node <= 2; node++) {
                    servers.start(
                            node,
                            () -> new Idle(() -> {
                                applying.complete(null);
                                asked.join();
                            }));
                }
                applying.get();
                for (long node = 1; node <= 2; node++) {
                    renewals.add(UnaryCall.send(
                            servers.channel(node),
                            LeaseGrpc.getLeaseKeepAliveMethod(),
                            CallOptions.DEFAULT.withWaitForReady(),
                            LeaseKeepAliveRequest.newBuilder().setID(lease).build()));
                    // Answered after the renewal has been read.
                    HealthGrpc.newBlockingStub(servers.channel(node))
                            .withWaitForReady()
                            .check(HealthCheckRequest.getDefaultInstance());
                }
            } finally {
                asked.complete(null);
            }
            for (CompletableFuture<LeaseKeepAliveResponse> renewal : renewals) {
                assertEquals(600, renewal.get().getTTL());
            }
        }
    }
}
