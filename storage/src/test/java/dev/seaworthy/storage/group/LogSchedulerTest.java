package dev.seaworthy.storage.group;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.group.ReplicaId;
import dev.seaworthy.engine.host.StorageBatch;
import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.storage.MarkSync;
import dev.seaworthy.storage.StoreIdentity;
import dev.seaworthy.storage.directory.HostDirectory;
import dev.seaworthy.storage.thread.LogScheduler;
import dev.seaworthy.storage.thread.ReplicaLogQueue;
import dev.seaworthy.storage.thread.StorageLimits;
import dev.seaworthy.storage.thread.StorageWorkers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how the work of many replicas is divided into jobs. */
class LogSchedulerTest {
    private static final Member SELF = new Member(1, 10);
    private static final StoreIdentity IDENTITY = new StoreIdentity(42, SELF);

    @TempDir
    Path home;

    @Test
    void oneJobReadsNoMoreThanItWouldWrite() {
        HostDirectory.init(
                home,
                IDENTITY,
                Configuration.NONE,
                LogStoreKind.LEVELDB,
                (store, slots) -> SharedLog.init(store, slots, SELF, Configuration.NONE));
        try (HostDirectory files = HostDirectory.open(home, IDENTITY)) {
            SharedLog log = SharedLog.open(files.store(), files.slots(), SELF, files.verdict(), MarkSync.LATER);
            StorageWorkers atOnce = (lane, work, done) -> {
                work.run();
                done.run();
            };
            LogScheduler scheduler = new LogScheduler(log, atOnce, () -> Long.MAX_VALUE, StorageLimits.DEFAULT);
            byte[] payload = new byte[(int) StorageLimits.DEFAULT.mergeBytesMax() / 2];
            List<LogEntry> entry = List.of(new LogEntry(1, 1, EntryKind.COMMAND, 0, payload));
            List<Long> answered = new ArrayList<>();
            for (long group = 1; group <= 3; group++) {
                ReplicaId id = new ReplicaId(group, new Member(1, group));
                log.create(id, Configuration.NONE, group);
                log.write(id, new StorageBatch(1, new HardState(1, null, 0, false), 0, null, entry));
                log.commit();
                new ReplicaLogQueue(scheduler, log.logOf(id), answer -> answered.add(id.groupId())).read(1, 1);
            }
            scheduler.flush(0);
            assertEquals(List.of(1L, 2L), answered);
            scheduler.flush(0);
            assertEquals(List.of(1L, 2L, 3L), answered);
        }
    }
}
