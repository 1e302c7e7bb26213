package dev.seaworthy.sim.member;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.sim.client.StoreSubject;
import dev.seaworthy.sim.disk.BackingStoreFactory;
import dev.seaworthy.sim.scenario.DiskSpec;
import dev.seaworthy.sim.scenario.NetworkSpec;
import dev.seaworthy.sim.scenario.QuietScenario;
import dev.seaworthy.sim.world.World;
import org.junit.jupiter.api.Test;

class DataLossLimiterTest {
    @Test
    void oneOfThreeVotersMayLoseItsDisk() {
        MemberCluster cluster = cluster(3);
        DataLossLimiter guard = new DataLossLimiter(cluster);
        Member first = cluster.node(1).member();
        assertTrue(guard.allows(first));
        cluster.node(1).wipe();
        assertTrue(guard.hasLost(first));
        assertFalse(guard.hasLost(cluster.node(1).member()));
        assertFalse(guard.allows(cluster.node(2).member()));
        assertNull(cluster.world.violation());
    }

    @Test
    void twoOfFiveVotersMayLoseTheirDisks() {
        MemberCluster cluster = cluster(5);
        cluster.node(1).wipe();
        assertTrue(new DataLossLimiter(cluster).allows(cluster.node(2).member()));
        cluster.node(2).wipe();
        assertFalse(new DataLossLimiter(cluster).allows(cluster.node(3).member()));
    }

    @Test
    void nonVoterMayLoseItsData() {
        MemberCluster cluster = cluster(3);
        cluster.node(1).wipe();
        assertTrue(new DataLossLimiter(cluster).allows(cluster.node(1).member()));
    }

    @Test
    void theOnlyVoterMustNotLoseItsDisk() {
        MemberCluster cluster = cluster(1);
        assertFalse(new DataLossLimiter(cluster).allows(cluster.node(1).member()));
    }

    private static MemberCluster cluster(int nodes) {
        return new MemberCluster(
                new World(
                        QuietScenario.of(nodes, 1, new NetworkSpec(1, 1, 0, 0, 0, 0, false), new DiskSpec(1, 1, 1, 1)),
                        null),
                new StoreSubject(),
                BackingStoreFactory.NONE);
    }
}
