package dev.seaworthy.engine.digest;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.condition.Divergence;
import dev.seaworthy.engine.condition.Divergence.Kind;
import dev.seaworthy.engine.condition.Divergence.Verdict;
import dev.seaworthy.engine.condition.DivergencePolicy;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.session.StateDigest;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Three voters, whose windows have ten entries each. The interval is 1. */
class DigestJudgeTest {
    private static final int RIGHT = 0;

    private final DigestJudge judge = new DigestJudge(1, List.of());
    private Configuration members = Configuration.ofVoters(List.of(member(1), member(2), member(3)));
    private DivergencePolicy policy = DivergencePolicy.HALT_ON_STATE;
    private long process = 1;
    private long version = 1;
    private long restoredIndex;
    private long now;

    @Test
    void stateIsBlamedOnTheEntriesSinceItLastAgreed() {
        states(10, RIGHT, RIGHT, RIGHT);
        states(20, RIGHT, RIGHT, 7);
        states(30, RIGHT, RIGHT, 7);

        assertEquals(List.of(new Divergence(member(3), Kind.STATE, Verdict.HALTED, 11, 20)), findings());
    }

    @Test
    void soleVoterDoesNotVouchForItsOwnEntries() {
        Configuration all = members;
        members = Configuration.ofVoters(List.of(member(1)));
        states(10, 7);
        assertEquals(List.of(), findings());

        members = all;
        states(20, 7, RIGHT, RIGHT);
        assertEquals(List.of(new Divergence(member(1), Kind.STATE, Verdict.HALTED, 1, 20)), findings());
    }

    @Test
    void soleVoterIsDisputedOnceTheLearnerThatItOutvotedVotes() {
        policy = DivergencePolicy.REPORT;
        members = Configuration.ofVoters(List.of(member(1))).withLearner(member(2));
        states(10, 7, RIGHT);
        assertEquals(List.of(Verdict.REPORTED), verdicts());

        members = Configuration.ofVoters(List.of(member(1), member(2)));
        states(20, 7, RIGHT);
        now += 3;
        assertEquals(List.of(Verdict.NO_MAJORITY, Verdict.REPORTED), verdicts());
    }

    @ParameterizedTest
    @CsvSource({"REPORT, REPORTED", "HALT_ON_STATE, REPORTED", "HALT_ON_ANY, HALTED"})
    void resultsHaltOnlyAMemberThatOptsIn(DivergencePolicy chosen, Verdict verdict) {
        policy = chosen;
        report(1, 20, 7, RIGHT);
        report(2, 20, RIGHT, RIGHT);
        report(3, 20, RIGHT, RIGHT);

        assertEquals(List.of(new Divergence(member(1), Kind.RESULTS, verdict, 11, 20)), findings());
    }

    @Test
    void disputeWaitsForTheThirdVoterAndEndsWhenItReports() {
        states(10, RIGHT, 7);
        assertEquals(List.of(), findings());

        now += 3;
        assertEquals(List.of(Verdict.NO_MAJORITY, Verdict.NO_MAJORITY), verdicts());

        report(3, 10, RIGHT, RIGHT);
        assertEquals(List.of(new Divergence(member(2), Kind.STATE, Verdict.HALTED, 1, 10)), findings());
    }

    @Test
    void memberThatHaltsCannotOutvoteASecondOne() {
        states(10, RIGHT, RIGHT, 7);
        states(20, RIGHT, 7, RIGHT);
        now += 3;

        assertEquals(List.of(Verdict.NO_MAJORITY, Verdict.NO_MAJORITY, Verdict.HALTED), verdicts());
    }

    @Test
    void copyOfOneSideCannotDecideADispute() {
        states(10, RIGHT, RIGHT);
        states(20, 7, RIGHT);
        now += 3;
        states(30, 7, RIGHT);
        restoredIndex = 20;
        report(3, 30, RIGHT, 7);

        assertEquals(List.of(new Divergence(member(2), Kind.STATE, Verdict.NO_MAJORITY, 11, 20)), findings());
    }

    @Test
    void memberWithAStateThatWasOnlyReportedCannotOutvoteAnother() {
        policy = DivergencePolicy.REPORT;
        report(1, 10, RIGHT, 7);
        policy = DivergencePolicy.HALT_ON_STATE;
        states(10, 7, RIGHT, RIGHT);
        states(20, 7, RIGHT, 7);

        assertFalse(verdicts().contains(Verdict.HALTED));
    }

    @Test
    void memberThatRunsAgainIsNotCalledHalted() {
        states(10, RIGHT, RIGHT, 7);
        process = 2;
        version = 2;
        report(3, 10, RIGHT, 7);
        assertEquals(List.of(Verdict.REPORTED), verdicts());

        judge.add(member(3), new DigestReport(3, 0, policy, 0, List.of(new DigestWindow(1, 10, RIGHT, null))), now);
        assertEquals(List.of(), findings());
    }

    @Test
    void statesOfDifferentVersionsAreNotCompared() {
        states(10, RIGHT, RIGHT);
        version = 2;
        report(3, 10, RIGHT, 7);
        now += 3;

        assertEquals(List.of(), findings());
    }

    @Test
    void findingOutlastsAgreementUntilItsMemberHasRestarted() {
        policy = DivergencePolicy.REPORT;
        states(10, RIGHT, RIGHT, 7);
        states(20, RIGHT, RIGHT, RIGHT);
        assertEquals(List.of(Verdict.REPORTED), verdicts());

        process = 2;
        report(3, 20, RIGHT, RIGHT);
        assertEquals(List.of(), findings());
    }

    @Test
    void findingEndsWhenItsMemberIsRemoved() {
        states(10, RIGHT, RIGHT, 7);
        members = Configuration.ofVoters(List.of(member(1), member(2)));

        assertEquals(List.of(), findings());
    }

    @Test
    void learnerThatDiffersGetsOneSnapshotAndThenHalts() {
        members = members.withLearner(member(4));
        states(10, RIGHT, RIGHT, RIGHT, 7);
        assertEquals(List.of(Verdict.REPORTED), verdicts());
        assertFalse(judge.confirms(member(4), 10, 100));
        assertEquals(List.of(member(4)), judge.learnersToCorrect());
        judge.onSnapshotDue(member(4), 25);
        states(20, RIGHT, RIGHT, RIGHT, 7);
        assertEquals(List.of(Verdict.REPORTED), verdicts());
        assertEquals(List.of(), judge.learnersToCorrect());
        states(30, RIGHT, RIGHT, RIGHT, 7);
        assertEquals(List.of(Verdict.HALTED), verdicts());
    }

    @Test
    void learnerThatAgreesAfterItsSnapshotIsConfirmed() {
        members = members.withLearner(member(4));
        states(10, RIGHT, RIGHT, RIGHT, 7);
        states(20, RIGHT, RIGHT, RIGHT);
        restoredIndex = 15;
        report(4, 20, RIGHT, RIGHT);
        assertEquals(List.of(), findings());
        assertTrue(judge.confirms(member(4), 20, 0));
        assertFalse(judge.confirms(member(4), 21, 100), "it has not been compared that far");
    }

    @Test
    void withoutAMajorityThatCanCompareOneVoterConfirmsALearnerInTheEnd() {
        members = members.withLearner(member(4));
        states(10, RIGHT);
        assertFalse(judge.confirms(member(4), 10, 3), "it has not reported");
        report(4, 10, RIGHT, RIGHT);
        assertFalse(judge.confirms(member(4), 10, 2));
        assertTrue(judge.confirms(member(4), 10, 3));

        states(20, RIGHT);
        report(4, 20, RIGHT, 7);
        assertFalse(judge.confirms(member(4), 10, 3));
        now += 3;
        assertEquals(List.of(Verdict.NO_MAJORITY, Verdict.NO_MAJORITY), verdicts());
        assertEquals(List.of(member(4)), judge.learnersToCorrect());
    }

    @Test
    void learnerWithAnotherDigestVersionIsConfirmedInTheEnd() {
        members = members.withLearner(member(4));
        states(10, RIGHT, RIGHT, RIGHT);
        version = 2;
        report(4, 10, RIGHT, 7);
        assertTrue(judge.confirms(member(4), 10, 3));
    }

    private void states(long index, int... byNode) {
        for (int i = 0; i < byNode.length; i++) {
            report(i + 1, index, RIGHT, byNode[i]);
        }
    }

    private void report(int node, long index, int results, int state) {
        DigestWindow window = new DigestWindow(index - 9, index, results, new StateDigest(index, state));
        judge.add(member(node), new DigestReport(process, version, policy, restoredIndex, List.of(window)), now);
        judge.judge(members, now);
    }

    private List<Divergence> findings() {
        judge.judge(members, now);
        return judge.verdictFor(member(1)).findings().stream()
                .map(Finding::divergence)
                .toList();
    }

    private List<Verdict> verdicts() {
        return findings().stream().map(Divergence::verdict).toList();
    }

    private static Member member(int node) {
        return new Member(node, node);
    }
}
