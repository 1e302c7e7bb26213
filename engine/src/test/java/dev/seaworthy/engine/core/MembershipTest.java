package dev.seaworthy.engine.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Membership changes (§6, thesis chapter 4). */
class MembershipTest {
    @Test
    void aConfigurationIsInForceAsSoonAsItIsAppended() {
        TestWorld world = TestWorld.ledByNode1(3);
        world.run("change 1 1,2");
        assertEquals(CoreHarness.members(2), world.core(1).configuration().voters());
        assertEquals(1, world.core(1).commitIndex());
    }

    @Test
    void removingOneVoterTakesOneEntryAndRemovingTwoIsJoint() {
        assertFalse(TestWorld.ledByNode1(5)
                .run("change 1 1,2,3,4")
                .core(1)
                .configuration()
                .isJoint());
        assertTrue(TestWorld.ledByNode1(5)
                .run("change 1 1,2,3")
                .core(1)
                .configuration()
                .isJoint());
    }

    @Test
    void theJointStateIsLeftOnceItIsCommitted() {
        TestWorld world = TestWorld.ledByNode1(5).run("change 1 1,2,3", "settle 1 2 3 4 5");
        assertEquals(
                Configuration.ofVoters(CoreHarness.members(3)), world.core(1).configuration());
        assertEquals(3, world.core(1).configurationIndex());
        assertEquals(3, world.core(1).commitIndex());
    }

    @Test
    void aChangeComputedFromAnotherConfigurationIsRefused() {
        TestWorld world = TestWorld.ledByNode1(3);
        assertEquals("1: refused reason=CONFIGURATION_CHANGED", world.told("change 1 1,2 expecting 9"));
    }

    @Test
    void currentConfigurationIsNotAChange() {
        assertEquals(
                "1: refused reason=NOTHING_TO_CHANGE", TestWorld.ledByNode1(3).told("change 1 1,2,3"));
    }

    @Test
    void onlyALeaderChangesMembers() {
        assertEquals("2: refused reason=NOT_LEADER", TestWorld.ledByNode1(3).told("change 2 1,2"));
    }

    @Test
    void aNewVoterHasToBeALearnerFirst() {
        TestWorld world = TestWorld.ledByNode1(3).run("join 4 4");
        assertEquals("1: refused reason=NOT_CAUGHT_UP", world.told("change 1 1,2,3,4"));
    }

    @Test
    void aLearnerThatNeverAnsweredIsNotPromoted() {
        TestWorld world = TestWorld.ledByNode1(3).run("join 4 4", "change 1 1,2,3+4", "settle 1 2 3");
        assertEquals("1: refused reason=NOT_CAUGHT_UP", world.told("change 1 1,2,3,4"));
    }

    @Test
    void learnerThatHasCaughtUpIsPromoted() {
        TestWorld world = withLearner();
        world.run("change 1 1,2,3,4", "settle 1 2 3 4");
        assertEquals(CoreHarness.members(4), world.core(1).configuration().voters());
    }

    @Test
    void aLearnerThatFellBehindIsNotPromoted() {
        TestWorld world = withLearner();
        world.run("propose 1 10", "settle 1 2 3", "pass 40", "propose 1 10", "settle 1 2 3");
        // The learner answers heartbeats, and so is alive, but its log does not grow.
        for (int i = 0; i < 4; i++) {
            world.run("heartbeat 1", "drop 1->4 AppendEntries", "settle 1 2 3");
        }
        assertEquals("1: refused reason=NOT_CAUGHT_UP", world.told("change 1 1,2,3,4"));
    }

    @Test
    void aVoterThatIsDemotedVotesUntilTheChangeIsDone() {
        TestWorld world = TestWorld.ledByNode1(5).run("change 1 1,2,3+4,5");
        assertTrue(world.core(1).configuration().isVoter(CoreHarness.member(5)));
        world.run("settle 1 2 3 4 5");
        assertFalse(world.core(1).configuration().isVoter(CoreHarness.member(5)));
        assertTrue(world.core(1).configuration().contains(CoreHarness.member(5)));
    }

    @Test
    void aLeaderThatIsBeingDemotedSendsItselfNoSnapshot() {
        RaftCore leader = TestWorld.ledByNode1(3).run("change 1 2,3+1").core(1);
        assertTrue(leader.configuration().learners().contains(leader.leader()));
        assertEquals(0, new SnapshotEvents(leader).onSnapshotNeeded(leader.state.nowNanos, leader.self()));
    }

    @Test
    void aNodesNewDiskTakesThePlaceOfTheOldOne() {
        TestWorld world = TestWorld.ledByNode1(3)
                .run("wipe 3 99", "change 1 1,2,3+3/99", "settle 1 2 3", "heartbeat 1", "settle 1 2 3")
                .run("change 1 1,2,3/99", "settle 1 2 3", "heartbeat 1", "settle 1 2 3");
        List<Member> voters = List.of(CoreHarness.member(1), CoreHarness.member(2), new Member(3, 99));
        assertEquals(voters, world.core(1).configuration().voters());
        assertEquals(voters, world.core(3).configuration().voters());
        assertEquals(world.core(1).commitIndex(), world.core(3).commitIndex());
    }

    @Test
    void aRemovedLeaderNoLongerCampaigns() {
        TestWorld world = TestWorld.ledByNode1(3).run("change 1 2,3", "settle 1 2 3", "heartbeat 2", "settle 1 2 3");
        assertEquals(RoleName.FOLLOWER, world.core(1).role());
        assertEquals("", world.told("pass 1000", "campaign 1"));
    }

    @Test
    void aNodeThatIsYetToJoinFindsTheFirstConfigurationInTheLog() {
        TestWorld world = withLearner();
        assertEquals(
                Configuration.ofVoters(CoreHarness.members(3)), world.core(4).configurationAt(1));
        assertTrue(world.core(4).configuration().learners().contains(CoreHarness.member(4)));
    }

    @Test
    void learnerCampaignsOnlyIfItHasOverwrittenTheEndOfACandidatesLog() {
        assertEquals(RoleName.PRE_CANDIDATE, learnersRoleAfterPreVote(new EntryId(1, 2)));
        assertEquals(RoleName.FOLLOWER, learnersRoleAfterPreVote(new EntryId(1, 1)));
        assertEquals(RoleName.FOLLOWER, learnersRoleAfterPreVote(new EntryId(2, 3)));
    }

    /** The learner has entry 1 of term 1, and entry 2 of term 2. */
    private static RoleName learnersRoleAfterPreVote(EntryId candidateLast) {
        Member self = CoreHarness.member(4);
        Configuration members = Configuration.ofVoters(CoreHarness.members(3)).withLearner(self);
        CoreHarness learner =
                CoreHarness.restored(4, members, HardState.INITIAL.inTerm(2), 0, TestEntries.ofTerms(1, 2));
        learner.receive(new Message.PreVote(CoreHarness.member(1), self, 2, candidateLast));
        learner.timeOut();
        return learner.core.role();
    }

    private static TestWorld withLearner() {
        return TestWorld.ledByNode1(3)
                .run("join 4 4", "change 1 1,2,3+4", "settle 1 2 3 4", "heartbeat 1", "settle 1 2 3 4")
                .run("heartbeat 1", "settle 1 2 3 4");
    }
}
