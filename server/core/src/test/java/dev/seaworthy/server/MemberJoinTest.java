package dev.seaworthy.server;

import static dev.seaworthy.server.TestCluster.MILLI;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.MaintenanceRequest;
import dev.seaworthy.server.api.MemberRequest;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Requests of nodes without data, while node 1 leads at first. */
class MemberJoinTest {
    private static final String URL = "http://added:2380";

    private final TestCluster cluster = new TestCluster();

    @Test
    void addedMemberGetsTheDiskAndMayAskAgain() {
        add();
        for (long node = 1; node <= 3; node++) {
            assertEquals(
                    new Member(4, 44),
                    cluster.call(node, join(44)).members().get(0).member());
        }
        assertEquals(
                List.of(new Member(4, 44)),
                cluster.replica(1).core().configuration().learners());
    }

    @Test
    void unknownAddressVoterAndCertificateOfAnotherNodeAreRefused() {
        assertEquals(Cause.MEMBER_NOT_FOUND, failure(2, join(44)));
        cluster.call(1, new MemberRequest.Update(3, "", List.of(URL), List.of()));
        assertEquals(Cause.MEMBER_HAS_RUN, failure(2, join(44)));
        assertEquals(Cause.PERMISSION_DENIED, failure(2, join(44, 2L)));
    }

    @Test
    void staleMemberDoesNotRefuseANodeThatWasAdded() {
        cluster.call(3, TestCluster.put("key", 1));
        cluster.isolate(3);
        add();
        assertUndecided(failure(3, join(44)));
    }

    @Test
    void learnerThatHasRunIsAdmittedNeitherByAStaleMemberNorByANewLeader() {
        add();
        cluster.call(3, join(44, 4L));
        cluster.run(100 * MILLI);
        cluster.isolate(3);
        cluster.call(1, new MemberRequest.Update(4, "started", List.of(), List.of()));
        cluster.call(1, new MaintenanceRequest.MoveLeader(2));

        assertUndecided(failure(3, join(44)));
        cluster.heal();
        assertEquals(Cause.MEMBER_HAS_RUN, failure(3, join(44)));
        assertEquals(Cause.MEMBER_HAS_RUN, failure(2, join(45)));
    }

    private static void assertUndecided(Cause cause) {
        assertTrue(cause == Cause.NO_LEADER || cause == Cause.TIMED_OUT, String.valueOf(cause));
    }

    private void add() {
        cluster.call(1, new MemberRequest.Add(List.of(URL), true));
    }

    private static MemberRequest.Join join(long diskId, Long... certified) {
        return new MemberRequest.Join(URL, diskId, List.of(certified));
    }

    private Cause failure(long node, MemberRequest.Join join) {
        return cluster.await(cluster.submit(node, join)).cause();
    }
}
