package dev.seaworthy.engine.core;

import static dev.seaworthy.engine.core.CoreHarness.LIMITS;
import static dev.seaworthy.engine.core.CoreHarness.member;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

/** What is due at a deadline happens then, once, and not a nanosecond earlier. */
class DeadlinesTest {
    private static final long COMMIT_DELAY = 10;

    @Test
    void followersAreNotifiedOfACommitOnceAfterTheDelay() {
        CoreHarness leader = afterACommit();
        assertEquals(leader.now + COMMIT_DELAY, leader.core.nextDeadlineNanos());
        leader.pass(COMMIT_DELAY - 1);
        leader.flush();
        assertEquals(List.of(), leader.left);
        leader.pass(1);
        leader.flush();
        leader.flush();
        assertEquals(1, leader.onlyLeft(Message.AppendEntries.class).leaderCommit());
        assertEquals(leader.now - COMMIT_DELAY + LIMITS.heartbeatNanos(), leader.core.nextDeadlineNanos());
    }

    @Test
    void entriesSentDuringTheDelayCarryTheCommitInstead() {
        CoreHarness leader = afterACommit();
        leader.propose(1);
        leader.flush();
        assertEquals(leader.now + LIMITS.heartbeatNanos(), leader.core.nextDeadlineNanos());

        CoreHarness late = afterACommit();
        late.pass(COMMIT_DELAY);
        late.propose(1);
        late.flush();
        assertEquals(1, late.onlyLeft(Message.AppendEntries.class).entries().count());
    }

    @Test
    void aReadThatTheLeaderCannotConfirmFailsOnce() {
        CoreHarness leader = CoreHarness.leader(3);
        long read = leader.read().number();
        leader.pass(LIMITS.electionTimeoutMaxNanos() - 1);
        leader.flush();
        assertEquals(List.of(), leader.effects(Effect.ReadFailed.class));
        leader.pass(1);
        leader.flush();
        leader.flush();
        assertEquals(
                List.of(new Effect.ReadFailed(read, Reason.READ_TIMED_OUT)), leader.effects(Effect.ReadFailed.class));
    }

    @Test
    void aDiskIsStalledOnlyBeyondItsLimit() {
        CoreHarness leader = CoreHarness.leader(2);
        Message acknowledgement = new Message.AppendEntriesReply(member(2), member(1), 1, true, 1, EntryId.ZERO, 0, 0);
        leader.receive(acknowledgement);
        leader.pass(LIMITS.diskStallNanos());
        leader.receive(acknowledgement);
        leader.timer();
        assertEquals(RoleName.LEADER, leader.core.role());
        leader.pass(1);
        leader.timer();
        assertEquals(RoleName.FOLLOWER, leader.core.role());
        assertTrue(leader.core.nextDeadlineNanos() > leader.now);
        leader.timeOut();
        assertTrue(leader.core.nextDeadlineNanos() > leader.now, "who cannot campaign waits again");
    }

    @Test
    void voterSilentForAnElectionTimeoutIsNotATransferTarget() {
        CoreHarness leader = afterACommit();
        long silentNanos = leader.now + LIMITS.electionTimeoutMinNanos();
        assertTrue(
                leader.core.fork().onTransfer(silentNanos - 1, HardState.NOBODY).isAccepted());
        assertEquals(
                Reason.NO_TARGET,
                leader.core.onTransfer(silentNanos, HardState.NOBODY).refusal());
    }

    @Test
    void theLast32RoundsAreRemembered() {
        Reads reads = new Reads();
        for (int round = 1; round <= 70; round++) {
            reads.numberRound();
            reads.roundLeaves(10L * round);
            reads.roundLeaves(10L * round + 1);
            for (int asked = 1; asked <= round; asked++) {
                assertEquals(asked > round - 32 ? 10L * asked : Long.MIN_VALUE, reads.leftNanos(asked));
            }
        }
    }

    @Test
    void aRoundOfCatchingUpMayTakeAnElectionTimeoutAndNoLonger() {
        for (long took : new long[] {150, 151}) {
            Progress learner = new Progress(member(2), 6, 0);
            learner.speaksAs(0, 5);
            learner.onMatched(5);
            assertFalse(learner.isProbing(), "the entry before the probe has been acknowledged");
            learner.measureCatchUp(9, took, 150);
            assertEquals(took == 150, learner.isCaughtUp(9, took + 150, 150));
            assertFalse(learner.isCaughtUp(9, took + 151, 150));
        }
    }

    @Test
    void learnerThatFollowsASlowQuorumCloselyHasCaughtUp() {
        Progress learner = new Progress(member(2), 6, 0);
        learner.speaksAs(0, 9);
        learner.onMatched(5);
        learner.measureCommitLag(6, 1_000);
        learner.measureCommitLag(7, 1_010);
        assertFalse(learner.isCaughtUp(9, 1_010, 150));

        learner.onMatched(6);
        learner.measureCommitLag(7, 1_020);
        assertTrue(learner.isCaughtUp(9, 1_150, 150));
        assertFalse(learner.isCaughtUp(9, 1_151, 150));

        learner.onMatched(7);
        learner.measureCommitLag(7, 1_200);
        assertTrue(learner.isCaughtUp(9, 1_350, 150));
    }

    @Test
    void aSnapshotDoesNotWaitForTheAnswerToAProbe() {
        Progress peer = new Progress(member(2), 1, 0);
        peer.onSent(1, 1);
        peer.beginSnapshot(new SnapshotMeta(new EntryId(1, 9), 0, 0, Configuration.NONE, 20, 0, 0));
        assertTrue(peer.maySendChunk());
    }

    /** The leader of two, at the moment of its first commit. */
    private static CoreHarness afterACommit() {
        TestEntries none = TestEntries.ofTerms();
        CoreHarness leader = CoreHarness.started(
                CoreOptions.of(member(1), LIMITS.withCommitDelayNanos(COMMIT_DELAY), 1),
                CoreStart.of(Configuration.ofVoters(CoreHarness.members(2)), HardState.INITIAL, none, 0),
                none);
        leader.campaignAndWin();
        leader.flush();
        leader.persistAll();
        leader.receive(new Message.AppendEntriesReply(member(2), member(1), 1, true, 1, EntryId.ZERO, 0, 0));
        leader.flush();
        leader.forget();
        return leader;
    }
}
