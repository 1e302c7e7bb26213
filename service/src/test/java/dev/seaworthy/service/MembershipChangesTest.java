package dev.seaworthy.service;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.etcd.MemberAddRequest;
import dev.seaworthy.kv.KvStateMachine;
import dev.seaworthy.kv.members.ServedStateMachine;
import dev.seaworthy.node.RaftNode;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.service.ops.Meters;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the outcome of a change whose second half fails. */
@Timeout(60)
class MembershipChangesTest {
    private static final Member SELF = new Member(1, 1);

    @TempDir
    Path home;

    @Test
    void aChangeThatWasMadeIsNotRefusedBecauseNobodyCanDescribeIt() throws Exception {
        Path data = home.resolve("data");
        RaftNode.format(data, 1, SELF, Configuration.ofVoters(List.of(SELF)));
        ServiceOptions options = new ServiceOptions(
                data,
                HostPort.anyLoopback(),
                HostPort.anyLoopback(),
                Map.of(),
                Map.of(),
                Optional.empty(),
                false,
                Duration.ofSeconds(30),
                "test",
                Optional.empty());
        MemberAddresses addresses = new MemberAddresses(1, options, ServiceTuning.DEFAULT, Runnable::run);
        ServerThreads threads = new ServerThreads(1);
        try (RaftNode node = RaftNode.builder()
                        .identity(1, SELF)
                        .directory(data)
                        .stateMachine(new ServedStateMachine(addresses::on))
                        .start();
                Forwarding forwarding = new Forwarding(Servers.CLUSTER, id -> null, address -> null, call -> null)) {
            RequestLimits limits = RequestLimits.of(options.requestTimeout(), ApiOptions.DEFAULT);
            AppliedRevisions applied = new AppliedRevisions(new KvStateMachine()::view, Runnable::run);
            Requests requests = new Requests(node, forwarding, applied, threads::near, limits, new Meters());
            ScheduledExecutorService ended = Executors.newSingleThreadScheduledExecutor();
            ended.shutdown();
            Requests refused = new Requests(node, forwarding, applied, () -> ended, limits, new Meters());
            Headers headers = new Headers(1, 1, new Leadership(addresses::on));
            MemberLists lists = new MemberLists(
                    node, refused, new Queries(refused, new KvStateMachine()::view, Runnable::run), headers, addresses);
            MembershipChanges changes = new MembershipChanges(node, requests, addresses, lists);
            // A leader changes no members before it has committed an entry of its own term.
            while (node.status().get().replica().commitIndex() == 0) {
                Servers.pause();
            }
            MemberAddRequest add = MemberAddRequest.newBuilder()
                    .addPeerURLs("http://127.0.0.1:7002")
                    .setIsLearner(true)
                    .build();
            ProposalOutcome outcome = changes.add(add).get();
            assertEquals(
                    1, node.status().get().replica().configuration().learners().size());
            assertEquals(new ProposalOutcome.Unknown(Reason.QUERY_FAILED), outcome);
        } finally {
            threads.end();
        }
    }
}
