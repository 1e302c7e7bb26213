package dev.seaworthy.server;

import static dev.seaworthy.server.TestCluster.MILLI;
import static dev.seaworthy.server.TestCluster.TIMEOUT;
import static dev.seaworthy.server.TestCluster.bytes;
import static dev.seaworthy.server.TestCluster.put;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.seaworthy.engine.host.WorkBudget;
import dev.seaworthy.kv.DeleteRange;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.Put;
import dev.seaworthy.kv.mvcc.StoreLimits;
import dev.seaworthy.server.TestCluster.Pending;
import dev.seaworthy.server.api.Call;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.Credentials;
import dev.seaworthy.server.api.KvRequest;
import dev.seaworthy.server.api.LeaseRequest;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Commands whose effect is much larger than they are. */
class LargeCommandTest {
    private final TestCluster cluster = new TestCluster(null, false, new StoreLimits(1 << 20, 10, 4, 1));

    /** Starts a delete that takes 15 seconds. */
    private Pending<?> startSlowDelete() {
        for (int i = 0; i < 150; i++) {
            cluster.call(1, put("k" + i, 1));
        }
        cluster.budget = new WorkBudget() {
            @Override
            public boolean mayApply(int done) {
                return cluster.view(3).size() < 150 || done == 0 && cluster.now % (100 * MILLI) == 0;
            }

            @Override
            public boolean mayAnswer(int done) {
                return true;
            }
        };
        Pending<?> delete = cluster.submit(2, new KvRequest.Write(new DeleteRange(KeyRange.all(), false)));
        cluster.run(300 * MILLI);
        return delete;
    }

    @Test
    void onlyTheClientsTimeoutRunsDuringALargeCommand() {
        List<Pending<?>> calls = List.of(
                startSlowDelete(),
                cluster.submit(1, put("a", 1)),
                cluster.submit(3, put("b", 1)),
                cluster.submit(3, TestCluster.get("a", false)));
        List<Cause> impatient = new ArrayList<>();
        cluster.core(1)
                .submit(
                        new Call<>(put("c", 1), Credentials.NONE, 1, 0, 2 * TIMEOUT, false),
                        (outcome, reserved) -> impatient.add(outcome.cause()));
        cluster.run(2 * TIMEOUT + MILLI);
        assertEquals(List.of(Cause.OUTCOME_UNKNOWN), impatient);
        calls.forEach(call -> assertNull(cluster.await(call).cause()));
    }

    @Test
    void leaseWhoseRenewalWaitsForALargeCommandSurvives() {
        cluster.call(1, new LeaseRequest.Grant(5, 6));
        cluster.call(1, new LeaseRequest.Grant(6, 6));
        startSlowDelete();
        for (int i = 0; i < 12; i++) {
            assertEquals(6L, cluster.call(2, new LeaseRequest.KeepAlive(5)));
            cluster.run(2_000 * MILLI);
        }
        assertNotNull(cluster.view(1).lease(5));
        assertNull(cluster.view(1).lease(6));
    }

    @Test
    void concurrentPutsThatKeepAValueStopAtTheQuota() {
        cluster.call(1, put("k", TestCluster.STORE_BYTES_MAX * 3 / 10));
        List<Pending<?>> calls = new ArrayList<>();
        for (int i = 0; i < 12; i++) {
            calls.add(cluster.submit(1 + i % 3, new KvRequest.Write(new Put(bytes("k"), null, false))));
        }
        assertEquals(
                9,
                calls.stream()
                        .filter(it -> cluster.await(it).cause() == Cause.NO_SPACE)
                        .count());
    }
}
