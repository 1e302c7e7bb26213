package dev.seaworthy.sim.oracle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.kv.KvCodec;
import dev.seaworthy.kv.KvCommand;
import dev.seaworthy.kv.KvStateMachine;
import dev.seaworthy.kv.LeaseCommand;
import dev.seaworthy.sim.scenario.DiskSpec;
import dev.seaworthy.sim.scenario.NetworkSpec;
import dev.seaworthy.sim.scenario.QuietScenario;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The lease of these tests lasts for a second, and is granted at 0. */
class HeldLeaseOracleTest {
    private static final long MILLI = 1_000_000;

    private final List<String> violations = new ArrayList<>();
    private final HeldLeaseOracle oracle = new HeldLeaseOracle(
            QuietScenario.of(3, 1, NetworkSpec.PLAIN, DiskSpec.PLAIN), found -> violations.add(found.code()));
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
        oracle.answered(index, 0);
        execute(1_000, 1_010, new LeaseCommand.Expire());
        assertEquals(List.of(), violations);
    }

    @Test
    void aLeaseThatEndsWhileItsHolderReliesOnItIsReported() {
        oracle.answered(index, 0);
        execute(999, 1_010, new LeaseCommand.Expire());
        assertEquals(List.of("ENDED_EARLY"), violations);
    }

    @Test
    void soItIsIfTheHolderLearnsOfTheRenewalOnlyAfterwards() {
        execute(400, 400, new LeaseCommand.Renew(List.of(7L)));
        long renewal = index;
        execute(900, 1_410, new LeaseCommand.Expire());
        assertEquals(List.of(), violations);
        oracle.answered(renewal, 300 * MILLI);
        assertEquals(List.of("ENDED_EARLY"), violations);
    }

    @Test
    void aRefusedGrantRenewsNothing() {
        execute(800, 800, new LeaseCommand.Grant(7, 1));
        oracle.answered(index, 700 * MILLI);
        execute(1_000, 1_010, new LeaseCommand.Expire());
        assertEquals(List.of(), violations);
    }

    @Test
    void aLeaseMayBeRevokedAtAnyTime() {
        oracle.answered(index, 0);
        execute(10, 10, new LeaseCommand.Revoke(7));
        assertEquals(List.of(), violations);
    }

    @Test
    void nothingIsPromisedIfAClockLeaps() {
        oracle.answered(index, 0);
        oracle.leapt(500 * MILLI);
        execute(600, 5_000, new LeaseCommand.Expire());
        assertEquals(List.of(), violations);
    }

    @Test
    void aLeaseThatStaysForGoodIsReported() {
        assertFalse(oracle.haveEnded(0, 1));
        assertFalse(oracle.haveEnded(2_000 * MILLI, 1));
        assertFalse(oracle.haveEnded(50_000 * MILLI, 2));
        assertEquals(List.of(), violations);
        assertFalse(oracle.haveEnded(100_000 * MILLI, 2));
        assertEquals(List.of("STAYS"), violations);
        execute(100_000, 100_000, new LeaseCommand.Expire());
        assertTrue(oracle.haveEnded(100_000 * MILLI, 2));
    }
}
