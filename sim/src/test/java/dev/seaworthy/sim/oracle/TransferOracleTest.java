package dev.seaworthy.sim.oracle;

import static dev.seaworthy.sim.oracle.ScriptedRun.entry;
import static dev.seaworthy.sim.oracle.ScriptedRun.member;
import static dev.seaworthy.sim.oracle.ScriptedRun.members;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Effect;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.MembershipChange;
import dev.seaworthy.engine.core.Message;
import dev.seaworthy.engine.core.Reason;
import java.util.List;
import org.junit.jupiter.api.Test;

class TransferOracleTest {
    /** n1 leads n2 and n3, which have committed three entries; n4 is spare. */
    private final ScriptedRun run = ScriptedRun.withConfiguration(4, 3, 3);

    private ScriptedRun handOver(int target, long lastIndex) {
        return run.decide(1, new Message.TimeoutNow(member(1), member(target), 1, new EntryId(1, lastIndex)));
    }

    @Test
    void transferToAnUpToDateVoterIsLegal() {
        handOver(2, 3).send(1, new Message.TimeoutNow(member(1), member(2), 1, new EntryId(1, 3)));
        run.elect(2, 2, 3).follow(1, 2).append(2, 4, 2);
        run.assertLegal();
    }

    @Test
    void leaderMayContinueAfterAFailedTransfer() {
        handOver(2, 3);
        run.oracles.onEffect(1, new Effect.EndTransfer(member(2), Reason.TRANSFER_TIMED_OUT));
        run.append(1, 4, 1).assertLegal();
    }

    @Test
    void proposalAcceptedDuringATransferIsReported() {
        handOver(2, 3).append(1, 4, 1);
        run.assertBroken(
                "Transfer",
                "n1 appended index 4 although it has told another node to campaign and the transfer is"
                        + " still in progress");
    }

    @Test
    void jointConfigurationIsLeftEvenDuringATransfer() {
        Configuration target = Configuration.ofVoters(members(1, 2, 4));
        run.oracles.membershipAsked(1, new MembershipChange(1, target));
        run.replicate(entry(4, 1, new Configuration(members(1, 2, 4), members(1, 2, 3), List.of())), 1, 2);
        handOver(2, 4).commit(1, 4).append(1, entry(5, 1, target));
        run.assertLegal();
    }

    @Test
    void handingOverToAnIncompleteLogIsReported() {
        run.append(1, 4, 1).append(2, 4, 1);
        handOver(2, 4);
        run.assertBroken("Transfer", "n1 told n2 to campaign although its disk does not hold index 4");
    }

    @Test
    void handingOverAnEarlierLogThanTheOwnIsReported() {
        run.append(1, 4, 1);
        handOver(2, 3);
        run.assertBroken("Transfer", "n1 told n2 to campaign as if its own log ended at index 3");
    }

    @Test
    void transferToANonVoterIsReported() {
        handOver(4, 3);
        run.assertBroken(
                "Transfer", "n1 told n4 to campaign although it does not vote in the configuration of index 1");
    }

    @Test
    void handingOverWithoutLeadingIsReported() {
        run.follow(1, 2);
        handOver(2, 3);
        run.assertBroken("Transfer", "n1 told n2 to campaign without leading term 1");
    }

    @Test
    void entriesThatTheTargetLostUnknownToTheLeaderAreExcused() {
        run.lose(2, 3).start(2);
        handOver(2, 3);
        run.assertLegal();
    }

    @Test
    void entriesThatTheTargetReplacedInALaterTermAreExcused() {
        ScriptedRun five = ScriptedRun.withConfiguration(5, 5, 3);
        five.replicate(4, 1, 1, 2).elect(5, 2, 3, 4, 5).append(5, 4, 2);
        five.follow(2, 2).truncate(2, 4).append(2, 4, 2);
        five.decide(1, new Message.TimeoutNow(member(1), member(2), 1, new EntryId(1, 4)));
        five.assertLegal();
    }
}
