package dev.seaworthy.storage.repair;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.storage.FileBlobStore;
import dev.seaworthy.storage.Inspection;
import dev.seaworthy.storage.Verdict;
import dev.seaworthy.storage.files.DiskSpace;
import dev.seaworthy.storage.files.SetAside;
import dev.seaworthy.storage.group.StoppedHost;
import dev.seaworthy.storage.snapshot.SnapshotFormat;
import dev.seaworthy.storage.snapshot.SnapshotReader;
import dev.seaworthy.storage.state.StateDirectory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The parts of one replica that were found, and the choice among them. Not thread safe. */
final class FoundReplica {
    private static final EntryId NO_LIMIT = new EntryId(Long.MAX_VALUE, Long.MAX_VALUE);

    final FoundEntries entries = new FoundEntries();

    /** Each file, and the name that it was written with. */
    final TreeMap<Path, String> snapshots = new TreeMap<>();

    final List<Path> databaseFolders = new ArrayList<>();

    /** Whether a log file that is still in use has any of its entries. */
    boolean hasLiveEntries;

    private record Snapshot(Path file, SnapshotMeta meta) {
        SnapshotReader reader() {
            return new SnapshotReader(FileBlobStore.viewOfFile(file), meta);
        }
    }

    /** @param opened what opening the replica finds */
    IntactCopy bestCopy(Inspection opened) {
        Optional<String> loss = lossOf(opened);
        EntryId limit = loss.isEmpty() ? opened.log().last() : NO_LIMIT;
        List<String> damage = new ArrayList<>();
        Optional<Snapshot> snapshot = snapshots.keySet().stream()
                .sorted(Comparator.<Path, String>comparing(snapshots::get).reversed())
                .flatMap(file -> verify(file, damage).stream())
                .findFirst();
        EntryRun log = entries.after(snapshot.map(it -> it.meta().last()).orElse(EntryId.ZERO), limit);
        if (loss.isEmpty() && log.last().compareTo(limit) < 0 && log.base().index() < limit.index()) {
            loss = Optional.of(damage.isEmpty() ? "a file of its log cannot be read" : damage.get(0));
        }
        Optional<Path> database = database(snapshot);
        if (database.isPresent() && entries.after(EntryId.ZERO, limit).last().equals(log.last())) {
            // The snapshot needs the database, but the whole log does not.
            snapshot = Optional.empty();
            log = entries.after(EntryId.ZERO, limit);
        }
        EntryId last = log.last();
        return new IntactCopy(
                snapshot.map(it -> () -> it.reader().stream()),
                log,
                database,
                database.map(it -> entries.afterLastGap(limit))
                        .filter(it ->
                                it.base().index() > last.index() && it.last().compareTo(last) > 0),
                opened.log() == null
                        ? snapshot.map(it -> it.meta().configuration()).orElse(Configuration.NONE)
                        : StoppedHost.configurationOf(opened.log()),
                loss,
                opened.hardState() != null && opened.hardState().diverged());
    }

    static Optional<String> lossOf(Inspection opened) {
        if (opened.verdict() instanceof Verdict.Amnesia amnesia) {
            return Optional.of(amnesia.why());
        } else if (opened.verdict() instanceof Verdict.Damaged damaged) {
            return Optional.of(damaged.why());
        }
        return Optional.of("an earlier start found it damaged")
                .filter(why -> opened.hardState().recovering());
    }

    private Optional<Snapshot> verify(Path file, List<String> damage) {
        return DirectoryScan.tryToRead(damage, () -> {
            Snapshot found =
                    new Snapshot(file, SnapshotFormat.read(FileBlobStore.viewOfFile(file), snapshots.get(file)));
            found.reader().verify();
            return found;
        });
    }

    /**
     * A database is set aside if the creation of its replica was lost, which then begins again with an empty one. That
     * one counts once the replica has caught up.
     */
    private Optional<Path> database(Optional<Snapshot> snapshot) {
        boolean hasCaughtUp = snapshots.keySet().stream().anyMatch(Predicate.not(SetAside::is))
                || hasLiveEntries && snapshot.isEmpty();
        return databaseFolders.stream()
                .max(Comparator.<Path, Boolean>comparing(it -> SetAside.is(it) != hasCaughtUp)
                        .thenComparingLong(DiskSpace::bytesBelow))
                .map(it -> new StateDirectory(it).latest());
    }
}
