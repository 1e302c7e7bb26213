package dev.seaworthy.sweep;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.Message;
import dev.seaworthy.engine.core.RoleName;
import dev.seaworthy.engine.core.Status;
import dev.seaworthy.engine.group.Bundle;
import dev.seaworthy.engine.group.GroupHost;
import dev.seaworthy.engine.group.GroupStatus;
import dev.seaworthy.engine.wire.FrameCodec;
import dev.seaworthy.engine.wire.ServiceFrame;
import dev.seaworthy.server.repair.GroupRecover;
import dev.seaworthy.server.repair.HostCallException;
import dev.seaworthy.sim.network.InFlightFrame;
import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.sweep.fs.SimFileSystem;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A restart, a move and a recovery on three hosts, each with a fault at one step. */
@Tag("slow")
class InterruptedOperationsTest {
    private static final long GROUP = 1;

    private SweptCluster cluster;
    private Path home;

    @BeforeEach
    void startHosts() throws IOException {
        SimFileSystem files = Layouts.newMachine();
        home = Layouts.homeOf(files);
        cluster = new SweptCluster(/* isDurable= */ false, files.faults());
        for (long node = 1; node <= 3; node++) {
            SweptCluster.format(dataOf(node), node, 3, LogStoreKind.LEVELDB);
            start(node);
        }
        cluster.settle();
    }

    @AfterEach
    void stopHosts() {
        cluster.stop();
    }

    /** Only a replica without a leader is excused after four election timeouts. */
    @Test
    void restartedHostIsNotReadyWhileOneOfItsReplicasWaitsForASnapshot() {
        cluster.create(GROUP, List.of(1L, 2L, 3L));
        cluster.create(GROUP + 1, List.of(1L, 2L, 3L));
        cluster.write(GROUP);
        long lastIndex = replicaOn(3).lastIndex();
        cluster.host(3).stop();
        while (Math.min(replicaOn(1).firstIndex(), replicaOn(2).firstIndex()) <= lastIndex + 10) {
            cluster.write(GROUP);
        }
        drop(message -> message instanceof Message.InstallSnapshot);
        start(3);

        assertFalse(cluster.await(() -> host(3).health().opening() == 0), "host 3 is ready without the snapshot");
        assertEquals(1, host(3).health().opening());

        drop(message -> false);
        assertTrue(cluster.await(() -> host(3).health().opening() == 0));
        assertTrue(replicaOn(3).snapshotIndex() > lastIndex);
    }

    /** The leader steps down without a new term, which fails the read that was to confirm the move. */
    @Test
    void moveFinishesIfItsLeaderLosesTheQuorumAtTheLastStepAndIsElectedAgain() {
        Predicate<Message> campaignOfAnotherHost =
                message -> message instanceof Message.PreVote && message.from().nodeId() != 1;
        drop(campaignOfAnotherHost);
        cluster.create(GROUP, List.of(1L, 2L));
        cluster.write(GROUP);
        cluster.host(1).execute(() -> host(1).moveGroup(GROUP, List.of(1L, 3L), outcome -> {}));
        assertTrue(cluster.await(() -> isMoving() && hasCommittedItsTarget()));
        long term = replicaOn(1).term();

        drop(message -> true);
        assertTrue(cluster.await(() -> replicaOn(1).role() != RoleName.LEADER));
        assertEquals(term, replicaOn(1).term());
        assertTrue(isMoving());
        drop(campaignOfAnotherHost);

        assertEquals(2, cluster.write(GROUP));
        assertTrue(cluster.await(() -> !isMoving()), "the group is still moving");
        assertTrue(cluster.await(() -> host(2).status(GROUP).state() == GroupStatus.State.NOT_HOSTED));
    }

    /** The survivor's fence outlasts its restart, and cancels the recovery before the group accepts a write. */
    @Test
    void recoveryLosesNoWriteIfTheSurvivorRestartsAndTheLostHostReturns() {
        cluster.create(GROUP, List.of(1L, 3L));
        cluster.write(GROUP);
        cluster.host(3).stop();
        cluster.settle();
        cluster.beforeRestore = () -> {
            cluster.host(1).stop();
            start(1);
            cluster.settle();
            start(3);
            assertEquals(2, cluster.write(GROUP));
        };
        GroupRecover ontoHost2 = new GroupRecover(new ObedientOperator(), home, List.of(2L), List.of());

        HostCallException refusal = assertThrows(
                HostCallException.class,
                () -> ontoHost2.run(Optional.of(GROUP), cluster.endpoints()),
                "a file without the second write has replaced the group");

        assertTrue(refusal.getMessage().contains("group 1 was not changed"), refusal.getMessage());
        cluster.checkServes(Map.of(GROUP, 2));
    }

    private Path dataOf(long node) {
        return home.resolve("host-" + node);
    }

    private void start(long node) {
        cluster.start(node, dataOf(node));
    }

    private GroupHost host(long node) {
        return cluster.host(node).host;
    }

    private Status replicaOn(long node) {
        return host(node).status(GROUP).replica();
    }

    private boolean isMoving() {
        return host(1).status(GROUP).placement().moving();
    }

    private boolean hasCommittedItsTarget() {
        Status leader = replicaOn(1);
        return leader.configurationCommitted()
                && !leader.configuration().isJoint()
                && leader.configuration()
                        .voters()
                        .equals(host(1).status(GROUP).placement().target());
    }

    /** From now on, the network loses these messages of the group, and nothing else. */
    private void drop(Predicate<Message> isLost) {
        cluster.delivers = item -> {
            if (!(item instanceof Bundle.Frame frame) || frame.groupId() != GROUP) {
                return true;
            }
            ByteBuffer bytes = InFlightFrame.joined(frame.parts());
            return ServiceFrame.is(bytes)
                    || !isLost.test(
                            assertDoesNotThrow(() -> FrameCodec.decode(bytes)).message());
        };
    }
}
