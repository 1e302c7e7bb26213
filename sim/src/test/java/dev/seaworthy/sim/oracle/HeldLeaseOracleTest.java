package dev.seaworthy.sim.oracle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.kv.KvCommand;
import dev.seaworthy.kv.LeaseCommand;
import dev.seaworthy.kv.codec.KvCodec;
import dev.seaworthy.kv.store.KvStateMachine;
import dev.seaworthy.sim.scenario.DiskSpec;
import dev.seaworthy.sim.scenario.NetworkSpec;
import dev.seaworthy.sim.scenario.QuietScenario;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.scenario.ServerSpec;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The lease of these tests lasts for a second, and is granted at 0. */
class HeldLeaseOracleTest {
    private static final long MILLI = 1_000_000;

    private final List<String> violations = new ArrayList<>();
    private final Scenario scenario = QuietScenario.of(3, 1, NetworkSpec.PLAIN, DiskSpec.PLAIN);
    /** An entry at least every 600 ms, and 750 ms for a leader to react. */
    private final HeldLeaseOracle oracle = new HeldLeaseOracle(
            scenario, ServerSpec.plain(300 * MILLI).limits(), found -> violations.add(found.code()));

    private final KvStateMachine store = new KvStateMachine();
    private long index;

    HeldLeaseOracleTest() {
        execute(0, 0, new LeaseCommand.Enable());
        execute(0, 0, new LeaseCommand.Grant(7, 1));
    }

    private void execute(long millis, long clusterMillis, KvCommand command) {
        store.apply(++index, clusterMillis * MILLI, KvCodec.encode(command));
        oracle.executed(millis * MILLI, index, command, store.view());
    }

    @Test
    void aLeaseMayEndAfterItsTime() {
        oracle.answered(index, 7, 0);
        execute(1_000, 1_010, new LeaseCommand.Expire());
        assertEquals(List.of(), violations);
    }

    @Test
    void aLeaseThatEndsWhileItsHolderReliesOnItIsReported() {
        oracle.answered(index, 7, 0);
        execute(999, 1_010, new LeaseCommand.Expire());
        assertEquals(List.of("ENDED_EARLY"), violations);
    }

    @Test
    void expiredLeaseIsReportedIfTheHolderLearnsOfTheRenewalOnlyAfterwards() {
        execute(400, 400, new LeaseCommand.Renew(List.of(7L)));
        long renewal = index;
        execute(900, 1_410, new LeaseCommand.Expire());
        assertEquals(List.of(), violations);
        oracle.answered(renewal, 7, 300 * MILLI);
        assertEquals(List.of("ENDED_EARLY"), violations);
    }

    @Test
    void aRefusedGrantRenewsNothing() {
        execute(800, 800, new LeaseCommand.Grant(7, 1));
        oracle.answered(index, 7, 700 * MILLI);
        execute(1_000, 1_010, new LeaseCommand.Expire());
        assertEquals(List.of(), violations);
    }

    @Test
    void aLeaseMayBeRevokedAtAnyTime() {
        oracle.answered(index, 7, 0);
        execute(10, 10, new LeaseCommand.Revoke(7));
        assertEquals(List.of(), violations);
    }

    @Test
    void nothingIsPromisedIfAClockLeaps() {
        oracle.answered(index, 7, 0);
        oracle.onClockJump(500 * MILLI);
        execute(600, 5_000, new LeaseCommand.Expire());
        assertEquals(List.of(), violations);
    }

    @Test
    void aHolderThatReliesOnAnExpiredLeaseIsReported() {
        execute(1_000, 1_010, new LeaseCommand.Expire());
        oracle.reliedOn(7, 0, 1_000 * MILLI);
        assertEquals(List.of(), violations);
        oracle.reliedOn(7, 0, 1_001 * MILLI);
        assertEquals(List.of("HOLDER_NOT_NOTIFIED"), violations);
    }

    @Test
    void aLeaseThatStaysUnderOneLeaderIsReported() {
        calm(0, 1_750);
        assertEquals(List.of(), violations);
        calm(0, 1_800);
        assertEquals(List.of("STAYS"), violations);
        assertFalse(oracle.haveEnded());
        execute(1_800, 1_800, new LeaseCommand.Expire());
        assertTrue(oracle.haveEnded());
    }

    @Test
    void aChangeOfLeaderAddsOnlyTheIdleTimeAndTheTimeWithoutALeader() {
        calm(0, 1_700);
        calm(9_000, 10_400);
        assertEquals(List.of(), violations);
        calm(9_000, 10_450);
        assertEquals(List.of("STAYS"), violations);
    }

    @Test
    void aLogWithoutEntriesIsReportedWhileThereAreLeases() {
        oracle.checkExpiry(1_350 * MILLI, 0, 0);
        assertEquals(List.of(), violations);
        oracle.checkExpiry(1_400 * MILLI, 0, 0);
        assertEquals(List.of("NO_ENTRY"), violations);
    }

    private void calm(long sinceMillis, long untilMillis) {
        oracle.checkExpiry(sinceMillis * MILLI, sinceMillis * MILLI, 0);
        oracle.applied(untilMillis * MILLI);
        oracle.checkExpiry(untilMillis * MILLI, sinceMillis * MILLI, 0);
    }
}
