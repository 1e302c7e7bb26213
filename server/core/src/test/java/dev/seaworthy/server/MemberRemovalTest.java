package dev.seaworthy.server;

import static dev.seaworthy.server.TestCluster.MILLI;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.Capabilities;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.server.api.MemberRequest;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests when a node concludes that it has been removed. Node 1 leads at first. */
class MemberRemovalTest {
    private final TestCluster cluster = new TestCluster();

    private void connect(long from, long to, int capabilities) {
        cluster.core(to).onPeerConnected(new Member(from, from), capabilities);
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
    void memberThatWasAwayIsNotifiedUnlessItsReleaseLacksTheFrame() {
        cluster.isolate(3);
        cluster.call(1, new MemberRequest.Remove(3));
        cluster.run(3_000 * MILLI);
        cluster.heal();
        connect(3, 2, Capabilities.ALL);
        connect(1, 2, Capabilities.FORWARDING);
        assertEquals(List.of(), cluster.removed);
        connect(3, 2, Capabilities.FORWARDING);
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
        connect(5, 3, Capabilities.FORWARDING);
        assertEquals(List.of(), cluster.removed);
    }
}
