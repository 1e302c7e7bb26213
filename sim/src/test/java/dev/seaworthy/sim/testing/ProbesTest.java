package dev.seaworthy.sim.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.Probes;
import dev.seaworthy.sim.campaign.Totals;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ProbesTest {
    private static final int SEEDS = 12;

    private enum CounterProbe {
        ADDED,
        OVERFLOW
    }

    private static final class ProbedMachine extends CountingMachine {
        private final Probes probes;

        ProbedMachine(Probes probes) {
            this.probes = probes;
        }

        @Override
        public byte[] apply(long index, long timeNanos, byte[] command) {
            byte[] answer = super.apply(index, timeNanos, command);
            probes.hit(count < 0 ? CounterProbe.OVERFLOW : CounterProbe.ADDED);
            return answer;
        }
    }

    @Test
    void probesOfAStateMachineAreCountedOncePerSeed() {
        Totals totals = Simulation.withProbes(CounterProbe.class, ProbedMachine::new)
                .workload(CountingMachine::call)
                .seeds(1, SEEDS)
                .jobs(2)
                .run()
                .totals();
        assertEquals(SEEDS, totals.probes().get("CounterProbe.ADDED"));
        assertTrue(totals.probesNeverHit().contains("CounterProbe.OVERFLOW"));
        assertFalse(totals.probesNeverHit().contains("CounterProbe.ADDED"));
        assertFalse(totals.probes().containsKey("ServerProbe.LOCK_ENTRY_GONE"));
    }

    @Test
    void storeReportsTheProbesOfReplicaAndServer() {
        Totals totals = Simulation.ofStore().seeds(1, 3 * SEEDS).run().totals();
        assertTrue(totals.probes().get("ReplicaProbe.LOG_TRUNCATED") > 0, totals::toString);
        assertTrue(totals.probes().get("ServerProbe.FORWARDED_WRITE_LOST") > 0, totals::toString);
    }
}
