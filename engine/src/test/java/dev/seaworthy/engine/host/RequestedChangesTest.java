package dev.seaworthy.engine.host;

import static dev.seaworthy.engine.host.ThreeReplicas.MEMBERS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.MembershipChange;
import dev.seaworthy.engine.core.Reason;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RequestedChangesTest {
    private final ThreeReplicas cluster = new ThreeReplicas();

    @Test
    void rollCallEndsAfterOneElectionTimeout() {
        cluster.start();
        cluster.loses = message -> message.from().nodeId() == 3;
        List<ProposalOutcome> outcomes = new ArrayList<>();
        Configuration without2 = Configuration.ofVoters(List.of(MEMBERS.get(0), MEMBERS.get(2)));
        cluster.node(1)
                .changeMembership(
                        new MembershipChange(cluster.node(1).core().configurationIndex(), without2), outcomes::add);

        cluster.run(290);
        assertEquals(List.of(), outcomes);
        cluster.run(20);
        assertEquals(Reason.VOTERS_MISSING, ((ProposalOutcome.Refused) outcomes.get(0)).reason());
    }
}
