package dev.seaworthy.engine.host;

import static dev.seaworthy.engine.host.DurableReplicas.STALLED_TIMEOUTS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.RoleName;
import dev.seaworthy.engine.durable.StateWorkers;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Node 1 leads, and node 3 needs a checkpoint. No checkpoint is ever completed. */
class HungCheckpointTest {
    private final DurableReplicas cluster = new DurableReplicas();

    @BeforeEach
    void leaveTheThirdBehind() {
        cluster.hangs = (nodeId, lane) -> lane == StateWorkers.Lane.CHECKPOINT;
        cluster.leaveTheThirdBehind();
        while (cluster.hungJobs == 0) {
            cluster.runUnderLoad(1);
        }
    }

    @Test
    void leaderKeepsItsLogAndItsRoleForASlowCheckpoint() {
        cluster.runUnderLoad(1);
        long snapshotIndex = cluster.snapshotIndex(1);

        cluster.runUnderLoad(STALLED_TIMEOUTS - 4);

        assertEquals(snapshotIndex, cluster.snapshotIndex(1));
        assertEquals(RoleName.LEADER, cluster.node(1).core().role());
    }

    @Test
    void leaderCompactsItsLogAndHandsOverWhenACheckpointHangs() {
        long snapshotIndex = cluster.snapshotIndex(1);

        cluster.runUnderLoad(STALLED_TIMEOUTS + 4);

        assertTrue(cluster.snapshotIndex(1) > snapshotIndex + 100);
        assertNotEquals(RoleName.LEADER, cluster.node(1).core().role());
        assertEquals(2, cluster.hungJobs, "its successor tries");
    }
}
