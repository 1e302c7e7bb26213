package dev.seaworthy.sim.oracle;

import static dev.seaworthy.sim.oracle.ScriptedRun.ELECTION_TIMEOUT_NANOS;
import static dev.seaworthy.sim.oracle.ScriptedRun.member;
import static dev.seaworthy.sim.oracle.ScriptedRun.members;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.core.MembershipChange;
import dev.seaworthy.engine.entry.ConfigurationCodec;
import dev.seaworthy.engine.entry.LogEntry;
import java.util.List;
import org.junit.jupiter.api.Test;

class PromotionOracleTest {
    private static final Configuration THREE = Configuration.ofVoters(members(1, 2, 3));
    private static final Configuration WITH_LEARNER = new Configuration(members(1, 2, 3), List.of(), members(4));
    private static final Configuration FOUR = THREE.withVoter(member(4));
    private static final long CAUGHT_UP_WITHIN = 2 * ELECTION_TIMEOUT_NANOS;
    private static final String LACKS_ENTRY_3 = "n1 made n4 a voter in the configuration of index 4, although it had"
            + " not caught up: its disk lacks the committed entry of index 3";

    /** n1 leads n1, n2 and n3, which have committed two entries of time 0; n4 is spare. */
    private final ScriptedRun run = ScriptedRun.withConfiguration(4, 3, 2);

    /** The leader appends a configuration at a time, and then all voters commit it. */
    private void change(long index, long expectedIndex, Configuration target, long timeNanos) {
        run.oracles.membershipAsked(1, new MembershipChange(expectedIndex, target));
        LogEntry entry = new LogEntry(index, 1, EntryKind.CONFIGURATION, timeNanos, ConfigurationCodec.encode(target));
        run.append(1, entry);
        run.oracles.onLed(1, entry, timeNanos);
        run.onDisk(1, index, 1)
                .append(2, entry)
                .onDisk(2, index, 1)
                .append(3, entry)
                .onDisk(3, index, 1);
    }

    private void addLearner() {
        change(3, 1, WITH_LEARNER, 0);
        run.commit(1, 3);
    }

    @Test
    void learnerThatHoldsAllOldEntriesMayVote() {
        addLearner();
        run.onDisk(4, 1, 1).onDisk(4, 2, 1).onDisk(4, 3, 1);
        change(4, 3, FOUR, CAUGHT_UP_WITHIN + 1);
        run.assertLegal();
    }

    @Test
    void learnerMayLackRecentEntries() {
        addLearner();
        change(4, 3, FOUR, CAUGHT_UP_WITHIN);
        run.assertLegal();
    }

    @Test
    void aLearnerThatLagsMustNotVote() {
        addLearner();
        run.onDisk(4, 1, 1).onDisk(4, 2, 1);
        change(4, 3, FOUR, CAUGHT_UP_WITHIN + 1);
        run.assertBroken("Membership", LACKS_ENTRY_3);
    }

    private void promoteWithoutAnEntryCommittedAgo(long nanos) {
        long nowNanos = CAUGHT_UP_WITHIN + 1;
        run.oracles.onLeaderCommit(1, 2, 0);
        addLearner();
        run.oracles.onLeaderCommit(1, 3, nowNanos - nanos);
        run.onDisk(4, 1, 1).onDisk(4, 2, 1);
        change(4, 3, FOUR, nowNanos);
    }

    @Test
    void learnerMayLackWhatASlowQuorumHasJustCommitted() {
        promoteWithoutAnEntryCommittedAgo(ELECTION_TIMEOUT_NANOS - 1);
        run.assertLegal();
    }

    @Test
    void learnerMustNotLagATimeoutBehindASlowQuorum() {
        promoteWithoutAnEntryCommittedAgo(ELECTION_TIMEOUT_NANOS);
        run.assertBroken("Membership", LACKS_ENTRY_3);
    }

    @Test
    void aMachineThatWasNoLearnerMustNotVote() {
        change(3, 1, FOUR, 0);
        run.assertBroken(
                "Membership",
                "n1 made n4 a voter in the configuration of index 3, although it was not a learner before");
    }

    @Test
    void learnerIsExcusedForEntriesThatItsDiskHasLost() {
        addLearner();
        run.onDisk(4, 1, 1).onDisk(4, 2, 1).onDisk(4, 3, 1).lose(4, 2);
        change(4, 3, FOUR, CAUGHT_UP_WITHIN + 1);
        run.assertLegal();
    }
}
