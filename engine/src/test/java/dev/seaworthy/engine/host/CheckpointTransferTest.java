package dev.seaworthy.engine.host;

import static dev.seaworthy.engine.host.DurableReplicas.STALLED_TIMEOUTS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.RoleName;
import dev.seaworthy.engine.durable.StateWorkers;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Node 1 leads, and sends node 3 the snapshot of a durable state machine. */
class CheckpointTransferTest {
    private final DurableReplicas cluster = new DurableReplicas();

    @Test
    void leaderStopsKeepingItsLogForAReceiverThatKeepsAskingWithoutProgress() {
        cluster.hangs = (nodeId, lane) -> nodeId == 3 && lane == StateWorkers.Lane.TRANSFER;
        cluster.leaveTheThirdBehind();
        cluster.runUnderLoad(2);
        long snapshotIndex = cluster.snapshotIndex(1);

        cluster.runUnderLoad(STALLED_TIMEOUTS - 4);
        assertEquals(snapshotIndex, cluster.snapshotIndex(1), "the leader keeps its log until the timeout");

        cluster.runUnderLoad(8);
        assertTrue(cluster.snapshotIndex(1) > snapshotIndex + 100, "the leader compacts its log after the timeout");
        assertEquals(RoleName.LEADER, cluster.node(1).core().role());
    }

    @Test
    void followerThatInstallsASnapshotWithoutACheckpointKeepsItsCommandsAfterAPowerFailure() {
        cluster.runIdle(3);
        cluster.propose();
        cluster.runIdle(1);
        long command = cluster.node(1).appliedIndex();
        assertEquals(command, cluster.application(3).database().lastCommand());

        cluster.isThirdConnected = false;
        commitFourNoOps();
        cluster.node(1).takeSnapshot(index -> {});
        cluster.runIdle(1);
        cluster.isThirdConnected = true;
        cluster.runIdle(3);
        assertEquals(command + 4, cluster.snapshotIndex(3), "the snapshot has replaced the log");

        cluster.restart(3, 1);
        cluster.runIdle(1);

        assertEquals(List.of(), cluster.halts);
        assertEquals(command, cluster.application(3).database().lastCommand());
    }

    /** Every new leader appends one. */
    private void commitFourNoOps() {
        for (long leader : List.of(1L, 2L, 1L, 2L)) {
            cluster.node(leader).transferLeadership(3 - leader, outcome -> {});
            cluster.runIdle(1);
        }
    }
}
