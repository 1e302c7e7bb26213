package dev.seaworthy.storage.directory;

import dev.seaworthy.engine.core.Entries;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.host.Restored;
import dev.seaworthy.storage.AmnesiaException;
import dev.seaworthy.storage.BlobStore;
import dev.seaworthy.storage.DamagedStoreException;
import dev.seaworthy.storage.DataDirectory;
import dev.seaworthy.storage.DirectoryInUseException;
import dev.seaworthy.storage.DurableLogStore;
import dev.seaworthy.storage.MarkSync;
import dev.seaworthy.storage.OrderedStore;
import dev.seaworthy.storage.SlotStore;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.StoreIdentity;
import dev.seaworthy.storage.Verdict;
import dev.seaworthy.storage.files.DirectoryLock;
import dev.seaworthy.storage.files.FileBlobStore;
import dev.seaworthy.storage.files.FileSlotStore;
import dev.seaworthy.storage.files.Layout;
import dev.seaworthy.storage.log.DurabilityMarks;
import dev.seaworthy.storage.log.HardStateCopies;
import dev.seaworthy.storage.log.LogScan;
import dev.seaworthy.storage.records.KeyLayout;
import dev.seaworthy.storage.rotation.RotatingStore;
import dev.seaworthy.storage.snapshot.DamagedSnapshotException;
import dev.seaworthy.storage.snapshot.SnapshotFormat;
import dev.seaworthy.storage.snapshot.SnapshotReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Inspects a data directory that is not in use, without changing it. Opening a store writes to it, so the inspector
 * opens a copy of the log in a temporary directory, which needs twice as much space as the log does. Stateless.
 */
public final class Inspector {

    private Inspector() {}

    /**
     * Inspects everything except the contents of snapshots and of compacted entries.
     *
     * @throws DirectoryInUseException if a node uses it
     * @throws StoreException if it is not a data directory, or cannot be read
     */
    public static Inspection inspect(Path directory) {
        return inspectDirectory(directory, false);
    }

    /**
     * Like {@link #inspect}, but also reads and verifies every byte of every snapshot and of the log's store. It also
     * reports damage that a start would skip.
     */
    public static Inspection verify(Path directory) {
        return inspectDirectory(directory, true);
    }

    /** Visits the sound entries in the log's store. The caller may hold the directory's lock. */
    public static void visitEntries(Path directory, Consumer<LogEntry> visitor) {
        inspectCopyOf(
                directory,
                List.of(),
                /* contents= */ false,
                store -> store.scan(
                        KeyLayout.BEFORE_ENTRIES,
                        KeyLayout.AFTER_ALL,
                        (key, value) -> Optional.ofNullable(LogScan.soundOrNull(key, value))
                                .ifPresent(visitor)));
    }

    private static Inspection inspectDirectory(Path directory, boolean contents) {
        DataDirectory.identityOf(directory);
        DirectoryLock lock = DirectoryLock.acquireIfExists(directory);
        try (lock) {
            return inspectCopyOf(directory, snapshots(directory, contents), contents, store -> {});
        }
    }

    /** A running node reads compacted entries, too: when it deletes them, and when LevelDB merges tables. */
    private static void readAll(OrderedStore store) {
        if (store instanceof RotatingStore rotating) {
            rotating.readDatabases();
        } else {
            store.scan(KeyLayout.BEFORE_ALL, KeyLayout.AFTER_ALL, (key, value) -> {});
        }
    }

    /** @param reader gets the store after the log has been verified */
    private static Inspection inspectCopyOf(
            Path directory, List<Inspection.Snapshot> snapshots, boolean contents, Consumer<OrderedStore> reader) {
        Found found = new Found(directory, DataDirectory.identityOf(directory), snapshots, contents);
        return LogCopy.withCopy(LogFolder.existing(directory), copy -> found.inspectCopy(copy, reader));
    }

    private static List<Inspection.Snapshot> snapshots(Path directory, boolean contents) {
        List<Inspection.Snapshot> snapshots = new ArrayList<>();
        if (!Files.isDirectory(directory.resolve(Layout.SNAPSHOTS))) {
            return snapshots;
        }
        try (BlobStore blobs = FileBlobStore.view(directory.resolve(Layout.SNAPSHOTS))) {
            for (String name : blobs.names()) {
                if (SnapshotFormat.isName(name)) {
                    snapshots.add(snapshot(blobs, name, contents));
                }
            }
        }
        return snapshots;
    }

    /** Inspects one snapshot, and optionally its contents. Not part of the supported API. */
    public static Inspection.Snapshot snapshot(BlobStore blobs, String name, boolean contents) {
        SnapshotMeta meta = null;
        try {
            meta = SnapshotFormat.read(blobs, name);
            if (contents) {
                new SnapshotReader(blobs, meta).verify();
            }
            return new Inspection.Snapshot(name, meta, null);
        } catch (DamagedSnapshotException e) {
            return new Inspection.Snapshot(name, meta, e.finding());
        } catch (StoreException e) {
            return new Inspection.Snapshot(name, meta, e.getMessage());
        }
    }

    /** Summarizes an opened log. Not part of the supported API. */
    public static Inspection.Log summarize(Restored log) {
        Entries entries = log.log();
        long payloadBytes = 0;
        List<Inspection.TermRun> terms = new ArrayList<>();
        List<Inspection.ConfigurationEntry> configurations = new ArrayList<>();
        for (int offset = 0; offset < entries.count(); offset++) {
            long index = log.base().index() + 1 + offset;
            payloadBytes += entries.bytes(offset);
            int end = terms.size() - 1;
            boolean continues = end >= 0 && terms.get(end).term() == entries.term(offset);
            long first = continues ? terms.get(end).firstIndex() : index;
            Inspection.TermRun run = new Inspection.TermRun(entries.term(offset), first, index);
            if (continues) {
                terms.set(end, run);
            } else {
                terms.add(run);
            }
            if (entries.kind(offset) == EntryKind.CONFIGURATION) {
                configurations.add(new Inspection.ConfigurationEntry(index, entries.configuration(offset)));
            }
        }
        return new Inspection.Log(
                log.base(),
                terms.isEmpty() ? log.base() : new EntryId(entries.term(entries.count() - 1), log.lastIndex()),
                payloadBytes,
                log.start() == null ? null : log.start().snapshot(),
                log.configuration(),
                terms,
                configurations);
    }

    /** The findings, collected step by step. If one part cannot be read, the parts after it are left out. */
    private static final class Found {
        private final Path original;
        private final StoreIdentity identity;
        private final List<Inspection.Snapshot> snapshots;
        private final boolean contents;
        private HardState hardState;
        private Inspection.Log log;
        private List<Inspection.Batch> batches = List.of();
        private long acknowledged;

        private Found(Path original, StoreIdentity identity, List<Inspection.Snapshot> snapshots, boolean contents) {
            this.original = original;
            this.identity = identity;
            this.snapshots = snapshots;
            this.contents = contents;
        }

        private Inspection inspectCopy(LogFolder copy, Consumer<OrderedStore> reader) {
            Verdict verdict;
            try (SlotStore slots = FileSlotStore.open(copy.data())) {
                verdict = verifyLog(copy, slots, reader);
            } catch (AmnesiaException e) {
                verdict = e.verdict();
            } catch (DamagedStoreException e) {
                verdict = new Verdict.Amnesia(
                        "the log's folder " + e.reason() + "; the node halts when it reads that part");
            }
            return new Inspection(identity, verdict, hardState, log, batches, acknowledged, snapshots);
        }

        private Verdict verifyLog(LogFolder copy, SlotStore slots, Consumer<OrderedStore> reader) {
            hardState = HardStateCopies.read(slots).state();
            DurabilityMarks marks = DurabilityMarks.read(slots, MarkSync.LATER);
            acknowledged = marks.newest() == null ? 0 : marks.newest().sequence();
            LogFolder.OpenedStore files = LogCopy.openCopy(copy, slots, original);
            try (OrderedStore store = files.store()) {
                LogScan scan = LogScan.of(store, hardState, marks, 0);
                log = summarize(scan.restored(hardState));
                batches = scan.head().chained().stream()
                        .map(header -> new Inspection.Batch(
                                header.sequence(),
                                header.firstIndex(),
                                header.last().entry()))
                        .toList();
                reader.accept(store);
                Verdict verdict = DurableLogStore.worse(scan.damage(), files.verdict());
                return withSnapshot(contents ? withCompactedEntries(verdict, copy, store) : verdict);
            }
        }

        private Verdict withCompactedEntries(Verdict verdict, LogFolder copy, OrderedStore store) {
            readAll(store);
            Optional<String> skipped = verdict instanceof Verdict.Damaged ? Optional.empty() : copy.skippedDamage();
            String effect = hardState.recovering()
                    ? "An earlier start found damage, so the log may have lost entries"
                    : "The log no longer needs that part, so the node starts without a loss";
            return skipped.isEmpty()
                    ? verdict
                    : new Verdict.Damaged(1, 0, skipped.get() + ". " + effect + "; check the disk");
        }

        /** Returns amnesia instead if the snapshot that the log starts from is missing or damaged. */
        private Verdict withSnapshot(Verdict verdict) {
            boolean there = log.snapshot() == null
                    || snapshots.stream()
                            .anyMatch(snapshot ->
                                    snapshot.damage() == null && log.snapshot().equals(snapshot.meta()));
            return there
                    ? verdict
                    : new Verdict.Amnesia("the snapshot of entry "
                            + log.snapshot().last().index() + ", on which the log stands, is missing or damaged");
        }
    }
}
