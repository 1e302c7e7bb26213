package dev.seaworthy.server;

import static dev.seaworthy.server.TestCluster.MILLI;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.server.api.MemberRequest;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests when a node concludes that it has been removed. Node 1 leads at first. */
class MemberRemovalTest {
    private final TestCluster cluster = new TestCluster();

    private void connect(long from, long to) {
        cluster.core(to).onPeerConnected(new Member(from, from));
        cluster.run(10 * MILLI);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 3})
    void memberLearnsOfItsRemovalFromItsLog(long node) {
        cluster.call(node, new MemberRequest.Remove(node));
        cluster.run(1_000 * MILLI);
        assertEquals(List.of(node), cluster.removed);
    }

    @Test
    void memberThatWasAwayIsNotified() {
        cluster.isolate(3);
        cluster.call(1, new MemberRequest.Remove(3));
        cluster.run(3_000 * MILLI);
        cluster.heal();
        connect(1, 2);
        assertEquals(List.of(), cluster.removed);
        connect(3, 2);
        assertEquals(List.of(3L), cluster.removed);
    }

    @Test
    void uncommittedRemovalIsNoEvidence() {
        cluster.delivers =
                sent -> cluster.replica(1).core().configuration().members().size() == 3;
        cluster.submit(1, new MemberRequest.Remove(1));
        cluster.run(3_000 * MILLI);
        assertEquals(2, cluster.replica(1).core().configuration().members().size());
        assertEquals(List.of(), cluster.removed);
    }

    @Test
    void newMemberIsNotRemovedByOlderConfigurations() {
        cluster.call(1, new MemberRequest.Add(List.of("http://four:1"), true));
        cluster.call(1, new MemberRequest.Rebind(4, 4));
        cluster.run(100 * MILLI);
        cluster.isolate(3);
        cluster.call(1, new MemberRequest.Add(List.of("http://five:1"), true));
        cluster.call(1, new MemberRequest.Rebind(5, 5));
        cluster.startJoiningNode();
        cluster.startJoiningNode();
        cluster.run(3_000 * MILLI);
        assertTrue(cluster.replica(5).core().configuration().contains(new Member(5, 5)));

        // Node 3 does not know node 5 yet.
        cluster.delivers = sent -> sent.to() != 3;
        connect(5, 3);
        assertEquals(List.of(), cluster.removed);
    }

    @Test
    void nodeThatWasRemovedBeforeItHeardFromALeaderIsNotified() {
        cluster.call(1, new MemberRequest.Add(List.of("http://four:1"), true));
        cluster.call(1, new MemberRequest.Rebind(4, 4));
        cluster.call(1, new MemberRequest.Remove(4));
        cluster.run(3_000 * MILLI);
        cluster.startJoiningNode();

        connect(4, 2);

        assertEquals(List.of(4L), cluster.removed);
    }

    @Test
    void nodeIsNotRemovedWhileItWaitsToBeAddedNorWhenItsAdditionIsUndone() {
        cluster.startJoiningNode();
        connect(4, 2);

        // Node 1 is cut off between the record and the configuration.
        cluster.delivers = sent -> sent.from() != 1
                || cluster.replica(1).core().configuration().members().size() == 3;
        cluster.submit(1, new MemberRequest.Add(List.of("http://four:1"), true));
        cluster.run(100 * MILLI);
        assertEquals(4, cluster.replica(1).core().configuration().members().size());
        cluster.run(3_000 * MILLI);
        cluster.heal();
        cluster.run(1_000 * MILLI);
        connect(4, 2);

        assertEquals(List.of("http://four:1"), cluster.records(2).of(4).peerUrls());
        assertEquals(List.of(), cluster.removed);
    }

    @Test
    void learnerCanStillJoinAfterItsRemovalHasFailed() {
        cluster.call(1, new MemberRequest.Add(List.of("http://four:1"), true));
        cluster.delivers = sent -> sent.from() != 1
                || cluster.replica(1).core().configuration().members().size() == 4;
        cluster.submit(1, new MemberRequest.Remove(4));
        cluster.run(2 * TestCluster.TIMEOUT);
        cluster.heal();
        cluster.run(1_000 * MILLI);
        assertEquals("(removing)", cluster.records(2).of(4).name());

        cluster.call(2, new MemberRequest.Rebind(4, 4));
        cluster.startJoiningNode();
        cluster.run(3_000 * MILLI);

        assertEquals("node-4", cluster.records(2).of(4).name());
        assertEquals(List.of(), cluster.removed);
    }

    @Test
    void onlyTheNewestRecordsOfRemovedNodesAreKept() {
        for (long node = 4; node < 104; node++) {
            cluster.call(1, new MemberRequest.Add(List.of("http://spare:1"), true));
            cluster.call(1, new MemberRequest.Remove(node));
        }
        cluster.run(100 * MILLI);

        assertEquals(
                LongStream.concat(LongStream.of(1, 2, 3), LongStream.range(39, 104))
                        .boxed()
                        .toList(),
                List.copyOf(cluster.records(2).records().keySet()));
    }
}
