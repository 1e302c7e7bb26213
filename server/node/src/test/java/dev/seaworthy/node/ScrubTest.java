package dev.seaworthy.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.condition.DivergencePolicy;
import dev.seaworthy.engine.digest.DigestOptions;
import dev.seaworthy.storage.files.Folders;
import dev.seaworthy.storage.files.Layout;
import dev.seaworthy.storage.snapshot.SnapshotFormat;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class ScrubTest {
    @TempDir
    Path home;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void idleNodeWritesItsDamagedSnapshotAgain(boolean inManifest) throws Exception {
        try (Cluster cluster = new Cluster(home)
                .with(builder -> {
                    builder.digests = new DigestOptions(DivergencePolicy.HALT_ON_STATE, 10_000_000, false, 50_000_000);
                    return builder;
                })
                .startAll(1)) {
            cluster.add(5);
            cluster.node(1).takeSnapshot().join();
            Path file = Folders.list(cluster.directory(1).resolve(Layout.SNAPSHOTS)).stream()
                    .filter(it -> SnapshotFormat.isName(it.getFileName().toString()))
                    .findFirst()
                    .orElseThrow();
            byte[] intact = Files.readAllBytes(file);
            try (RandomAccessFile stored = new RandomAccessFile(file.toFile(), "rw")) {
                int position = inManifest ? intact.length - 20 : 0;
                stored.seek(position);
                stored.write(intact[position] ^ 1);
            }

            Await.until(() -> Arrays.equals(intact, Files.readAllBytes(file)));
            Await.until(() -> !cluster.node(1).status().join().condition().damaged());
            assertTrue(cluster.node(1).status().join().condition().snapshotWasDamaged());

            cluster.kill(1);
            cluster.start(1);
            assertEquals(5, cluster.count(1));
        }
    }
}
