package dev.seaworthy.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.LeaseRequest;
import dev.seaworthy.server.api.Outcome;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LeaseGrantTest {
    /** etcd's clients repeat a call after a timeout. */
    @ParameterizedTest
    @CsvSource({"0, TIMED_OUT", "7, OUTCOME_UNKNOWN"})
    void grantOfUnknownOutcomeMayBeRepeatedUnlessItNamesTheId(long id, Cause expected) {
        TestCluster cluster = new TestCluster();
        cluster.call(1, new LeaseRequest.Grant(1, 600));
        cluster.isolate(1);

        assertEquals(
                new Outcome.Unknown<>(expected), cluster.await(cluster.submit(1, new LeaseRequest.Grant(id, 600))));
    }
}
