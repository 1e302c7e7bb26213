package dev.seaworthy.cli.typed;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.service.EmbeddedCluster;
import dev.seaworthy.service.RaftServer;
import dev.seaworthy.storage.files.Directories;
import dev.seaworthy.typed.Query;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.ServiceClient;
import dev.seaworthy.typed.Table;
import dev.seaworthy.typed.Transaction;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("e2e")
@Timeout(900)
class LargeStateTest {
    private static final int HEAP_MEBIBYTES = 128;

    /** Ten take four minutes. */
    private static final long HEAPS = Long.getLong("seaworthy.heaps", 2);

    private static final int ROWS_PER_MEBIBYTE = 64;

    interface Blobs {
        void addMebibyte();

        @Query
        long bytesFrom(long row, int rows);
    }

    record Rules(Transaction tx) implements Blobs {
        static final Table<Long, String> ROWS = Table.of("rows", Long.class, String.class);

        @Override
        public void addMebibyte() {
            for (int i = 0; i < ROWS_PER_MEBIBYTE; i++) {
                tx.put(ROWS, tx.size(ROWS), "x".repeat((1 << 20) / ROWS_PER_MEBIBYTE));
            }
        }

        @Override
        public long bytesFrom(long row, int rows) {
            return tx.scan(ROWS)
                    .from(row)
                    .values()
                    .limit(rows)
                    .mapToLong(String::length)
                    .sum();
        }
    }

    @Tag("release")
    @Test
    void stateBeyondTheHeapIsRestartedTransferredAndRestored(@TempDir Path home) throws Exception {
        ChildJvm.assertSucceeds(
                getClass(),
                home,
                "-Xmx" + HEAP_MEBIBYTES + "m",
                "-XX:+ExitOnOutOfMemoryError",
                "-Dseaworthy.heaps=" + HEAPS);
    }

    public static void main(String[] arguments) throws Exception {
        Path home = Path.of(arguments[0]);
        Path backup = home.resolve("backup");
        Path first;
        try (EmbeddedCluster cluster = start(home.resolve("cluster"))) {
            ServiceClient<Blobs> client = ServiceClient.of(Blobs.class, cluster.server(1));
            Stream.generate(() -> client.runAsync(Blobs::addMebibyte))
                    .limit(HEAPS * HEAP_MEBIBYTES)
                    .toList()
                    .forEach(CompletableFuture::join);
            cluster.stop(1);
            readAll(cluster.restart(1));
            RaftServer added = cluster.addLearner();
            readAll(added);
            added.saveBackup(backup);
            first = cluster.directory(1);
        }
        Directories.delete(home.resolve("cluster"));
        RaftServer.restoreBackup(backup, first);
        try (EmbeddedCluster restored = start(home.resolve("cluster"))) {
            readAll(restored.server(1));
        }
    }

    private static EmbeddedCluster start(Path directory) throws IOException {
        return EmbeddedCluster.start(
                directory,
                1,
                (id, server) -> server.snapshotEntries(100)
                        .requestTimeout(Duration.ofMinutes(5))
                        .durableStateMachine(Service.of(Blobs.class, Rules::new).onDisk()));
    }

    private static void readAll(RaftServer server) {
        Blobs blobs = ServiceClient.of(Blobs.class, server).blocking();
        for (long mebibyte = 0; mebibyte < HEAPS * HEAP_MEBIBYTES; mebibyte++) {
            assertEquals(1 << 20, blobs.bytesFrom(mebibyte * ROWS_PER_MEBIBYTE, ROWS_PER_MEBIBYTE));
        }
    }
}
