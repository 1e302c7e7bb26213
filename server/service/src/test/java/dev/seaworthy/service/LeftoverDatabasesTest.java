package dev.seaworthy.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.group.ReplicaId;
import dev.seaworthy.service.application.DurableGroups;
import dev.seaworthy.service.ops.Meters;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.thread.SpaceBudget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Databases on a host whose damaged log has lost their replicas. */
@Timeout(60)
class LeftoverDatabasesTest {
    @Test
    void hostThatCannotListItsDatabasesDoesNotStart(@TempDir Path data) throws IOException {
        Files.createFile(data.resolve("state"));
        DurableGroups.Host host = new DurableGroups.Host(42, 1, data, Runnable::run, null, new Meters());

        StoreException refusal = assertThrows(
                StoreException.class,
                () -> new DurableGroups(host, SpaceBudget.unlimited(), groupId -> null, DurableGroups.Pools.of(1, 2)));

        assertTrue(refusal.getMessage().contains("could not be listed"), refusal.getMessage());
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs a symbolic link")
    void databaseThatCannotBeSetAsideIsNotOpenedAndHoldsUpNoOther(@TempDir Path data) throws Exception {
        Files.createDirectories(data.resolve("state/7-1/current"));
        Files.createDirectories(data.resolve("state/8-1/current"));
        // A folder cannot be renamed onto a link.
        Files.createSymbolicLink(data.resolve("state/7-1.set-aside"), data.resolve("nothing"));
        List<Long> opened = new CopyOnWriteArrayList<>();
        DurableGroups groups = new DurableGroups(
                new DurableGroups.Host(42, 1, data, Runnable::run, null, new Meters()),
                SpaceBudget.unlimited(),
                groupId -> directory -> {
                    opened.add(groupId);
                    throw new IOException("the test needs no database");
                },
                DurableGroups.Pools.of(1, 2));

        CountDownLatch attempts = new CountDownLatch(2);
        groups.retainOnly(List.of(), replicaId -> false);
        groups.prepare(new ReplicaId(7, new Member(1, 1)), attempts::countDown);
        groups.prepare(new ReplicaId(8, new Member(1, 1)), attempts::countDown);
        attempts.await();
        groups.close();

        assertEquals(List.of(8L), opened);
        assertTrue(Files.exists(data.resolve("state/8-1.set-aside/current")));
    }
}
