package dev.seaworthy.engine.host;

import static dev.seaworthy.engine.host.ThreeReplicas.MEMBERS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.DiskCondition;
import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.core.Message;
import dev.seaworthy.engine.core.Reason;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class HandoverTest {
    private final ThreeReplicas cluster = new ThreeReplicas();

    @Test
    void noTransferBeginsToAHungDatabaseUntilItWorksAgain() {
        cluster.start();
        cluster.hungDatabases = List.of(2L);
        cluster.run(3_000);
        assertEquals(List.of(new TransferOutcome.Failed(Reason.NO_TARGET, 1)), transferTo(2));
        assertEquals(0, cluster.refusals);

        cluster.hungDatabases = List.of();
        cluster.run(10);
        transferTo(2);
        assertTrue(cluster.leads(2));
    }

    @Test
    void leaderThatShutsDownAvoidsADatabaseThatHasJustBegunToHang() {
        cluster.start();
        cluster.hungDatabases = List.of(2L);
        cluster.run(300);
        transferTo(HardState.NOBODY);
        assertTrue(cluster.leads(3));
    }

    @Test
    void leaderWithoutCheckpointsHandsOverToTheFitVoter() {
        cluster.start();
        cluster.failingCheckpoints = List.of(2L);
        cluster.run(10);
        cluster.failingCheckpoints = List.of(1L, 2L);
        cluster.run(100);
        assertTrue(cluster.leads(3));
        assertEquals(cluster.firstTerm + 1, cluster.term());
    }

    @Test
    void impairedLeaderStaysIfNoVoterIsBetter() {
        cluster.start();
        cluster.failingCheckpoints = List.of(2L);
        cluster.node(3).diskCondition(DiskCondition.BUSY);
        cluster.run(500);
        cluster.failingCheckpoints = List.of(1L, 2L);
        cluster.run(3_000);
        assertEquals(cluster.firstTerm, cluster.term());
        assertEquals(0, cluster.refusals);
    }

    @Test
    void impairedLeadersDoNotAlternateIfTheirReportsAreLost() {
        cluster.start();
        cluster.losesExtensions = true;
        cluster.failingCheckpoints = List.of(1L, 2L, 3L);
        cluster.run(20_000);
        long term = cluster.term();

        cluster.run(10_000);

        assertTrue(cluster.term() <= term + 6, "from term " + term + " to " + cluster.term());
    }

    @Test
    void transfersThatFailBecomeRare() {
        cluster.withoutExtensions = 3;
        cluster.start();
        cluster.hungDatabases = List.of(2L, 3L);
        cluster.run(3_000);
        cluster.failingCheckpoints = List.of(1L);
        cluster.run(12_000);
        assertNotEquals(0, cluster.refusals);

        cluster.refusals = 0;
        cluster.run(10_000);
        assertTrue(cluster.refusals <= 7, cluster.refusals + " of 200 commands were refused");
    }

    @Test
    void electionAfterALongOutageTakesTheUsualTime() {
        cluster.start();
        // Only messages for pre-votes arrive, so terms begin and commit nothing.
        cluster.loses = message -> !(message instanceof Message.PreVote || message instanceof Message.PreVoteReply);
        cluster.losesExtensions = true;
        cluster.run(30_000);
        assertTrue(cluster.term() > cluster.firstTerm + 6);
        // The last election is won, but its leader stays unknown and fails.
        cluster.loses = Message.AppendEntries.class::isInstance;
        while (cluster.leader().isEmpty()) {
            cluster.run(1);
        }
        cluster.run(5);
        cluster.leader().orElseThrow().storageFailed("its disk is gone");
        long term = cluster.term();
        cluster.loses = message -> false;
        cluster.losesExtensions = false;

        cluster.run(1_000);

        assertTrue(MEMBERS.stream()
                .map(it -> cluster.node(it.nodeId()))
                .anyMatch(it -> it.lastApplied().term() > term));
    }

    @Test
    void preferredVoterThatReturnsTheLeadershipIsPassedOverForAWhile() {
        cluster.start();
        assertTrue(prefersNode2());
        cluster.node(2).transferLeadership(1, outcome -> {});

        cluster.run(4_000);
        assertFalse(prefersNode2());
        cluster.run(1_000);
        assertTrue(prefersNode2());
    }

    private boolean prefersNode2() {
        cluster.node(1).leadership().onPreferred(cluster.millis * ThreeReplicas.MILLI, MEMBERS.get(1));
        cluster.run(100);
        return cluster.leads(2);
    }

    private List<TransferOutcome> transferTo(long nodeId) {
        List<TransferOutcome> outcomes = new ArrayList<>();
        cluster.node(1).transferLeadership(nodeId, outcomes::add);
        cluster.run(100);
        return outcomes;
    }
}
