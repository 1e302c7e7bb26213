package dev.seaworthy.sweep;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.server.repair.GroupSave;
import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.storage.files.Directories;
import dev.seaworthy.storage.files.Folders;
import dev.seaworthy.storage.files.Layout;
import dev.seaworthy.sweep.fs.Faults;
import dev.seaworthy.sweep.fs.SimFileSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

@EnabledIf("dev.seaworthy.sweep.Sweeps#areSupported")
class UnplacedGroupTest {
    @Tag("slow")
    @Test
    void jointSaveHasAGroupThatTheCatalogAndTheFirstDirectoryLack() throws IOException {
        SimFileSystem files = Layouts.newMachine();
        Path first = Layouts.dataOf(files);
        Path second = Layouts.homeOf(files).resolve("second");
        Path oldCopy = Layouts.homeOf(files).resolve("old");
        SweptCluster.format(first, 1, 2, LogStoreKind.SEGMENTS);
        SweptCluster.format(second, 2, 2, LogStoreKind.SEGMENTS);
        SweptCluster cluster = new SweptCluster(/* isDurable= */ false, new Faults());
        cluster.start(1, first);
        cluster.start(2, second);
        cluster.create(1, List.of(1L, 2L));
        cluster.host(1).stop();
        Folders.replaceContent(first, oldCopy);
        cluster.start(1, first);
        cluster.settle();
        cluster.create(2, List.of(2L));
        for (int i = 0; i < 20; i++) {
            cluster.write(2);
        }
        cluster.settle();
        cluster.stop();
        // Only the snapshot of group 2 is left.
        Directories.delete(Layout.logIn(second, LogStoreKind.SEGMENTS));

        ObedientOperator operator = new ObedientOperator();
        Path backup = Layouts.homeOf(files).resolve("backup");
        new GroupSave(Optional.empty(), /* allowStale= */ true, operator)
                .fromDirectories(oldCopy, List.of(second), backup);

        assertTrue(Files.exists(backup.resolve("group-2")), operator.warnings::toString);
        assertTrue(operator.warnings.toString().contains("the catalog lacks group 2"), operator.warnings::toString);
    }
}
