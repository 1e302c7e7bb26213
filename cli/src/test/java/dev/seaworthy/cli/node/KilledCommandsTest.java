package dev.seaworthy.cli.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.cli.Shell;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.host.StorageBatch;
import dev.seaworthy.kv.Put;
import dev.seaworthy.kv.codec.KvCodec;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.node.RaftNode;
import dev.seaworthy.service.backup.Backup;
import dev.seaworthy.service.backup.MemberData;
import dev.seaworthy.storage.DataDirectory;
import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.directory.RuntimeMarker;
import dev.seaworthy.storage.files.Directories;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;

/**
 * Kills the commands that rewrite a node's data before each of their syncs, renames and deletions. A node must then
 * have all its keys or refuse to start, and repeating the command must complete it.
 */
@Tag("e2e")
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs LD_PRELOAD")
class KilledCommandsTest {
    private static final String PEERS = "1=127.0.0.1:1,2=127.0.0.1:2";
    private static final String CLIENTS = "1=127.0.0.1:4,2=127.0.0.1:5";
    private static final long OLD_CLUSTER = 7;
    private static final byte[] PUT = KvCodec.encode(new Put("key".getBytes(UTF_8), new byte[] {'v'}, false));

    @TempDir(factory = InMemory.class)
    Path scratch;

    private Path root;
    private Path node;
    private Path data;

    /** The tests sync thousands of files, which a kill does not need on a disk. */
    static final class InMemory implements TempDirFactory {
        @Override
        public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext context) throws IOException {
            Path memory = Path.of("/dev/shm");
            return Files.isWritable(memory)
                    ? Files.createTempDirectory(memory, "seaworthy")
                    : Files.createTempDirectory("seaworthy");
        }
    }

    @BeforeEach
    void createRoot() throws IOException {
        root = Files.createDirectory(scratch.resolve("root"));
        node = ClusterInitializer.nodeFolder(root, 1);
        data = node.resolve("data");
    }

    @Test
    void recoverLeavesTheOldNodeOrTheNewOneOrCanBeRepeated() throws Exception {
        createClusterWithOneKey();
        String config = node.resolve(NodeConfigFile.NAME).toString();
        String[] recover = {
            "recover", "--force-new-cluster", "--config", config, "--confirm", RecoverCommand.CONFIRMATION
        };

        afterEachKill(recover, () -> {
            if (!canStart() || requireWhole(node) == OLD_CLUSTER) {
                Shell.run(recover).expect(0);
            }
            assertTrue(requireWhole(node) != OLD_CLUSTER);
            assertEquals(1, keysIn(node.resolve("data-before-recovery")));
        });
    }

    @Test
    void restoreLeavesOnlyCompleteNodesAndExplainsHowToContinue() throws Exception {
        String[] restore = {
            "snapshot", "restore", writeBackup(), "--dir", root.toString(), "--peers", PEERS, "--clients", CLIENTS
        };
        Path second = ClusterInitializer.nodeFolder(root, 2);

        afterEachKill(restore, () -> {
            if (Files.exists(node) && !Files.exists(second)) {
                requireWhole(node);
                String error = Shell.run(restore).expect(2).err();
                Path draft = root.resolve("node-2.draft");
                assertTrue(error.contains("remove '.draft' from the names of [" + draft), error);
                Files.move(draft, second);
            }
            if (!Files.exists(node)) {
                Shell.run(restore).expect(0);
            }
            assertEquals(requireWhole(node), requireWhole(second));
        });
    }

    private void afterEachKill(String[] command, Executable check) throws Exception {
        List<Path> images = KillImages.of(root, scratch, command);
        assertTrue(images.size() > 10, () -> "only " + images.size() + " steps");
        assertAll(images.stream().map(image -> () -> {
            Directories.delete(root);
            Files.move(image, root);
            assertAll("killed before step " + image.getFileName(), check);
        }));
    }

    private boolean canStart() {
        try {
            return DataDirectory.identityOf(data) != null;
        } catch (StoreException refused) {
            assertTrue(refused.getMessage().contains("repeat `seaworthy recover`"), refused::getMessage);
            return false;
        }
    }

    /** Returns the id of the node's cluster. */
    private static long requireWhole(Path folder) {
        long clusterId = DataDirectory.identityOf(folder.resolve("data")).clusterId();
        NodeConfigFile config = NodeConfigFile.read(folder.resolve(NodeConfigFile.NAME));
        assertEquals(Long.toString(clusterId), config.text("cluster-id").orElseThrow());
        assertEquals(1, keysIn(folder.resolve("data")));
        return clusterId;
    }

    private static int keysIn(Path directory) {
        CompositeStateMachine state = new CompositeStateMachine(records -> {});
        var _ = MemberData.replay(directory, state);
        return state.store().size();
    }

    private void createClusterWithOneKey() {
        ClusterInitializer.create(
                root,
                OLD_CLUSTER,
                AddressMap.parse(PEERS),
                AddressMap.parse(CLIENTS),
                (directory, cluster, self, initial) ->
                        RaftNode.format(directory, cluster, self, initial, LogStoreKind.SEGMENTS));
        RuntimeMarker.claim(data, RuntimeMarker.SERVER);
        try (DataDirectory directory = DataDirectory.open(data, DataDirectory.identityOf(data))) {
            List<LogEntry> entries = List.of(new LogEntry(1, 3, EntryKind.COMMAND, PUT));
            directory.log().write(new StorageBatch(1, new HardState(3, null, 0, false), 0, null, entries));
        }
    }

    private String writeBackup() throws IOException {
        CompositeStateMachine state = new CompositeStateMachine(records -> {});
        var _ = state.apply(1, 0, PUT);
        Path file = scratch.resolve("backup");
        try (OutputStream out = Files.newOutputStream(file)) {
            new Backup(OLD_CLUSTER, 1, new EntryId(3, 1), Backup.sizeOf(state.snapshot()))
                    .writeTo(out, state.snapshot());
        }
        return file.toString();
    }
}
