package dev.seaworthy.engine.core;

import static dev.seaworthy.engine.core.CoreHarness.LIMITS;
import static dev.seaworthy.engine.core.CoreHarness.member;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Timeouts adapt to disks and networks that are slower than the election timeout. */
class SlowClusterTest {
    private static final long MIN = LIMITS.electionTimeoutMinNanos();
    private static final long MAX = LIMITS.electionTimeoutMaxNanos();

    /** The timeout of a forwarded read. */
    private static final long FORWARDED = 3 * MAX;

    private static final long STALL = LIMITS.diskStallNanos();

    @Test
    void candidateWaitsForItsOwnSyncAndAsLongForTheVoters() {
        CoreHarness node = CoreHarness.started(1, 3);
        becomeCandidate(node);
        long began = node.now;
        node.timeOut();
        node.timeOut();
        assertEquals(RoleName.CANDIDATE, node.core.role());

        node.persistAll();

        assertTimeout(node, MIN + node.now - began, MAX + node.now - began);
    }

    @Test
    void followerThatLeavesASlowLeaderKeepsItsPromise() {
        CoreHarness node = CoreHarness.restored(2, 3, HardState.INITIAL.inTerm(1));
        node.receive(new Message.AppendEntries(member(1), member(2), 1, EntryId.ZERO, 0, 0, -1, Entries.NONE));

        node.core.onSlowLeader(node.now);
        node.drain();
        node.receive(new Message.RequestVote(member(3), member(2), 3, EntryId.ZERO, false));

        assertEquals(List.of(2L, 0L), List.of(node.core.term(), node.core.leaderId()));
        assertEquals(Reason.LEADER_ALIVE, node.ignored());
    }

    @Test
    void slowLeaderLetsTheOthersCampaignFirst() {
        CoreHarness node = CoreHarness.leader(3);

        node.core.onSlowLeader(node.now);

        assertEquals(RoleName.FOLLOWER, node.core.role());
        assertEquals(node.now + MAX, node.core.nextDeadlineNanos());
    }

    @Test
    void singleLongStallLengthensTheTimeoutOnlyUpToABound() {
        CoreHarness node = CoreHarness.started(1, 3);
        becomeCandidate(node);
        node.pass(1000 * MAX);
        node.persistAll();

        assertTimeout(node, MIN + 4 * MAX, 5 * MAX);
    }

    @Test
    void leaderThatLosesItsQuorumDuringAStallWaitsForNoVoters() {
        CoreHarness node = CoreHarness.started(1, 3);
        becomeCandidate(node);
        node.persistAll();
        node.receive(new Message.RequestVoteReply(member(2), member(1), 1, true));
        node.now += 1000 * MAX;
        node.persistAll();

        node.timer();

        assertEquals(RoleName.FOLLOWER, node.core.role());
        assertTimeout(node, MIN, MAX);

        // Nor does its next attempt, because pre-votes need no sync.
        node.timeOut();
        assertEquals(RoleName.PRE_CANDIDATE, node.core.role());
        assertTimeout(node, MIN, MAX);
    }

    @Test
    void leaderThatLosesItsQuorumAfterOrderingAnElectionWaitsForTheVoters() {
        CoreHarness leader = CoreHarness.leader(2);
        leader.pass(2 * MAX);
        leader.persistAll();
        acknowledge(leader, 1);
        leader.pass(1);
        assertTrue(leader.core.onTransfer(leader.now, 2).isAccepted());

        // The quorum's timeout ends just before that of the transfer.
        leader.pass(7 * MAX - 1);
        leader.timer();

        assertEquals(RoleName.FOLLOWER, leader.core.role());
        assertTimeout(leader, MIN + 2 * MAX, 3 * MAX);
    }

    @Test
    void electionTimeoutDoublesFromTheThirdTermUntilATermCommits() {
        CoreHarness node = CoreHarness.started(1, 3);
        for (long factor : new long[] {1, 1, 2, 4, 8}) {
            becomeCandidate(node);
            node.persistAll();
            assertTimeout(node, factor * MIN, factor * MAX);
            assertEquals(factor, node.fork().core.state.backoff.electionFactor());
        }

        node.receive(append(5, 0));
        assertEquals(8, node.core.state.backoff.electionFactor());
        node.receive(append(5, 1));
        node.receive(append(5, 1));
        assertEquals(1, node.core.state.backoff.electionFactor());
    }

    @Test
    void requestsAreRetransmittedToSilentVotersWhileTheTimeoutIsDoubled() {
        CoreHarness node = CoreHarness.started(1, 3);
        for (int term = 1; term <= 4; term++) {
            becomeCandidate(node);
            node.persistAll();
            assertEquals(term > 2, node.core.nextDeadlineNanos() < node.core.state.electionDeadlineNanos);
        }
        node.receive(new Message.RequestVoteReply(member(2), member(1), 4, false));
        for (int round = 0; round < 2; round++) {
            node.forget();
            assertEquals(node.now + MIN, node.fork().core.nextDeadlineNanos());
            node.timeOut();
            assertEquals(List.of(new Message.RequestVote(member(1), member(3), 4, EntryId.ZERO, false)), node.left);
        }

        awaitElectionTimeout(node);
        node.receive(new Message.PreVoteReply(member(2), member(1), 4, false));
        node.forget();
        node.timeOut();
        assertEquals(List.of(new Message.PreVote(member(1), member(3), 4, EntryId.ZERO)), node.left);

        node.receive(append(4, 0));
        assertEquals(node.core.state.electionDeadlineNanos, node.core.nextDeadlineNanos());
    }

    @Test
    void idleQuorumEndsADoubledTimeoutOnlyIfTheOwnDiskIsFast() {
        for (long syncNanos : new long[] {0, 2 * MAX}) {
            CoreHarness node = CoreHarness.started(1, 3);
            for (int term = 1; term <= 5; term++) {
                becomeCandidate(node);
                node.pass(syncNanos);
                node.persistAll();
            }
            new LeadershipEvents(node.core).onQuorumIdle(node.now + 2 * MAX);

            assertEquals(syncNanos == 0 ? RoleName.PRE_CANDIDATE : RoleName.CANDIDATE, node.core.role());
        }
    }

    @Test
    void followerNoticesTheLossOfItsLeaderWithoutBackoff() {
        CoreHarness node = CoreHarness.started(1, 3);
        for (int term = 1; term <= 5; term++) {
            becomeCandidate(node);
            node.persistAll();
        }
        node.receive(append(5, 0));
        assertTimeout(node, MIN, MAX);

        node.timeOut();
        assertTimeout(node, 8 * MIN, 8 * MAX);
    }

    @Test
    void peerInACrashLoopLengthensTheTimeoutOnlyUpToItsPeriod() {
        Backoff backoff = new Backoff(LIMITS);
        for (int term = 1; term <= 30; term++) {
            backoff.onNewTerm(5 * MIN * term);
        }
        assertEquals(8, backoff.electionFactor());
    }

    @Test
    void stableLeaderEndsTheBackoffOfAReplicaThatSeesNoCommit() {
        CoreHarness full = CoreHarness.started(1, 3);
        full.disk(DiskCondition.FULL);
        for (long term = 1; term <= 12; term++) {
            full.receive(append(term, 1));
            full.persistAll();
            full.pass(5 * MAX);
            full.receive(append(term, 1));
        }

        assertTimeout(full, 2 * MIN, MIN + MAX);
    }

    @Test
    void replicaThatIsCutOffDoesNotBackOff() {
        CoreHarness node = CoreHarness.started(1, 3);
        for (int round = 0; round < 20; round++) {
            node.timeOut();
            assertTimeout(node, MIN, MAX);
        }
    }

    @Test
    void backoffNeverExceedsTheLongestDuration() {
        Backoff backoff = new Backoff(LIMITS);
        for (int term = 0; term < 100; term++) {
            backoff.onNewTerm(term * Limits.TIME_MAX_NANOS);
        }

        long longest = backoff.electionFactor() * MAX;
        assertTrue(longest > Limits.TIME_MAX_NANOS / 2 && longest <= Limits.TIME_MAX_NANOS, longest + " ns");
    }

    @Test
    void leaderStaysIfTheOtherDisksAreSlowToo() {
        CoreHarness leader = CoreHarness.leader(3);
        acknowledge(leader, 0);
        leader.pass(STALL * 9 / 10);
        acknowledge(leader, 1);
        leader.pass(STALL);
        acknowledge(leader, 1);
        assertArrayEquals(leader.core.encode(), leader.fork().core.encode());

        leader.timer();

        assertEquals(RoleName.LEADER, leader.core.role());
    }

    @Test
    void leaderWithAHungDiskStepsDownEvenWithoutAFasterVoter() {
        CoreHarness leader = CoreHarness.leader(1);
        leader.pass(4 * STALL);
        leader.timer();
        assertEquals(RoleName.LEADER, leader.core.role());

        leader.pass(1);
        leader.timer();

        assertEquals(RoleName.FOLLOWER, leader.core.role());
    }

    @Test
    void leaderThatSteppedDownForItsDiskDoesNotSeemFitOnceThatIsIdle() {
        CoreHarness leader = CoreHarness.leader(1);
        leader.pass(4 * STALL + 1);
        leader.timer();
        leader.persistAll();
        LeadershipEvents events = new LeadershipEvents(leader.core);

        assertEquals(Fitness.IMPAIRED, events.fitness(leader.now + 15 * MAX));
        assertEquals(Fitness.FIT, events.fitness(leader.now + 16 * MAX));
    }

    /** The next leader may be a third member, which knows nothing of the failed transfer. */
    @Test
    void successorThatLosesItsElectionAfterASlowSyncReportsItselfAsImpaired() {
        assertEquals(Fitness.IMPAIRED, fitnessAfterLostTransfer(2 * MAX));
        assertEquals(Fitness.FIT, fitnessAfterLostTransfer(1));
    }

    private static Fitness fitnessAfterLostTransfer(long syncNanos) {
        CoreHarness node = CoreHarness.restored(1, 3, HardState.INITIAL.inTerm(1));
        node.receive(new Message.AppendEntries(member(2), member(1), 1, EntryId.ZERO, 0, 0, -1, Entries.NONE));
        node.receive(new Message.TimeoutNow(member(2), member(1), 1, EntryId.ZERO));
        node.pass(syncNanos);
        node.persistAll();
        node = node.fork();
        node.receive(new Message.RequestVoteReply(member(2), member(1), 2, false));
        node.receive(new Message.RequestVoteReply(member(3), member(1), 2, false));
        assertEquals(RoleName.FOLLOWER, node.core.role());
        return new LeadershipEvents(node.core).fitness(node.now + 15 * MAX);
    }

    @Test
    void leaderHandsOverOnceItsDiskHasLaggedBehindFastVotersForLong() {
        CoreHarness leader = CoreHarness.leader(3);
        long since = leader.now;
        while (leader.core.status().transferTarget() == null && leader.now - since < 3 * STALL) {
            syncSlowly(leader);
        }

        assertTrue(leader.now - since > STALL, "one slow sync is no reason");
        assertEquals(Fitness.IMPAIRED, new LeadershipEvents(leader.core).fitness(leader.now + 10 * MAX));
        assertNotNull(leader.core.status().transferTarget());
    }

    @Test
    void slowLeaderHandsOverSoonerIfItsQueueIsFull() {
        CoreHarness leader = CoreHarness.leader(3);
        commitWithoutLeader(leader);
        leader.disk(DiskCondition.BUSY);

        syncSlowly(leader);

        assertNotNull(leader.core.status().transferTarget());
    }

    @Test
    void transferAllowsForTheLatencyOfCommits() {
        CoreHarness leader = CoreHarness.leader(2);
        leader.pass(2 * MAX);
        leader.persistAll();
        acknowledge(leader, 1);
        assertEquals(7 * MAX, leader.core.quorumTimeoutNanos());
        CoreHarness later = leader.fork();
        later.core.onTransfer(later.now + MIN, 2);
        later.pass(MIN + MAX);
        later.timer();
        assertEquals(1, later.effects(Effect.EndTransfer.class).size(), "a silent target gets no extra time");
        assertEquals(
                Reason.TRANSFER_TIMED_OUT,
                later.effects(Effect.EndTransfer.class).get(0).reason());
        assertTrue(leader.core.onTransfer(leader.now, 2).isAccepted());

        leader.pass(7 * MAX - 1);
        leader.timer();
        assertEquals(List.of(), leader.effects(Effect.EndTransfer.class));
        leader.pass(1);
        leader.timer();
        assertEquals(
                List.of(new Effect.EndTransfer(member(2), Reason.TRANSFER_TIMED_OUT)),
                leader.effects(Effect.EndTransfer.class));
    }

    @Test
    void forwardedReadOutlastsTheTimeInWhichItsLeaderMayConfirmIt() {
        CoreHarness follower = CoreHarness.started(1, 3);
        follower.receive(append(1, 1));
        follower.persistAll();
        long slow = follower.read().number();
        passWithLeader(follower, FORWARDED - 1);

        long boot = follower.core.state.askedReads.boot();
        follower.receive(new Message.ReadIndexReply(member(2), member(1), 1, boot, slow, 1));

        assertEquals(List.of(new Effect.ReadReady(slow, 1)), follower.effects(Effect.ReadReady.class));
    }

    @Test
    void readTimeoutDoublesAfterALateReplyButNotAfterALostOne() {
        CoreHarness follower = CoreHarness.started(1, 3);
        follower.receive(append(1, 1));
        follower.persistAll();
        long lost = follower.read().number();
        passWithLeader(follower, FORWARDED);
        assertEquals(List.of(new Effect.ReadFailed(lost, Reason.READ_TIMED_OUT)), failedReads(follower));
        long late = follower.read().number();
        passWithLeader(follower, FORWARDED);
        assertEquals(2, failedReads(follower).size());

        long boot = follower.core.state.askedReads.boot();
        follower.receive(new Message.ReadIndexReply(member(2), member(1), 1, boot, late, 1));

        follower.read();
        passWithLeader(follower, 2 * FORWARDED - 1);
        assertEquals(2, failedReads(follower).size());
        passWithLeader(follower, 1);
        assertEquals(3, failedReads(follower).size());

        passWithLeader(follower, 32 * MAX);
        follower.read();
        passWithLeader(follower, FORWARDED);
        assertEquals(4, failedReads(follower).size(), "the timeout has returned to its usual length");
    }

    @Test
    void followerNeedsItsTimersUntilItsReadHasEnded() {
        CoreHarness follower = CoreHarness.started(1, 3);
        follower.receive(append(1, 1));
        follower.persistAll();
        follower.read();
        follower.flush();

        assertFalse(follower.core.isIdle(member -> true, 0));
        passWithLeader(follower, FORWARDED);
        assertTrue(follower.core.isIdle(member -> true, 0));
    }

    private static List<Effect.ReadFailed> failedReads(CoreHarness node) {
        return node.effects(Effect.ReadFailed.class);
    }

    private static void passWithLeader(CoreHarness follower, long nanos) {
        follower.pass(nanos);
        follower.receive(append(1, 1));
        follower.timer();
    }

    /** The others commit an entry at once, and the leader's own sync takes five heartbeats. */
    private static void syncSlowly(CoreHarness leader) {
        leader.propose(1);
        for (int beat = 0; beat < 5; beat++) {
            commitWithoutLeader(leader);
            leader.pass(LIMITS.heartbeatNanos());
            leader.timer();
            leader.flush();
        }
        leader.persistAll();
    }

    private static void commitWithoutLeader(CoreHarness leader) {
        long index = leader.core.lastEntry().index();
        acknowledge(leader, index);
        leader.receive(new Message.AppendEntriesReply(member(3), member(1), 1, true, index, EntryId.ZERO, 0, 0));
    }

    private static void awaitElectionTimeout(CoreHarness node) {
        long deadlineNanos = node.core.state.electionDeadlineNanos;
        do {
            node.timeOut();
        } while (node.now < deadlineNanos);
    }

    private static void becomeCandidate(CoreHarness node) {
        awaitElectionTimeout(node);
        node.receive(new Message.PreVoteReply(member(2), member(1), node.core.term(), true));
    }

    private static void acknowledge(CoreHarness leader, long index) {
        leader.receive(new Message.AppendEntriesReply(member(2), member(1), 1, true, index, EntryId.ZERO, 0, 0));
    }

    /** The first entry of node 2, which leads this term. */
    private static Message append(long term, long leaderCommit) {
        return new Message.AppendEntries(
                member(2), member(1), term, EntryId.ZERO, leaderCommit, 0, Progress.UNKNOWN, TestEntries.ofTerms(term));
    }

    private static void assertTimeout(CoreHarness node, long least, long below) {
        long timeout = node.core.state.electionDeadlineNanos - node.now;
        assertTrue(timeout >= least && timeout < below, timeout + " ns is not from " + least + " to " + below);
    }
}
