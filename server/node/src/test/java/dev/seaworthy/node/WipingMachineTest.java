package dev.seaworthy.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.host.StateMachine;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A state machine that wipes its commands, as one does with secrets, has the same state on every node. */
@Timeout(180)
class WipingMachineTest {
    private record Wiping(CounterMachine counter) implements StateMachine {
        @Override
        public byte[] apply(long index, long timeNanos, byte[] command) {
            byte[] answer = counter.apply(index, timeNanos, command);
            Arrays.fill(command, (byte) 0);
            return answer;
        }

        @Override
        public byte[] query(byte[] query) {
            return counter.query(query);
        }

        @Override
        public SnapshotView snapshot() {
            return counter.snapshot();
        }

        @Override
        public void restore(InputStream in) throws IOException {
            counter.restore(in);
        }
    }

    @Test
    void restartedFollowerGetsTheCommandsUnmodified(@TempDir Path home) throws Exception {
        try (Cluster cluster = new Cluster(home)
                .with(builder -> builder.stateMachine(new Wiping(new CounterMachine())))
                .startAll(3)) {
            long away = cluster.leader() % 3 + 1;
            cluster.kill(away);
            long count = 0;
            for (int i = 0; i < 4; i++) {
                count = cluster.add(1);
            }
            cluster.start(away);
            for (long node = 1; node <= 3; node++) {
                assertEquals(count, cluster.count(node), "on node " + node);
            }
        }
    }
}
