package dev.seaworthy.server;

import static dev.seaworthy.server.TestCluster.MILLI;
import static dev.seaworthy.server.TestCluster.TIMEOUT;
import static dev.seaworthy.server.TestCluster.bytes;
import static dev.seaworthy.server.TestCluster.put;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.DiskCondition;
import dev.seaworthy.kv.Compare;
import dev.seaworthy.kv.DeleteRange;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.KvReply;
import dev.seaworthy.kv.Transaction;
import dev.seaworthy.server.TestCluster.Pending;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.KvRequest;
import dev.seaworthy.server.api.Outcome;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The leader, node 1, has a log that takes no entries. Maintenance waits for it, and other writes do not. */
class BackpressureTest {
    private static final KeyRange ENTRY = KeyRange.single(bytes("lock/1"));

    /** How a member deletes the entry of a failed call from the queue of a lock. */
    private static final KvRequest.Write DELETION = new KvRequest.Write(new Transaction(
            List.of(Compare.number(ENTRY, Compare.Target.MOD_REVISION, Compare.Relation.EQUAL, 2)),
            List.of(new DeleteRange(ENTRY, false)),
            List.of()));

    private final TestCluster cluster = new TestCluster();

    @BeforeEach
    void fillQueue() {
        cluster.call(1, put("lock/1", 1));
        cluster.replica(1).diskCondition(DiskCondition.BUSY);
    }

    @Test
    void forwardedMaintenanceGetsRegainedCapacityBeforeClients() {
        Pending<KvReply> deletion = cluster.submit(2, DELETION);
        assertEquals(
                Cause.TOO_MANY_REQUESTS,
                cluster.await(cluster.submit(2, put("k", 1))).cause());
        assertEquals(List.of(), deletion.outcomes);

        cluster.replica(1).diskCondition(DiskCondition.OK);
        Pending<KvReply> write = cluster.submit(1, put("k", 1));

        assertTrue(revision(deletion) < revision(write));
        assertEquals(0, cluster.version("lock/1"));
    }

    @Test
    void maintenanceIsRepeatedWithoutOtherWrites() {
        Pending<KvReply> deletion = cluster.submit(1, DELETION);
        cluster.run(500 * MILLI);

        cluster.replica(1).diskCondition(DiskCondition.OK);

        assertInstanceOf(Outcome.Done.class, cluster.await(deletion));
    }

    @Test
    void maintenanceIsGivenUpAfterTheTimeout() {
        cluster.submit(1, DELETION);
        cluster.run(TIMEOUT + 100 * MILLI);

        cluster.replica(1).diskCondition(DiskCondition.OK);
        cluster.call(1, put("k", 1));
        cluster.run(100 * MILLI);

        assertEquals(1, cluster.version("lock/1"));
    }

    private long revision(Pending<KvReply> pending) {
        return ((Outcome.Done<KvReply>) cluster.await(pending)).revision();
    }
}
