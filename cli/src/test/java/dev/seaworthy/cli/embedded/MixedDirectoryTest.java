package dev.seaworthy.cli.embedded;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.node.RaftNode;
import dev.seaworthy.service.RaftServer;
import dev.seaworthy.storage.LogMigration;
import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.directory.Inspector;
import dev.seaworthy.storage.repair.Salvage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A directory with parts of another cluster or group is refused unchanged, and works again once they are gone. */
@Tag("e2e")
@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class MixedDirectoryTest {
    private static final Member SELF = new Member(1, 11);

    @TempDir
    Path home;

    @ParameterizedTest
    @CsvSource({"log, LEVELDB", "segments, SEGMENTS", "snapshots, LEVELDB", "state, LEVELDB"})
    void memberRefusesAFolderOfAnotherCluster(String folder, LogStoreKind kind) throws Exception {
        Path old = member(-41, kind);
        Path data = member(42, kind);
        swap(old.resolve(folder), data.resolve(folder));

        String cause = folder + " has data of cluster -41";
        assertRefused(data, cause, () -> run(data));
        assertRefused(data, cause, () -> Inspector.verify(data));
        assertRefused(data, cause, () -> Salvage.ofStopped(data));
        assertRefused(data, cause, () -> LogMigration.upgradeFormat(data));

        swap(old.resolve(folder), data.resolve(folder));
        run(data);
    }

    @Test
    void memberRefusesADirectoryThatWasCopiedOverAnother() throws Exception {
        Path data = member(41, LogStoreKind.LEVELDB);
        Path restored = member(42, LogStoreKind.LEVELDB);
        for (Path file : OtherRuntimeTest.contents(restored).keySet()) {
            Path copy = data.resolve(restored.relativize(file));
            Files.createDirectories(copy.getParent());
            Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING);
        }
        assertRefused(data, "log has data of cluster 41", () -> run(data));

        Files.move(data, home.resolve("mixed"));
        Files.move(restored, data);
        run(data);
    }

    @Test
    void directoryOfAnEarlierReleaseOpensAndIsMarked() throws Exception {
        Path data = member(42, LogStoreKind.LEVELDB);
        List<Path> markers = Stream.of("log", "snapshots", "state")
                .map(it -> data.resolve(it + "/cluster-42.owner"))
                .toList();
        for (Path marker : markers) {
            Files.delete(marker);
        }
        run(data);
        assertTrue(markers.stream().allMatch(Files::exists));
    }

    @Test
    void hostRefusesTheDatabaseOfAnotherGroupOrCluster() throws Exception {
        try (GroupCluster old = stoppedHost("old");
                GroupCluster cluster = stoppedHost("new")) {
            Path data = cluster.directory(1);
            Map<String, Path> others = Map.of("group 8", database(data, 8), "cluster", database(old.directory(1), 7));
            for (Map.Entry<String, Path> other : others.entrySet()) {
                swap(database(data, 7), other.getValue());
                assertRefused(
                        data,
                        "has data of " + other.getKey(),
                        () -> cluster.builder(1).start().close());
                swap(database(data, 7), other.getValue());
            }
            cluster.restart(1);
            assertEquals(2, cluster.execute(7, "add"));
        }
    }

    private GroupCluster stoppedHost(String name) throws IOException {
        GroupCluster cluster = new GroupCluster(
                home.resolve(name), 1, (id, server) -> server.durableStateMachines(group -> LevelDbCounter::new));
        for (long group : List.of(7L, 8L)) {
            cluster.client.createGroup(group, List.of(1L)).join();
            cluster.execute(group, "add");
        }
        cluster.stop(1);
        return cluster;
    }

    private static Path database(Path data, long group) {
        return data.resolve("state")
                .toFile()
                .listFiles((in, name) -> name.startsWith(group + "-"))[0]
                .toPath();
    }

    private Path member(long clusterId, LogStoreKind kind) throws Exception {
        Path data = home.resolve("cluster" + clusterId);
        RaftNode.format(data, clusterId, SELF, Configuration.ofVoters(List.of(SELF)), kind);
        run(data);
        return data;
    }

    private static void run(Path data) throws Exception {
        RaftServer.builder()
                .nodeId(1)
                .directory(data)
                .members("1=127.0.0.1:0")
                .durableStateMachine(LevelDbCounter::new)
                .start()
                .close();
    }

    private void swap(Path one, Path other) throws IOException {
        Path between = Files.move(one, home.resolve("between"));
        Files.move(other, one);
        Files.move(between, other);
    }

    private static void assertRefused(Path data, String cause, Executable use) throws IOException {
        Map<Path, ByteBuffer> before = OtherRuntimeTest.contents(data);
        String refusal = assertThrows(StoreException.class, use).getMessage();
        assertTrue(refusal.contains(cause), refusal);
        assertEquals(before, OtherRuntimeTest.contents(data));
    }
}
