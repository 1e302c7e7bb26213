package dev.seaworthy.engine.core;

import static dev.seaworthy.engine.core.CoreHarness.member;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/** A replica whose disk has lost acknowledged entries. */
class RecoveryTest {
    private static final HardState LOST = new HardState(3, null, 1, true);

    @Test
    void recoveringReplicaGrantsNeitherVoteNorPreVote() {
        CoreHarness node = CoreHarness.restored(1, 3, LOST, 1);
        node.receive(new Message.PreVote(member(2), member(1), 3, new EntryId(9, 9)));
        assertFalse(node.onlyLeft(Message.PreVoteReply.class).granted());
        node.receive(new Message.RequestVote(member(2), member(1), 3, new EntryId(9, 9), false));
        assertFalse(node.onlyLeft(Message.RequestVoteReply.class).granted());
    }

    @Test
    void recoveringReplicaDoesNotCampaign() {
        CoreHarness node = CoreHarness.restored(1, 3, LOST, 1);
        node.timeOut();
        node.timeOut();
        assertEquals(RoleName.FOLLOWER, node.core.role());
        assertEquals(0, node.left.size());
    }

    @Test
    void newAcknowledgementsOfARecoveringReplicaCount() {
        TestWorld world = lost().run("settle 1 2", "heartbeat 1", "settle 1 2");
        assertEquals(2, world.core(1).commitIndex());
    }

    @Test
    void followerLeavesRecoveryAfterCatchingUp() {
        TestWorld world = lost();
        assertTrue(world.core(2).status().recovering());
        world.run("heartbeat 1", "settle 1 2", "heartbeat 1");
        assertTrue(world.core(2).status().recovering());
        world.run("settle 1 2", "heartbeat 1", "settle 1 2");
        assertFalse(world.core(2).status().recovering());
        assertEquals(1, world.core(2).status().incarnation());
    }

    @Test
    void newLeaderNotifiesTheFollowerOfItsRecoveryAgain() {
        TestWorld world = lost().run("pass 300", "timer 1", "campaign 1", "settle 1 3", "heartbeat 1", "settle 1 3");
        assertTrue(world.core(2).status().recovering());
        world.run("heartbeat 1", "settle 1 2 3", "heartbeat 1", "settle 1 2 3", "heartbeat 1", "settle 1 2 3");
        assertFalse(world.core(2).status().recovering());
    }

    @Test
    void crashDuringRecoveryLeavesTheReplicaRecovering() {
        TestWorld world = lost().run("heartbeat 1", "deliver 1->2 AppendEntries", "crash 2", "restart 2");
        assertTrue(world.core(2).status().recovering());
    }

    @Test
    void messageForAnEarlierIncarnationDoesNotEndARecovery() {
        CoreHarness node = CoreHarness.restored(1, 3, new HardState(3, null, 2, true), 1);
        node.receive(new Message.AppendEntries(member(2), member(1), 3, EntryId.ZERO, 0, 0, 1, Entries.NONE));
        assertTrue(node.core.hardState().recovering());
        node.receive(new Message.AppendEntries(member(2), member(1), 3, EntryId.ZERO, 0, 0, 2, Entries.NONE));
        assertFalse(node.core.hardState().recovering());
    }

    @Test
    void aLearnerIsNotPromotedBeforeItKnowsThatItHasRecovered() {
        TestWorld world = TestWorld.ledByNode1(1)
                .run("join 2 2", "change 1 1+2", "settle 1 2", "heartbeat 1", "settle 1 2")
                .run("propose 1 10", "settle 1 2", "crash 2", "lose 2 3", "restart 2");
        for (int i = 0; i < 2; i++) {
            world.run("drop-all", "heartbeat 1", "deliver 1->2 AppendEntries", "persist 2");
            world.run("deliver 2->1 AppendEntriesReply");
        }
        assertTrue(world.core(2).status().recovering());
        // If the learner became a voter now and node 1 restarted before notifying it of its recovery, no leader could
        // be elected any more.
        assertEquals("1: refused reason=NOT_CAUGHT_UP", world.told("change 1 1,2"));
        world.run("heartbeat 1", "settle 1 2");
        assertFalse(world.core(2).status().recovering());
        world.run("change 1 1,2", "settle 1 2");
        assertEquals(CoreHarness.members(2), world.core(1).configuration().voters());
    }

    @Test
    void voterIsNotRemovedWhileTheOthersCouldNotElectALeader() {
        TestWorld world = lost().run("heartbeat 1", "settle 1 2 3");
        assertTrue(world.core(2).status().recovering());
        assertEquals("1: refused reason=VOTERS_MISSING", world.told("change 1 1,2"));
        world.run("heartbeat 1", "settle 1 2 3", "heartbeat 1", "settle 1 2 3");
        world.run("change 1 1,2", "settle 1 2 3");
        assertEquals(CoreHarness.members(2), world.core(1).configuration().voters());
    }

    @Test
    void secondLossRequiresANewRecoveryNotification() {
        Progress peer = new Progress(member(2), 6, 0);
        for (long incarnation = 1; incarnation <= 2; incarnation++) {
            long round = 10 * incarnation;
            peer.speaksAs(incarnation, 5);
            assertFalse(peer.mayVote(), "it lacks entries");
            peer.onMatched(5);
            peer.recordRecoveryNotice(round);
            peer.onReply(0, round, 0);
            assertTrue(peer.isToLearnOfRecovery() && !peer.mayVote(), "that round left before it had recovered");
            peer.onReply(0, round + 1, 0);
            assertTrue(peer.mayVote());
        }
    }

    @Test
    void refusalOfALaterEntrySuggestsARollbackIfTheLogEndsBeforeAnAcknowledgedOne() {
        for (long lastIndex : new long[] {20, 21}) {
            Progress peer = new Progress(member(2), 28, 0);
            peer.speaksAs(0, 27);
            peer.onMatched(21);

            peer.checkForRollback(new Message.AppendEntriesReply(
                    member(2), member(1), 2, false, 27, new EntryId(2, lastIndex), 1, 0));

            assertEquals(lastIndex == 21, peer.mayVote());
        }
    }

    @Test
    void leaderProbesAndClearsInFlightMessagesAfterALoss() {
        Progress peer = new Progress(member(2), 6, 0);
        peer.speaksAs(0, 5);
        peer.onMatched(5);
        peer.onSent(7, 100);
        peer.speaksAs(1, 7);
        assertTrue(peer.isProbing());
        assertEquals(0, peer.status(7, 0, 150, Capabilities.ALL).inflightMessages());
        assertEquals(0, peer.matchIndex());
    }

    /** Node 2 has acknowledged entry 2 of leader 1, and has lost it; node 3 has never had it. */
    private static TestWorld lost() {
        return TestWorld.ledByNode1(3)
                .run("propose 1 10", "deliver 1->2 AppendEntries", "persist 2", "drop-all")
                .run("crash 2", "lose 2 2", "restart 2");
    }
}
