package dev.seaworthy.storage.repair;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.HaltCode;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.storage.Verdict;
import dev.seaworthy.storage.directory.Inspection;
import dev.seaworthy.storage.files.DiskSpace;
import dev.seaworthy.storage.files.FileBlobStore;
import dev.seaworthy.storage.files.SetAside;
import dev.seaworthy.storage.group.StoppedHost;
import dev.seaworthy.storage.snapshot.SnapshotFormat;
import dev.seaworthy.storage.snapshot.SnapshotReader;
import dev.seaworthy.storage.state.StateDirectory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The parts of one replica that were found, and the choice among them. Not thread safe. */
final class FoundReplica {
    private static final EntryId NO_LIMIT = new EntryId(Long.MAX_VALUE, Long.MAX_VALUE);

    /** The entry of the snapshot with which a new cluster of servers starts. */
    private static final EntryId FOUNDING = new EntryId(1, 1);

    final FoundEntries entries = new FoundEntries();

    /** Each file, and the name that it was written with. */
    final TreeMap<Path, String> snapshots = new TreeMap<>();

    final List<Path> databaseFolders = new ArrayList<>();

    /** Whether a log file that is still in use has any of its entries. */
    boolean hasLiveEntries;

    private record State(Optional<Snapshot> snapshot, Optional<Path> database) {
        EntryId base() {
            return snapshot.map(it -> it.meta().last()).orElse(EntryId.ZERO);
        }
    }

    private record Snapshot(Path file, SnapshotMeta meta) {
        SnapshotReader reader() {
            return new SnapshotReader(FileBlobStore.viewOfFile(file), meta);
        }
    }

    /** @param opened what opening the replica finds */
    record Judged(FoundReplica found, Inspection opened) {
        boolean hasDiverged() {
            return opened.hardState() != null && opened.hardState().diverged();
        }

        boolean hasSplitBrain() {
            return opened.hardState() != null && opened.hardState().halt() == HaltCode.SPLIT_BRAIN;
        }
    }

    /** @param replicas of one log. Of equally good snapshots and databases, the earlier one's is used */
    static IntactCopy bestCopy(List<Judged> replicas, boolean ofMember) {
        FoundEntries entries = entriesOf(replicas);
        Optional<String> loss =
                replicas.stream().flatMap(it -> lossOf(it.opened()).stream()).findFirst();
        EntryId limit = loss.isEmpty()
                ? Collections.max(
                        replicas.stream().map(it -> it.opened().log().last()).toList())
                : NO_LIMIT;
        List<String> damage = new ArrayList<>();
        List<State> states = statesOf(replicas, entries, limit, damage);
        Optional<Snapshot> snapshot = states.get(0).snapshot();
        List<Path> databases =
                states.stream().flatMap(it -> it.database().stream()).toList();

        EntryRun log = entries.after(states.get(0).base(), limit);
        Optional<IntactCopy.History> history = Optional.empty();
        if (ofMember && entries.hasSuccessorOfSnapshot(FOUNDING)) {
            Optional<String> lost = snapshot.isPresent() ? Optional.empty() : lostSnapshotOf(replicas);
            EntryId base = lost.map(SnapshotFormat::lastEntryOf).orElse(log.base());
            history = Optional.of(new IntactCopy.History(entries.after(FOUNDING, base), lost))
                    .filter(it -> it.entries().last().equals(base));
            log = history.isPresent() ? entries.after(base, limit) : log;
        }
        if (loss.isEmpty() && log.last().compareTo(limit) < 0 && log.base().index() < limit.index()) {
            loss = Optional.of(damage.isEmpty() ? "a file of its log cannot be read" : damage.get(0));
        }
        if (!databases.isEmpty() && entries.after(EntryId.ZERO, limit).last().equals(log.last())) {
            // The snapshot needs the database, but the whole log does not.
            snapshot = Optional.empty();
            history = Optional.empty();
            log = entries.after(EntryId.ZERO, limit);
        }
        EntryId last = log.last();
        Inspection opened = replicas.get(0).opened();
        return new IntactCopy(
                snapshot.map(it -> () -> it.reader().stream()),
                history,
                log,
                databases,
                databases.stream()
                        .findFirst()
                        .map(it -> entries.afterLastGap(limit))
                        .filter(it ->
                                it.base().index() > last.index() && it.last().compareTo(last) > 0),
                opened.log() == null
                        ? snapshot.map(it -> it.meta().configuration()).orElse(Configuration.NONE)
                        : StoppedHost.configurationOf(opened.log()),
                loss,
                replicas.get(0).hasDiverged());
    }

    private static FoundEntries entriesOf(List<Judged> replicas) {
        if (replicas.size() == 1) {
            return replicas.get(0).found().entries;
        }
        FoundEntries entries = new FoundEntries();
        replicas.forEach(it -> entries.addAll(it.found().entries));
        return entries;
    }

    /** The first ones are those from which the entries lead as far as from the newest snapshot. */
    private static List<State> statesOf(
            List<Judged> replicas, FoundEntries entries, EntryId limit, List<String> damage) {
        List<State> states = new ArrayList<>();
        replicas.forEach(it -> states.add(it.found().state(damage)));
        if (states.size() > 1) {
            EntryId newest = Collections.max(states.stream().map(State::base).toList());
            EntryId last = entries.after(newest, limit).last();
            states.sort(Comparator.comparing(
                    it -> !entries.after(it.base(), limit).last().equals(last)));
        }
        return states;
    }

    private State state(List<String> damage) {
        Optional<Snapshot> snapshot = snapshots.keySet().stream()
                .sorted(Comparator.<Path, String>comparing(snapshots::get).reversed())
                .flatMap(file -> verify(file, damage).stream())
                .findFirst();
        return new State(snapshot, database(snapshot));
    }

    /** The name of the oldest snapshot of which a file or a log's record is left. */
    private static Optional<String> lostSnapshotOf(List<Judged> replicas) {
        return replicas.stream()
                .flatMap(it -> Stream.concat(
                        it.found().snapshots.values().stream(),
                        Stream.ofNullable(it.opened().log())
                                .map(Inspection.Log::snapshot)
                                .filter(Objects::nonNull)
                                .map(SnapshotFormat::nameOf)))
                .min(Comparator.naturalOrder());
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
