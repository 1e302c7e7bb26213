package dev.seaworthy.server;

import static dev.seaworthy.server.TestCluster.LIMITS;
import static dev.seaworthy.server.TestCluster.MILLI;
import static dev.seaworthy.server.TestCluster.TIMEOUT;
import static dev.seaworthy.server.TestCluster.put;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.wire.FrameException;
import dev.seaworthy.engine.wire.ServiceFrame;
import dev.seaworthy.kv.AuthCommand;
import dev.seaworthy.kv.KvReply;
import dev.seaworthy.server.TestCluster.Pending;
import dev.seaworthy.server.TestCluster.Sent;
import dev.seaworthy.server.api.AuthRequest;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.Credentials;
import dev.seaworthy.server.api.LeaseRequest;
import dev.seaworthy.server.api.MaintenanceRequest;
import dev.seaworthy.server.api.MemberRequest;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.port.ServerLimits;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Writes through node 2, while node 1 leads at first. */
class ForwardingTest {
    private final TestCluster cluster = new TestCluster();

    @Test
    void writeIsExecutedOnceAlthoughItsSubmissionAndItsReplyAreLost() {
        List<Long> lostFrom = new ArrayList<>(List.of(1L, 2L));
        cluster.delivers = sent -> !(sent.isForwarding() && lostFrom.remove((Object) sent.from()));

        cluster.call(2, put("k", 1));

        assertEquals(List.of(), lostFrom);
        assertEquals(1, cluster.version("k"));
    }

    @Test
    void smallWriteThatWasLostTwiceIsSentAgainWithoutAnotherRoundTrip() {
        List<Sent> frames = new ArrayList<>();
        // The write, a poll, the report of its loss, and the write again. After that, the leader's frames are lost.
        cluster.delivers = sent -> !sent.isForwarding()
                || frames.add(sent)
                        && (frames.size() == 2 || frames.size() == 3 || frames.size() > 4 && sent.from() == 2);
        Pending<KvReply> write = cluster.submit(2, put("k", 1));
        cluster.run(TIMEOUT / 2);
        assertEquals(1, cluster.version("k"));

        cluster.heal();
        assertNull(cluster.await(write).cause());
        assertEquals(1, cluster.version("k"));
    }

    @Test
    void duplicateIsNotExecutedAfterTheLeaderHasForgottenTheWrite() {
        List<Sent> copies = new ArrayList<>();
        cluster.delivers = sent -> !sent.isForwarding() || copies.add(sent);
        cluster.call(2, put("k", 1));
        cluster.run(3 * TIMEOUT);
        assertTrue(cluster.core(1).usage().isIdle());

        List.copyOf(copies).forEach(cluster::deliver);
        cluster.run(100 * MILLI);

        assertEquals(1, cluster.version("k"));
    }

    @Test
    void writeThatADeadLeaderNeverSawGoesToTheNextLeader() {
        cluster.isolate(1);

        cluster.call(2, put("k", 1));

        assertEquals(1, cluster.version("k"));
    }

    @Test
    void writeThatADeadLeaderHasCommittedIsUnknownAndNotRepeated() {
        cluster.delivers = sent -> !(sent.isForwarding() && sent.from() == 1);
        Pending<KvReply> write = cluster.submit(2, put("k", 1));
        cluster.run(20 * MILLI);
        cluster.isolate(1);

        assertEquals(new Outcome.Unknown<>(Cause.OUTCOME_UNKNOWN), cluster.await(write));
        assertEquals(1, cluster.version("k"));
    }

    @Test
    void writeIsNotRetriedAfterItsDeadlineWhenAPausedProcessResumes() {
        cluster.isolate(2);
        cluster.run(1_500 * MILLI);
        Pending<KvReply> write = cluster.submit(2, put("k", 1));
        cluster.heal();
        do {
            cluster.run(MILLI);
        } while (cluster.leader() == 0);
        cluster.now += TIMEOUT;

        assertEquals(new Outcome.Rejected<>(Cause.NO_LEADER), cluster.await(write));
        cluster.run(TIMEOUT);
        assertEquals(0, cluster.version("k"));
    }

    @Test
    void framesWithImpossibleOffsetsHaltNoMember() {
        List<Sent> copies = new ArrayList<>();
        cluster.call(1, put("k", 600));
        cluster.delivers = sent -> !sent.isForwarding() || copies.add(sent) && sent.from() == 2;
        Pending<KvReply> write = cluster.submit(2, put("k", 1));
        cluster.run(250 * MILLI);

        // A poll ends with its offset; a chunk with the size of the result, its offset, and 500 bytes with their size.
        cluster.deliver(withInt(copies.get(2), 4, 9_999));
        cluster.deliver(withInt(copies.get(1), 512, 1));
        cluster.heal();

        assertNull(cluster.await(write).cause());
    }

    private static Sent withInt(Sent sent, int fromEnd, int value) {
        try {
            ServiceFrame frame = ServiceFrame.decode(sent.frame());
            frame.body().putInt(frame.body().limit() - fromEnd, value);
            ByteBuffer[] parts = frame.encode(0);
            ByteBuffer whole =
                    ByteBuffer.allocate(sent.frame().limit()).put(parts[0]).put(parts[1]);
            return new Sent(sent.from(), sent.to(), whole.flip());
        } catch (FrameException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void resultLargerThanAChunkArrivesWhole() {
        cluster.call(1, put("k", 2_345));

        KvReply.PutReply reply = (KvReply.PutReply) cluster.call(2, put("k", 1));

        assertEquals(2_345, reply.previous().value().length);
    }

    @Test
    void followerAnswersAWriteWhenItHasAppliedItAndARenewalAtOnce() {
        cluster.call(1, new LeaseRequest.Grant(5, 60));
        cluster.delivers = sent -> sent.isForwarding() || sent.to() != 2;
        Pending<KvReply> write = cluster.submit(2, put("k", 1));

        assertEquals(60, cluster.call(2, new LeaseRequest.KeepAlive(5)));
        cluster.run(100 * MILLI);
        assertEquals(List.of(), write.outcomes);

        cluster.heal();
        assertNull(cluster.await(write).cause());
        assertEquals(1, cluster.version("k"));
    }

    @Test
    void writeThatNeverLeftAFullWindowIsRejected() {
        cluster.delivers = sent -> !sent.isForwarding();
        Pending<KvReply> sent = cluster.submit(2, put("a", 10_000));
        Pending<KvReply> queued = cluster.submit(2, put("b", 1));

        assertEquals(new Outcome.Unknown<>(Cause.OUTCOME_UNKNOWN), cluster.await(sent));
        assertEquals(new Outcome.Rejected<>(Cause.TOO_MANY_REQUESTS), cluster.await(queued));
        assertTrue(cluster.core(2).usage().isIdle());
    }

    @Test
    void memberChangeWaitsForTheSuccessorOfADeadLeader() {
        cluster.isolate(1);

        assertEquals(
                4, cluster.call(2, new MemberRequest.Add(List.of("four"), true)).addedNodeId());
    }

    @Test
    void leaderThatShutsDownLeavesForwardedWritesToItsSuccessor() {
        cluster.core(1).beginShutdown();
        Pending<KvReply> write = cluster.submit(2, put("k", 1));
        cluster.run(200 * MILLI);
        assertEquals(0, cluster.version("k"));

        cluster.call(1, new MaintenanceRequest.MoveLeader(3));

        assertNull(cluster.await(write).cause());
    }

    @Test
    void tokenIsValidAtAMemberThatHasNotYetAppliedItsUser() {
        cluster.delivers = sent -> sent.to() != 2;
        cluster.call(1, new AuthRequest.AddUser("root", new AuthRequest.Password("pw", false)));
        cluster.call(1, new AuthRequest.Change(new AuthCommand.GrantRole("root", "root")));
        cluster.call(1, new AuthRequest.Enable());
        Credentials token = cluster.call(1, new AuthRequest.Authenticate("root", "pw"));
        cluster.heal();

        assertNull(cluster.await(cluster.submit(2, put("k", 1), 0, token)).cause());
    }

    @Test
    void chunksOfAResultTakeOneRoundTripEach() {
        cluster.call(1, put("k", 5_000));
        Pending<KvReply> write = cluster.submit(2, put("k", 1));

        cluster.run(40 * MILLI);

        assertEquals(1, write.outcomes.size());
    }

    @Test
    void lostChunkIsRequestedAgainWithinTwoPolls() {
        cluster.call(1, put("k", 5_000));
        List<Sent> chunks = new ArrayList<>();
        cluster.delivers = sent -> !(sent.isForwarding() && sent.from() == 1 && chunks.add(sent) && chunks.size() == 3);
        Pending<KvReply> write = cluster.submit(2, put("k", 1));

        cluster.run(40 * MILLI);
        assertEquals(List.of(), write.outcomes);
        cluster.run(200 * MILLI);
        assertEquals(1, write.outcomes.size());
    }

    @Test
    void writesBehindAFullWindowLeaveAsSoonAsItHasSpace() {
        ServerLimits.Calls calls = new ServerLimits.Calls(TIMEOUT, 50 * MILLI, 100, 1_000, TIMEOUT, TIMEOUT);
        TestCluster roomy = new TestCluster(new ServerLimits(
                calls,
                LIMITS.responses(),
                LIMITS.forwarding(),
                LIMITS.leases(),
                LIMITS.users(),
                LIMITS.storeBytesMax()));
        List<Pending<KvReply>> writes = IntStream.range(0, 20)
                .mapToObj(i -> roomy.submit(2, put("k" + i, 3_000)))
                .toList();

        roomy.run(50 * MILLI);

        assertEquals(
                20,
                writes.stream()
                        .flatMap(it -> it.outcomes.stream())
                        .filter(it -> it.cause() == null)
                        .count());
    }
}
