package dev.seaworthy.engine.host;

import static dev.seaworthy.engine.host.DurableReplicas.MEMBERS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.engine.core.Configuration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Nodes 1 and 2 vote, and node 3 is a learner. */
class ApplicationVersionTest {
    private final DurableReplicas cluster =
            new DurableReplicas(Configuration.ofVoters(MEMBERS.subList(0, 2)).withLearner(MEMBERS.get(2)));

    @Test
    void clusterVersionRisesOnlyWhenTheLearnerSupportsItToo() {
        cluster.runIdle(3);

        upgrade(1);
        upgrade(2);
        assertEquals(List.of(1, 1, 1), clusterVersions(), "the learner still runs version 1");

        upgrade(3);
        assertEquals(List.of(2, 2, 2), clusterVersions());
        assertEquals(List.of(), cluster.halts);
    }

    private void upgrade(long nodeId) {
        cluster.restart(nodeId, 2);
        cluster.runIdle(5);
    }

    private List<Integer> clusterVersions() {
        return MEMBERS.stream()
                .map(member -> cluster.application(member.nodeId()).view().version())
                .toList();
    }
}
