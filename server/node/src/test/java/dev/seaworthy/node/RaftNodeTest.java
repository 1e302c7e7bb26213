package dev.seaworthy.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.core.RoleName;
import dev.seaworthy.engine.core.Status;
import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.engine.host.TransferOutcome;
import dev.seaworthy.node.transport.Certificates;
import dev.seaworthy.node.transport.TlsFiles;
import dev.seaworthy.node.transport.TransportStatus;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs three nodes in one process, with real threads, LevelDB and sockets. */
@Timeout(180)
@Tag("e2e")
class RaftNodeTest {
    @TempDir
    Path home;

    private Cluster cluster;

    @BeforeEach
    void make() {
        cluster = new Cluster(home);
    }

    @AfterEach
    void stop() throws Exception {
        cluster.close();
    }

    @Test
    void threeNodesElectCommitAndAnswerEverywhere() throws Exception {
        cluster.startAll(3);
        for (int i = 1; i <= 20; i++) {
            assertEquals(i, cluster.add(1));
        }
        for (long nodeId = 1; nodeId <= 3; nodeId++) {
            assertEquals(20, cluster.count(nodeId));
        }
    }

    @Test
    void followersAreConnectedBeforeTheyHaveToElectALeader() throws Exception {
        cluster.startAll(3);
        assertEquals(1, cluster.add(1));
        for (long nodeId = 1; nodeId <= 3; nodeId++) {
            awaitConnectionsToBothOthers(nodeId);
        }
        long follower = cluster.leader() % 3 + 1;
        cluster.kill(follower);
        cluster.start(follower);
        for (long nodeId = 1; nodeId <= 3; nodeId++) {
            awaitConnectionsToBothOthers(nodeId);
        }
    }

    private void awaitConnectionsToBothOthers(long nodeId) throws Exception {
        Await.until(() -> cluster.node(nodeId).status().get().transport().peers().stream()
                        .filter(TransportStatus.Peer::connected)
                        .count()
                == 2);
    }

    @Test
    void clusterSurvivesTheLossAndReturnOfItsLeader() throws Exception {
        cluster.startAll(3);
        assertEquals(1, cluster.add(1));
        long leader = cluster.leader();
        cluster.kill(leader);
        long count = cluster.add(1);
        assertTrue(count >= 2, "acknowledged adds stay");
        cluster.start(leader);
        assertEquals(count, cluster.count(leader));
    }

    @Test
    void aCertificateThatTheOthersWouldRefuseIsRefusedAtTheStart() throws Exception {
        Certificates authority = new Certificates(home.resolve("authority"));
        TlsFiles anyNode = authority.certificate("any", "");
        TlsFiles nodeThree = authority.certificate("three", "uri:seaworthy:node:3");
        cluster.format(Cluster.member(1), Configuration.ofVoters(List.of(Cluster.member(1))));
        cluster.with(it -> it.tls(nodeThree));
        String other = assertThrows(IOException.class, () -> cluster.start(1)).getMessage();
        assertEquals(
                "the certificate " + nodeThree.certificate() + " names seaworthy:node:3, and this is node 1: the other"
                        + " members would refuse it. Give this node its own certificate, with URI:seaworthy:node:1 among"
                        + " its alternative names, or correct which node it is",
                other);
        cluster.with(it -> it.tls(anyNode.withNodeNames()));
        String none = assertThrows(IOException.class, () -> cluster.start(1)).getMessage();
        assertTrue(none.startsWith("the certificate " + anyNode.certificate() + " names no node"), none);
        cluster.with(it -> it.tls(anyNode));
        assertEquals(1, cluster.start(1).self().nodeId());
    }

    @Test
    void threeNodesWithCertificatesWork() throws Exception {
        Certificates authority = new Certificates(home.resolve("authority"));
        TlsFiles[] files = new TlsFiles[4];
        for (int nodeId = 1; nodeId <= 3; nodeId++) {
            TlsFiles made = authority.certificate("node-" + nodeId, "uri:seaworthy:node:" + nodeId);
            files[nodeId] =
                    new TlsFiles(made.certificate(), made.key(), made.authorities(), true, true, Duration.ofSeconds(1));
        }
        cluster.with(it -> it.tls(files[(int) it.member.nodeId()])).startAll(3);
        assertEquals(1, cluster.add(1));
        for (long nodeId = 1; nodeId <= 3; nodeId++) {
            assertEquals(1, cluster.count(nodeId));
        }
    }

    @Test
    void aLeaderThatIsCutOffStepsDownAndCatchesUpWhenTheNetworkHeals() throws Exception {
        cluster.startAll(3).behindProxies();
        assertEquals(1, cluster.add(1));
        long former = cluster.leader();
        cluster.isolate(former);
        long next = cluster.leaderOtherThan(former);
        ProposalOutcome committed = committed(next, 10);
        assertEquals(11, CounterMachine.number(((ProposalOutcome.Committed) committed).result()));
        Await.until(() -> cluster.node(former).leaderId() == 0);
        assertInstanceOf(
                ProposalOutcome.Refused.class,
                cluster.node(former).propose(CounterMachine.bytes(1)).get());
        cluster.heal();
        assertEquals(11, cluster.count(former));
    }

    @Test
    void aFollowerThatMissedTheLogGetsASnapshot() throws Exception {
        BlockingQueue<EntryId> installed = new LinkedBlockingQueue<>();
        NodeListener listener = new NodeListener() {
            @Override
            public void onSnapshotInstalled(EntryId last) {
                installed.add(last);
            }
        };
        cluster.with(it -> it.snapshotEntries(20).limits(Cluster.limits(2)).listener(listener))
                .startAll(3);
        cluster.add(1);
        long behind = cluster.leader() % 3 + 1;
        cluster.kill(behind);
        for (int i = 0; i < 60; i++) {
            cluster.add(1);
        }
        cluster.start(behind);
        assertTrue(installed.take().index() >= 20);
        long count = cluster.add(1);
        assertEquals(count, cluster.count(behind));
    }

    /** Stops a follower, and returns it when it needs a snapshot. */
    private long leaveFollowerBehind() throws Exception {
        cluster.with(it -> it.snapshotEntries(20).limits(Cluster.limits(2))).startAll(3);
        cluster.add(1);
        long leader = cluster.leader();
        long behind = leader % 3 + 1;
        cluster.kill(behind);
        for (int i = 0; i < 60; i++) {
            cluster.add(1);
        }
        return behind;
    }

    @Test
    void snapshotIsRestoredOnTheThreadThatAppliesCommands() throws Exception {
        long behind = leaveFollowerBehind();
        CompletableFuture<Thread> restoring = new CompletableFuture<>();
        CompletableFuture<Thread> applying = new CompletableFuture<>();
        CounterMachine confined = new CounterMachine() {
            @Override
            public void restore(InputStream in) throws IOException {
                restoring.complete(Thread.currentThread());
                super.restore(in);
            }

            @Override
            public byte[] apply(long index, long timeNanos, byte[] command) {
                applying.complete(Thread.currentThread());
                return super.apply(index, timeNanos, command);
            }
        };
        cluster.with(it -> it.stateMachine(confined)).start(behind);
        Thread ofRestore = restoring.get();
        cluster.add(1);

        assertEquals(applying.get(), ofRestore);
    }

    @Test
    void followerCountsTowardsTheQuorumWhileItRestoresASnapshot() throws Exception {
        long behind = leaveFollowerBehind();
        CompletableFuture<Void> begun = new CompletableFuture<>();
        CompletableFuture<Void> mayEnd = new CompletableFuture<>();
        CounterMachine slow = new CounterMachine() {
            @Override
            public boolean restoresInBackground() {
                return true;
            }

            @Override
            public void restore(InputStream in) throws IOException {
                begun.complete(null);
                mayEnd.join();
                super.restore(in);
            }
        };
        RaftNode restoring = cluster.with(it -> it.stateMachine(slow)).start(behind);
        begun.get();
        cluster.kill(behind % 3 + 1);

        CompletableFuture<CapturedState> captured = restoring.capture();
        long count = cluster.add(1);

        assertFalse(captured.isDone(), "the state machine is in use");
        mayEnd.complete(null);
        assertEquals(count, cluster.count(behind));
        assertTrue(captured.get().last().index() >= 20);
    }

    @Test
    void newNodeJoinsAsALearnerAndThenVotesAndLeads() throws Exception {
        cluster.startAll(3);
        cluster.add(1);
        Member fourth = Cluster.member(4);
        cluster.format(fourth, Configuration.NONE);
        cluster.start(4);
        change(configuration -> configuration.withLearner(fourth));
        Await.until(() -> {
            cluster.add(1);
            return leaderStatus().peers().stream().anyMatch(it -> it.member().equals(fourth) && it.caughtUp());
        });
        change(configuration -> configuration.withVoter(fourth));
        Await.until(() -> {
            cluster.add(1);
            TransferOutcome outcome =
                    cluster.node(cluster.leader()).transferLeadership(4).get();
            return outcome instanceof TransferOutcome.HandedOver;
        });
        Await.until(() -> cluster.node(4).leaderId() == 4);
        long count = cluster.add(1);
        assertEquals(count, cluster.count(4));
    }

    @Test
    void aLeaderThatClosesHandsOverFirst() throws Exception {
        BlockingQueue<Reason> reasons = new LinkedBlockingQueue<>();
        NodeListener listener = new NodeListener() {
            @Override
            public void onRole(RoleName role, long term, Reason reason) {
                reasons.add(reason);
            }
        };
        cluster.with(it -> it.listener(listener).closeTimeout(Duration.ofSeconds(30)))
                .startAll(3);
        cluster.add(1);
        long leader = cluster.leader();
        RaftNode node = cluster.node(leader);
        node.close();
        node.close();
        assertTrue(reasons.contains(Reason.TRANSFER), "nobody had to wait for an election timeout: " + reasons);
        assertFalse(node.status().get().running());
        assertEquals(
                Reason.STOPPED,
                ((ProposalOutcome.Refused) node.propose(CounterMachine.bytes(1)).get()).reason());
        cluster.kill(leader);
        assertEquals(2, cluster.add(1));
    }

    private ProposalOutcome committed(long nodeId, long number) throws Exception {
        while (true) {
            ProposalOutcome outcome =
                    cluster.node(nodeId).propose(CounterMachine.bytes(number)).get();
            if (outcome instanceof ProposalOutcome.Committed) {
                return outcome;
            }
            Await.pause();
        }
    }

    private Status leaderStatus() throws Exception {
        return cluster.node(cluster.leader()).status().get().replica();
    }

    private void change(UnaryOperator<Configuration> wish) throws Exception {
        Await.until(() -> {
            ProposalOutcome outcome =
                    cluster.node(cluster.leader()).changeMembership(wish).get();
            return outcome instanceof ProposalOutcome.Committed
                    || outcome instanceof ProposalOutcome.Refused refused
                            && refused.reason() == Reason.NOTHING_TO_CHANGE;
        });
    }
}
