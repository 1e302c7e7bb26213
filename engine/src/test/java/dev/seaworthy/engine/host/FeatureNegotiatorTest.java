package dev.seaworthy.engine.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.Capabilities;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.CoreOptions;
import dev.seaworthy.engine.core.DiskCondition;
import dev.seaworthy.engine.core.Limits;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.RoleName;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Two replicas, of which node 1 leads and leaves the capability bits to its application. */
class FeatureNegotiatorTest {
    private static final int BOTH_BITS = 1 << 12 | 1 << 15;
    private static final List<Member> MEMBERS = List.of(new Member(1, 1), new Member(2, 2));

    private final Replica[] replicas = new Replica[2];
    private final List<MemoryDisk> disks = List.of(new MemoryDisk(), new MemoryDisk());
    private boolean dropsRequests;
    private int requests;
    private long now;

    @Test
    void leaderKnowsTheLevelsBeforeItsLinksFail() {
        start(0, true);
        dropsRequests = true;
        assertTrue(followerHasProbes());
    }

    @Test
    void followerAsksOnceAndOnlyWhenItNeedsTheLevel() {
        start(0, true);
        assertEquals(1, requests, "the leader's");

        replicas[1].diskCondition(DiskCondition.FULL);
        run(2000);
        assertTrue(replicas[0].fullDisks().refuses(new byte[1]), "the leader has got the notice");
        assertEquals(2, requests);
    }

    @Test
    void lostRequestIsRepeated() {
        start(0, true);
        dropsRequests = true;
        replicas[1].diskCondition(DiskCondition.FULL);
        run(1000);
        assertFalse(replicas[0].fullDisks().refuses(new byte[1]));

        dropsRequests = false;
        run(1000);
        assertTrue(replicas[0].fullDisks().refuses(new byte[1]));
    }

    @Test
    void bitOfAnOlderApplicationIsNoFeatureOfTheEngine() {
        start(1 << 15, false);
        assertFalse(followerHasProbes());
        run(1000);
        assertFalse(followerHasProbes());
        assertEquals(1 << 15, followersBits());
    }

    @Test
    void bothBitsCountForTheApplicationOnlyOnceTheReplicaHasAnswered() {
        dropsRequests = true;
        start(BOTH_BITS, true);
        assertEquals(0, followersBits());
        assertTrue(followerHasProbes(), "it looks like release 0.4.0");

        dropsRequests = false;
        run(1000);
        assertEquals(BOTH_BITS, followersBits());
    }

    @Test
    void levelIsForgottenWhenTheCapabilitiesChange() {
        start(0, true);
        assertTrue(followerHasProbes());

        int afterRollback = Capabilities.ALL | BOTH_BITS;
        assertEquals(Capabilities.ALL, replicas[0].features().onCapabilities(MEMBERS.get(1), afterRollback));
    }

    private boolean followerHasProbes() {
        return replicas[0].features().bothHave(MEMBERS.get(1), ProtocolFeature.LATENCY_PROBES);
    }

    private int followersBits() {
        return replicas[0].core().status().peers().get(0).capabilities() & ~Capabilities.ALL;
    }

    private void start(int followersBits, boolean followerNegotiates) {
        for (int i = 0; i < 2; i++) {
            MemoryDisk disk = disks.get(i);
            int capabilities = Capabilities.ALL | (i == 0 ? 0 : followersBits);
            CoreOptions core = new CoreOptions(MEMBERS.get(i), Limits.DEFAULT, i, 2 * i, null, capabilities);
            replicas[i] = new Replica(
                    new ReplicaOptions(core, 1000, 1 << 20, 0),
                    new Ports(disk, disk.snapshots, this::send, new Ledger(), new ReplicaObserver() {}),
                    disk.restored(Configuration.ofVoters(MEMBERS)),
                    i == 0 || followerNegotiates ? List.of(FeatureNegotiator.withApplicationBits()) : List.of());
            replicas[i].start(now);
        }
        run(2000);
        assertEquals(RoleName.LEADER, replicas[0].core().role());
    }

    private void send(Member to, ByteBuffer[] frame) {
        boolean isRequest = ExtensionMessage.LEVEL_REQUEST.isTypeOf(frame);
        requests += isRequest ? 1 : 0;
        if (!isRequest || !dropsRequests) {
            replicas[MEMBERS.indexOf(to)].receive(ReplicaHarness.frame(frame));
        }
    }

    private void run(int millis) {
        for (int step = 0; step < millis; step++) {
            now += 1_000_000;
            for (int i = 0; i < 2; i++) {
                replicas[i].run(now);
                disks.get(i).sync(replicas[i]);
            }
        }
    }
}
