package dev.seaworthy.sweep;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.catalog.CatalogBatch;
import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.catalog.GroupOutcome;
import dev.seaworthy.engine.group.Bundle;
import dev.seaworthy.engine.group.GroupHost;
import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.sweep.fs.SimFileSystem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class CreationThrottleTest {
    private static final int GROUPS = 900;

    private final List<GroupOutcome> outcomes = new ArrayList<>();
    private SweptCluster cluster;
    private GroupHost host;

    @BeforeEach
    void requestGroups() throws IOException {
        SimFileSystem files = Layouts.newMachine();
        cluster = new SweptCluster(/* isDurable= */ false, files.faults());
        for (long node = 1; node <= 2; node++) {
            Path data = Layouts.homeOf(files).resolve("host-" + node);
            SweptCluster.format(data, node, 2, LogStoreKind.LEVELDB);
            cluster.start(node, data);
        }
        cluster.settle();
        host = cluster.host(1).host;
        cluster.host(1)
                .execute(() -> LongStream.rangeClosed(1, GROUPS)
                        .forEach(id -> host.createGroup(id, List.of(1L, 2L), outcomes::add)));
    }

    /** Overloaded hosts need many timeouts for their elections, and each further group makes that worse. */
    @Test
    void creationWaitsForSlowElections() {
        cluster.delivers = item -> !(item instanceof Bundle.Frame frame) || frame.groupId() == GroupCatalog.GROUP_ID;
        assertFalse(cluster.await(() -> outcomes.size() > 2 * CatalogBatch.COMMANDS_MAX));

        cluster.delivers = item -> true;
        assertTrue(cluster.await(() -> outcomes.size() == GROUPS));
        assertEquals(Set.of(new GroupOutcome.Done()), Set.copyOf(outcomes));
        cluster.stop();
    }

    @Test
    void groupsAreCreatedNoFasterThanTheyGoQuiet() {

        List<Integer> createdAtDeletion = new ArrayList<>();
        cluster.host(1)
                .execute(() -> LongStream.of(1, GROUPS)
                        .forEach(id -> host.deleteGroup(id, outcome -> createdAtDeletion.add(outcomes.size()))));

        assertTrue(cluster.await(() -> createdAtDeletion.size() == 2));

        assertEquals(List.of(CatalogBatch.COMMANDS_MAX, GROUPS), createdAtDeletion);

        assertEquals(Set.of(new GroupOutcome.Done()), Set.copyOf(outcomes));
        long leaderless = LongStream.rangeClosed(1, GROUPS)
                .mapToObj(id -> host.status(id).replica())
                .filter(it -> it == null || it.leaderId() == 0)
                .count();
        assertTrue(leaderless <= 2 * CatalogBatch.COMMANDS_MAX, leaderless + " groups hold their elections at once");
        cluster.stop();
    }
}
