package dev.seaworthy.sim.server.drill;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.host.LogStore;
import dev.seaworthy.engine.host.Replica;
import dev.seaworthy.engine.host.Restored;
import dev.seaworthy.engine.host.SnapshotStore;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.host.StorageBatch;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.server.recovery.FoundingState;
import dev.seaworthy.server.repair.LogReplay;
import dev.seaworthy.server.repair.Operator;
import dev.seaworthy.sim.disk.SimBlobs;
import dev.seaworthy.sim.disk.SimDisk;
import dev.seaworthy.storage.DurableLogStore;
import dev.seaworthy.storage.Inspector;
import dev.seaworthy.storage.SnapshotArchive;
import dev.seaworthy.storage.repair.EntryRun;
import dev.seaworthy.storage.repair.IntactCopy;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Production's log store and snapshot archive on a disk without faults or latency. */
final class DrillDisk implements LogStore, SnapshotStore {
    private final SimDisk disk = SimDisk.withImmediateSyncs();
    private final SnapshotArchive archive = new SnapshotArchive(new SimBlobs().open());
    /** Ghost state: the entries that replicas have written, by index. */
    private final TreeMap<Long, LogEntry> written = new TreeMap<>();

    private DurableLogStore log;
    private Replica replica;

    /** Writes the data of a founder. */
    DrillDisk(CompositeStateMachine state, EntryId last, Configuration founders) {
        try (var empty = disk.open()) {
            DurableLogStore.init(empty, disk.slots(), founders);
        }
        log = DurableLogStore.open(disk.open(), disk.slots());
        log.write(FoundingState.save(state, last, founders, archive::save));
    }

    /** Opens the log for another process. */
    Restored reopen() {
        log.close();
        log = DurableLogStore.open(disk.open(), disk.slots());
        return log.restored();
    }

    void attach(Replica running) {
        replica = running;
    }

    /** Brings an empty state to the end of the log, as {@code recover} does. */
    EntryId replay(CompositeStateMachine state) throws IOException {
        Restored restored = reopen();
        SnapshotMeta snapshot = restored.start().snapshot();
        EntryRun entries =
                new EntryRun(snapshot.last(), Inspector.summarize(restored).last(), first -> log.read(first, first));
        IntactCopy copy = new IntactCopy(
                Optional.of(() -> archive.open(snapshot)),
                entries,
                Optional.empty(),
                Optional.empty(),
                Configuration.NONE,
                Optional.empty(),
                false);
        return new LogReplay(copy, state, new Operator() {}).inMemory();
    }

    List<LogEntry> commandsAfter(long index) {
        return written.tailMap(index, false).values().stream()
                .filter(entry -> entry.kind() == EntryKind.COMMAND)
                .toList();
    }

    @Override
    public void submit(StorageBatch batch) {
        if (batch.truncateFrom() != 0) {
            written.tailMap(batch.truncateFrom()).clear();
        }
        batch.entries().forEach(entry -> written.put(entry.index(), entry));
        log.write(batch);
        replica.persisted(batch.ioSeq());
    }

    @Override
    public void read(long firstIndex, long lastIndex) {
        replica.entriesRead(log.read(firstIndex, lastIndex));
    }

    @Override
    public void save(EntryId last, long timeNanos, long index, Configuration configuration, SnapshotView view) {
        replica.snapshotSaved(archive.save(last, timeNanos, index, configuration, view));
    }

    @Override
    public InputStream open(SnapshotMeta snapshot) {
        return archive.open(snapshot);
    }

    @Override
    public void read(SnapshotMeta snapshot, long offset, int bytes) {
        replica.chunkRead(archive.read(snapshot, offset, bytes));
    }

    @Override
    public void receive(SnapshotMeta snapshot, long offset, byte[] content) {
        archive.receive(snapshot, offset, content);
    }

    @Override
    public void finish(SnapshotMeta snapshot) {
        replica.snapshotReceived(snapshot, archive.finish(snapshot));
    }

    @Override
    public void drop(SnapshotMeta snapshot) {
        archive.drop(snapshot);
    }
}
