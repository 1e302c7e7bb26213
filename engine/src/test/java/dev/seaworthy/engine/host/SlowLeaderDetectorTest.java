package dev.seaworthy.engine.host;

import static dev.seaworthy.engine.host.ThreeReplicas.MEMBERS;
import static dev.seaworthy.engine.host.ThreeReplicas.MILLI;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.DiskCondition;
import dev.seaworthy.engine.core.Fitness;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SlowLeaderDetectorTest {
    private final ThreeReplicas cluster = new ThreeReplicas();

    @Test
    void leaderWithSlowLinksIsReplacedAndDistrustedForAWhile() {
        cluster.start();
        cluster.delayMillis = SlowLeaderDetectorTest::slowAtNode1;
        cluster.run(1_000);
        assertEquals(cluster.firstTerm, cluster.term());

        cluster.run(2_000);
        Replica leader = cluster.leader().orElseThrow();
        assertNotEquals(1, leader.core().self().nodeId());
        ReplicaControl control = new ReplicaControl(leader);
        cluster.delayMillis = (from, to) -> 1;
        cluster.run(1_000);
        assertFalse(control.acceptsSuccessor(MEMBERS.get(0), Fitness.FIT, cluster.millis * MILLI));
        assertTrue(control.acceptsSuccessor(MEMBERS.get(0), Fitness.FIT, (cluster.millis + 60_000) * MILLI));
    }

    @Test
    void voterThatHasLostTheSlowLeaderHelpsToReplaceIt() {
        cluster.start();
        cluster.delayMillis = (from, to) -> from == 1 && to == 3 ? 1_000_000 : slowAtNode1(from, to);

        cluster.run(4_000);

        assertNotEquals(1, cluster.leader().orElseThrow().core().self().nodeId());
    }

    @Test
    void leaderStaysIfAllLinksAreSlow() {
        cluster.start();
        cluster.delayMillis = (from, to) -> 60;
        assertLeaderStays();
    }

    @Test
    void leaderStaysIfOnlyOneFollowerFindsItSlow() {
        cluster.start();
        cluster.delayMillis = (from, to) -> from + to == 3 ? 60 : 1;
        // The leader's commits need that follower, so it reports delays.
        cluster.node(3).diskCondition(DiskCondition.BUSY);
        assertLeaderStays();
    }

    @Test
    void leaderStaysIfTheOthersCouldNotServeWithoutIt() {
        cluster.start();
        cluster.delayMillis = SlowLeaderDetectorTest::slowAtNode1;
        cluster.node(3).diskCondition(DiskCondition.FULL);
        assertLeaderStays();
    }

    @Tag("slow")
    @Test
    void leaderThatCommitsMuchIsBusyAndStays() {
        cluster.start();
        cluster.delayMillis = SlowLeaderDetectorTest::slowAtNode1;
        cluster.commandBytes = 20_000;
        assertLeaderStays();
    }

    @Test
    void leaderWithAHungDatabaseHandsOverByItselfIfTheFollowersCannotReplaceIt() {
        cluster.withoutExtensions = 3;
        cluster.start();
        cluster.hungDatabases = List.of(1L);
        cluster.run(3_000);

        assertNotEquals(1, cluster.leader().orElseThrow().core().self().nodeId());
        assertEquals(cluster.firstTerm + 1, cluster.term());
    }

    @Test
    void replacementsBecomeRareIfEveryLeaderIsSlow() {
        cluster.start();
        cluster.delayMillis = (from, to) -> cluster.leads(from) || cluster.leads(to) ? 60 : 1;
        cluster.run(30_000);
        long term = cluster.term();
        assertTrue(term > cluster.firstTerm);

        cluster.run(15_000);
        // A replacement takes two terms.
        assertTrue(cluster.term() <= term + 2, "from term " + term + " to " + cluster.term());
    }

    private static long slowAtNode1(long from, long to) {
        return from == 1 || to == 1 ? 60 : 1;
    }

    private void assertLeaderStays() {
        cluster.run(10_000);
        assertEquals(cluster.firstTerm, cluster.term());
    }
}
