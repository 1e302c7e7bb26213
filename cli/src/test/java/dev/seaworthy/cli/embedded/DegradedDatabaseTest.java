package dev.seaworthy.cli.embedded;

import static dev.seaworthy.cli.embedded.CounterLogic.await;
import static dev.seaworthy.cli.embedded.CounterLogic.metric;
import static dev.seaworthy.cli.embedded.CounterLogic.propose;
import static dev.seaworthy.cli.embedded.CounterLogic.read;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.cli.Shell;
import dev.seaworthy.engine.core.Limits;
import dev.seaworthy.engine.machine.DataCorruption;
import dev.seaworthy.service.EmbeddedCluster;
import dev.seaworthy.service.RaftServer;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A database that is damaged, too large to copy, or hung costs the cluster no more than its own member. */
@Tag("e2e")
@Timeout(value = 90, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class DegradedDatabaseTest {
    /**
     * More than a leader sends without an acknowledgement. Those wait in its queue until it connects again, so a member
     * that restarts quickly can still get them, and would need no checkpoint.
     */
    private static final int COMMANDS = 2 * Limits.DEFAULT.inflightMessagesMax();

    private enum Defect {
        DAMAGED,
        UNOPENABLE,
        TOO_LARGE
    }

    @TempDir
    Path home;

    private final AtomicLong damagedMember = new AtomicLong();
    private final AtomicLong failingMember = new AtomicLong();
    private final AtomicLong hungMember = new AtomicLong();
    private final AtomicLong unreadableMember = new AtomicLong();
    private final CompletableFuture<Void> repairBegun = new CompletableFuture<>();
    private final CompletableFuture<Void> released = new CompletableFuture<>();

    /** What is wrong with the checkpoints that arrive; null for nothing. */
    private volatile Defect defect;

    private static final class WrongChecksum extends RuntimeException implements DataCorruption {
        private static final long serialVersionUID = 1L;

        @Override
        public String evidence() {
            return "a page has a wrong checksum";
        }
    }

    private final class Counter extends LevelDbCounter {
        private final long member;

        Counter(long member, Path directory) throws IOException {
            super(directory);
            this.member = member;
        }

        @Override
        public byte[] query(byte[] query) {
            if (unreadableMember.compareAndSet(member, -member)) {
                throw new WrongChecksum();
            }
            return super.query(query);
        }

        @Override
        public void commit(int slot, byte[] record) throws IOException {
            if (member == hungMember.get()) {
                released.join();
            }
            super.commit(slot, record);
        }

        @Override
        public CheckpointWriter checkpoint(Path directory) {
            CheckpointWriter writer = super.checkpoint(directory);
            return () -> {
                writer.write();
                if (unreadableMember.get() < 0) {
                    repairBegun.complete(null);
                    released.join();
                }
                if (member == failingMember.get()) {
                    throw new IOException("the quota is exceeded");
                }
                try (RandomAccessFile sparse =
                        new RandomAccessFile(directory.resolve("sparse").toFile(), "rw")) {
                    sparse.setLength(
                            defect == Defect.TOO_LARGE ? directory.toFile().getTotalSpace() : 0);
                }
            };
        }

        @Override
        public void verifyCheckpoint(Path directory) throws IOException {
            if (member == damagedMember.get() || defect == Defect.DAMAGED && directory.endsWith("incoming")) {
                throw new IOException("a page is damaged");
            }
        }
    }

    private EmbeddedCluster cluster() throws IOException {
        return EmbeddedCluster.start(
                home,
                3,
                (id, server) -> server.snapshotEntries(5)
                        .requestTimeout(Duration.ofMinutes(1))
                        .durableStateMachine(directory -> {
                            if (defect == Defect.UNOPENABLE && directory.endsWith("incoming")) {
                                throw new IOException("this is no database");
                            }
                            return new Counter(id, directory);
                        }));
    }

    private static void leaveThirdMemberBehind(EmbeddedCluster cluster) {
        propose(cluster.server(3), "add");
        assertEquals(1, read(cluster.server(3)));
        cluster.stop(3);
        for (int i = 1; i < COMMANDS; i++) {
            propose(cluster.server(1), "add");
        }
        for (long id = 1; id <= 2; id++) {
            assertEquals(COMMANDS, read(cluster.server(id)));
            cluster.server(id).takeSnapshot().join();
        }
    }

    private static long awaitLeader(EmbeddedCluster cluster, AtomicLong leader) throws InterruptedException {
        await(() -> leader.updateAndGet(none -> cluster.server(1).leaderId()) != 0);
        return leader.get();
    }

    @Test
    void leaderWithADamagedCheckpointLetsAnotherMemberSendItsOwn() throws Exception {
        try (EmbeddedCluster cluster = cluster()) {
            leaveThirdMemberBehind(cluster);
            long damaged = awaitLeader(cluster, damagedMember);
            assertEquals(COMMANDS, read(cluster.restart(3)));
            assertNotEquals(damaged, cluster.server(3).leaderId());
            assertTrue(metric(cluster.server(damaged), "durable_failures") > 0);
        }
    }

    @Test
    void lastIntactVoterCannotBeRemovedBeforeItHasRepairedTheOther() throws Exception {
        try (EmbeddedCluster cluster = cluster()) {
            propose(cluster.server(1), "add");
            long leader = awaitLeader(cluster, new AtomicLong());
            RaftServer intact = cluster.server(leader);
            RaftServer damaged = cluster.server(leader % 3 + 1);
            intact.removeMember(damaged.nodeId() % 3 + 1).join();
            unreadableMember.set(damaged.nodeId());
            var _ = damaged.queryNearest(new byte[0]);
            repairBegun.join();

            try {
                String endpoints = "--endpoints=" + intact.clientAddress().orElseThrow();
                assertNotEquals(
                        0,
                        Shell.run("member", "remove", Long.toString(leader), "--timeout=3s", endpoints)
                                .code());
            } finally {
                released.complete(null);
            }

            assertEquals(1, read(damaged));
            assertEquals(1, metric(damaged, "durable_damaged"));
            assertEquals(2, damaged.members().join().size());
        }
    }

    @Test
    void leaderWhoseCheckpointsKeepFailingHandsOver() throws Exception {
        try (EmbeddedCluster cluster = cluster()) {
            leaveThirdMemberBehind(cluster);
            long failing = awaitLeader(cluster, failingMember);

            assertEquals(COMMANDS, read(cluster.restart(3)));
            assertNotEquals(failing, cluster.server(3).leaderId());
        }
    }

    @ParameterizedTest
    @EnumSource
    void receiverKeepsItsStateUntilItGetsAUsableCheckpoint(Defect first) throws Exception {
        try (EmbeddedCluster cluster = cluster()) {
            leaveThirdMemberBehind(cluster);
            defect = first;
            RaftServer receiver = cluster.restart(3);
            await(() -> metric(receiver, "durable_failures") > 0);
            assertEquals(0, metric(receiver, "durable_checkpoints_installed"));
            defect = null;
            if (first == Defect.TOO_LARGE) {
                // The leader would go on offering the same checkpoint.
                cluster.restart(awaitLeader(cluster, new AtomicLong()));
            }
            assertEquals(COMMANDS, read(receiver));
        }
    }

    @Test
    void leaderWhoseDatabaseHangsHandsOver() throws Exception {
        try (EmbeddedCluster cluster = cluster()) {
            propose(cluster.server(1), "add");
            long hung = awaitLeader(cluster, hungMember);
            try {
                assertEquals(2, propose(cluster.server(hung % 3 + 1), "add"));
            } finally {
                released.complete(null);
            }
            assertEquals(2, read(cluster.server(hung)));
        }
    }
}
