package dev.seaworthy.server;

import static dev.seaworthy.server.TestCluster.MILLI;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.MembershipChange;
import dev.seaworthy.engine.core.Status;
import dev.seaworthy.server.api.MemberRequest;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Changes of the members, while node 1 leads. */
class MemberChangeTest {
    private final TestCluster cluster = new TestCluster();

    @Test
    void removingANodeWhoseDiskIsBeingReplacedRemovesBothOfItsMembers() {
        Status before = status();
        Configuration replacing = before.configuration().withLearner(new Member(3, 33));
        cluster.replica(1).changeMembership(new MembershipChange(before.configurationIndex(), replacing), it -> {});
        cluster.run(100 * MILLI);
        assertEquals(replacing, status().configuration());

        cluster.call(1, new MemberRequest.Remove(3));

        assertEquals(Configuration.ofVoters(List.of(new Member(1, 1), new Member(2, 2))), status().configuration());
    }

    private Status status() {
        return cluster.replica(1).core().status();
    }
}
