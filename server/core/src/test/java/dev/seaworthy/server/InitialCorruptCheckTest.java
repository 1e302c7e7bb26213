package dev.seaworthy.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.seaworthy.engine.condition.DivergencePolicy;
import dev.seaworthy.engine.digest.DigestOptions;
import dev.seaworthy.engine.host.ExtensionMessage;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.engine.session.Digested;
import dev.seaworthy.engine.session.StateDigest;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.Outcome;
import java.io.InputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Three members start, and a client reads at the third. At first, all digests are lost. */
class InitialCorruptCheckTest {
    private static final long SECOND = 1_000_000_000L;

    @ParameterizedTest
    @CsvSource({"true, 0, true", "true, 1, false", "false, 1, true"})
    void memberWithAnotherStateServesOnlyWithoutTheCheck(boolean checks, long state, boolean serves) {
        TestCluster cluster = start(checks, state);

        cluster.run(2 * SECOND);
        TestCluster.Pending<?> read = cluster.submit(3, TestCluster.get("k", true));
        cluster.run(SECOND / 10);
        assertEquals(checks, read.outcomes.isEmpty());

        cluster.heal();
        assertEquals(serves, cluster.await(read).cause() == null);
        cluster.run(3 * SECOND);
        assertEquals(state != 0, cluster.replica(3).core().isHalted());
    }

    @Test
    void memberServesAfterAWhileIfItsLeaderCannotCompare() {
        TestCluster cluster = start(true, 0);

        assertEquals(Cause.TIMED_OUT, read(cluster).cause());
        cluster.run(5 * SECOND);
        assertNull(read(cluster).cause());
    }

    private static TestCluster start(boolean checks, long stateOfThird) {
        TestCluster cluster = new TestCluster(
                id -> new Constant(new StateDigest(0, id == 3 ? stateOfThird : 0)),
                new DigestOptions(DivergencePolicy.HALT_ON_STATE, SECOND, checks));
        cluster.delivers = sent -> !ExtensionMessage.DIGEST_REPORT.isTypeOf(sent.frame());
        return cluster;
    }

    private static Outcome<?> read(TestCluster cluster) {
        return cluster.await(cluster.submit(3, TestCluster.get("k", true)));
    }

    private record Constant(StateDigest digest) implements StateMachine, Digested {
        @Override
        public byte[] apply(long index, long timeNanos, byte[] command) {
            return command;
        }

        @Override
        public byte[] query(byte[] query) {
            return query;
        }

        @Override
        public SnapshotView snapshot() {
            return out -> {};
        }

        @Override
        public void restore(InputStream in) {}
    }
}
