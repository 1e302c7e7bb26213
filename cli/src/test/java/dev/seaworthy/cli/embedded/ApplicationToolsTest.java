package dev.seaworthy.cli.embedded;

import static dev.seaworthy.cli.embedded.CounterLogic.await;
import static dev.seaworthy.cli.embedded.CounterLogic.metric;
import static dev.seaworthy.cli.embedded.CounterLogic.propose;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.cli.Shell;
import dev.seaworthy.cli.node.RecoverCommand;
import dev.seaworthy.engine.application.ApplicationLimits;
import dev.seaworthy.engine.application.ApplicationView;
import dev.seaworthy.engine.durable.Database;
import dev.seaworthy.engine.durable.DurableLimits;
import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.etcd.MaintenanceGrpc;
import dev.seaworthy.etcd.SnapshotRequest;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.service.RaftServer;
import dev.seaworthy.service.RaftServerBuilder;
import dev.seaworthy.service.backup.MemberData;
import dev.seaworthy.service.net.GrpcEndpoints;
import dev.seaworthy.storage.files.Directories;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("e2e")
@Timeout(value = 90, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ApplicationToolsTest {
    private static final String DURABLE = LevelDbCounter.Opener.class.getName();

    @TempDir
    Path home;

    private RaftServerBuilder builder(String data) {
        return RaftServer.builder()
                .directory(home.resolve(data))
                .nodeId(1)
                .members("1=127.0.0.1:0")
                .clientAddress("127.0.0.1:0");
    }

    private RaftServer start(String data, boolean durable) throws IOException {
        return (durable
                        ? builder(data).durableStateMachine(LevelDbCounter::new)
                        : builder(data).stateMachine(new MemoryCounter()))
                .start();
    }

    private String path(String name) {
        return home.resolve(name).toString();
    }

    private static String endpoint(RaftServer server) {
        return "--endpoints=" + server.clientAddress().orElseThrow();
    }

    private Shell.Outcome recover(String stateMachine) throws IOException {
        Files.writeString(
                home.resolve("config"),
                "data=data\nlisten-peer=127.0.0.1:0\nlisten-client=127.0.0.1:0\n"
                        + (stateMachine == null ? "" : "state-machine=" + stateMachine));
        return Shell.run(
                "recover", "--force-new-cluster", "--config", path("config"), "--confirm", RecoverCommand.CONFIRMATION);
    }

    private void copy(String from, String to) throws IOException {
        Directories.delete(home.resolve(to));
        Directories.copy(home.resolve(from), home.resolve(to), file -> true);
    }

    private boolean hasNoCheckpoint() {
        return home.resolve("data/state/checkpoints").toFile().list().length == 0;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void restoreAndRecoverKeepStateTimersAndVersion(boolean durable) throws Exception {
        try (RaftServer server = start("data", durable)) {
            await(() -> metric(server, "application_cluster_version") == 2);
            propose(server, "tomorrow");
            propose(server, "add");
            Shell.run("snapshot", "take", endpoint(server)).expect(0);
            Shell.run("snapshot", "save", path("backup"), endpoint(server)).expect(0);
            await(() -> !durable || hasNoCheckpoint());
            Shell.run("status", endpoint(server)).expect(0);
            Shell.run("member", "list", endpoint(server)).expect(0);
            propose(server, "add");
        }
        assertEquals(durable ? 2 : 1, Files.readAllBytes(home.resolve("backup"))[7], "the format");
        Shell.run("snapshot", "verify", path("backup")).expect(0);
        Shell.run(
                        "snapshot",
                        "restore",
                        path("backup"),
                        "--dir",
                        path("new"),
                        "--peers=1=127.0.0.1:1",
                        "--clients=1=127.0.0.1:2")
                .expect(0);
        assertContinues("new/node-1/data", durable, 1);

        Shell.run("storage", "migrate", path("data"), "--to=segments").expect(0);
        assertEquals(
                durable,
                Shell.run("storage", "inspect", path("data")).expect(0).out().contains("durable state"));
        assertTrue(recover(null).expect(2).err().contains("--state-machine"));
        recover(durable ? MemoryCounter.class.getName() : DURABLE).expect(2);
        Files.createDirectories(home.resolve("data/state/incoming"));
        recover(durable ? DURABLE : MemoryCounter.class.getName()).expect(0);
        assertFalse(Files.exists(home.resolve("data/state/incoming")));
        assertContinues("data", durable, 2);
    }

    /** Reads the stopped member first, because a running one would raise the version again by itself. */
    private void assertContinues(String data, boolean durable, long value) throws Exception {
        ApplicationView view;
        if (durable) {
            Database database = Database.open(
                    new LevelDbCounter(home.resolve(data + "/state/current")),
                    ApplicationLimits.DEFAULT,
                    DurableLimits.DEFAULT);
            view = database.application().view();
            database.machine().close();
        } else {
            CompositeStateMachine state = new CompositeStateMachine(records -> {}, new MemoryCounter());
            MemberData.replay(home.resolve(data), state);
            view = state.application().view();
        }
        assertEquals(2, view.version());
        assertEquals(1, view.timers().size());
        try (RaftServer server = start(data, durable)) {
            assertEquals(value + 1, propose(server, "add"));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void recoveryContinuesAfterTheDatabaseOrTheLogWhicheverIsAhead(boolean databaseAhead) throws Exception {
        try (RaftServer server = start("data", true)) {
            propose(server, "add");
            server.takeSnapshot().join();
        }
        copy("data", "early");
        long index;
        long time;
        try (RaftServer server = start("data", true)) {
            IntStream.range(0, 20).forEach(i -> propose(server, "add"));
            index = propose(server, "index");
            time = propose(server, "time");
        }
        if (databaseAhead) {
            // As after a crash during the installation of a checkpoint.
            copy("data/state/current", "early/state/installing");
            copy("early", "data");
        } else {
            copy("early/state", "data/state");
        }
        // As after an interrupted recovery.
        copy("early/state/current", "data-recovered.state");

        recover(DURABLE).expect(0);

        try (RaftServer server = start("data", true)) {
            assertTrue(propose(server, "time") >= time);
            assertTrue(propose(server, "index") > index);
            assertEquals(22, propose(server, "add"));
        }
        LevelDbCounter kept = new LevelDbCounter(home.resolve("data-before-recovery/state/current"));
        kept.close();
        assertEquals(1, kept.value);
    }

    @Test
    void lostDatabaseIsNotStartedAndIsRecoveredOnlyFromACompleteLog() throws Exception {
        try (RaftServer server = start("data", true)) {
            propose(server, "add");
            server.takeSnapshot().join();
        }
        Directories.delete(home.resolve("data/state"));

        String refusal = assertThrows(IllegalArgumentException.class, () -> start("data", true))
                .getMessage();
        assertTrue(refusal.contains("replace this member"), refusal);

        recover(DURABLE).expect(0);
        try (RaftServer server = start("data", true)) {
            assertEquals(2, propose(server, "add"));
        }

        // The log of the recovered cluster begins after the first command.
        Directories.delete(home.resolve("data/state"));
        Directories.delete(home.resolve("data-before-recovery"));
        Files.delete(home.resolve("config-before-recovery"));
        assertTrue(recover(DURABLE).expect(2).err().contains("another survivor"));
        assertFalse(Files.exists(home.resolve("data-recovered.state")));
    }

    @Test
    void backupIsCutWhenItsCheckpointBeginsAndLeavesNoFilesHoweverItEnds() throws Exception {
        AtomicReference<DurableStateMachine.CheckpointWriter> afterWriting = new AtomicReference<>();
        DurableStateMachine.Factory factory = directory -> new LevelDbCounter(directory) {
            @Override
            public CheckpointWriter checkpoint(Path target) {
                CheckpointWriter writer = super.checkpoint(target);
                return () -> {
                    writer.write();
                    afterWriting.get().write();
                };
            }
        };
        try (RaftServer server = builder("data").durableStateMachine(factory).start()) {
            propose(server, "add");
            // More often than backups may run at once.
            for (int round = 1; round <= 3; round++) {
                afterWriting.set(() -> {
                    throw new IOException("no space");
                });
                assertTrue(Shell.run("snapshot", "save", path("backup"), endpoint(server))
                        .expect(2)
                        .err()
                        .contains("checkpoint"));

                ManagedChannel channel =
                        GrpcEndpoints.connect(server.clientAddress().orElseThrow(), Optional.empty());
                afterWriting.set(() -> {
                    assertTrue(channel.shutdownNow().awaitTermination(1, TimeUnit.MINUTES));
                    propose(server, "add");
                });
                var blobs = MaintenanceGrpc.newBlockingStub(channel).snapshot(SnapshotRequest.getDefaultInstance());
                assertThrows(StatusRuntimeException.class, blobs::next);
                int written = round;
                await(() -> metric(server, "durable_checkpoints_written") == written && hasNoCheckpoint());
            }

            afterWriting.set(() -> propose(server, "add"));
            Shell.run("snapshot", "save", path("backup"), endpoint(server)).expect(0);
            Shell.run("snapshot", "verify", path("backup")).expect(0);
        }
    }
}
