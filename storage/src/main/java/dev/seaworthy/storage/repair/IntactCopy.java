package dev.seaworthy.storage.repair;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.entry.LogEntry;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The most that can be read of one replica.
 *
 * @param snapshot verified; absent if the log begins with the first entry, or the history replaces it
 * @param history the entries that the snapshot covers, if all of them are left
 * @param log the entries after the snapshot
 * @param databases the files of a durable state machine from each directory, beginning with that of the snapshot. Only
 *     its own code can verify them
 * @param afterGap later entries, which only a database can use that has reached their base
 * @param configuration the newest one that is known
 * @param loss why acknowledged entries may be missing; empty if none are
 * @param diverged whether the replica has halted because it differed from the majority
 */
public record IntactCopy(
        Optional<Supplier<InputStream>> snapshot,
        Optional<History> history,
        EntryRun log,
        List<Path> databases,
        Optional<EntryRun> afterGap,
        Configuration configuration,
        Optional<String> loss,
        boolean diverged) {

    /**
     * The log of a cluster of servers, from its founding to a snapshot. The founders' state never has a database, but
     * it has keys if it came from etcd.
     *
     * @param lostSnapshot the name of that snapshot if it is damaged. Its digest shows whether a replay has rebuilt it
     */
    public record History(EntryRun entries, Optional<String> lostSnapshot) {}

    public Optional<Path> database() {
        return databases.stream().findFirst();
    }

    public Optional<String> lostSnapshot() {
        return history.flatMap(History::lostSnapshot);
    }

    public boolean isEmpty() {
        return log.last().index() == 0 && databases.isEmpty();
    }

    public EntryId last() {
        return afterGap.orElse(log).last();
    }

    /** Some of its entries from an index on, or else the first ones after the gap. */
    public List<LogEntry> entriesFrom(long index) {
        EntryRun run = index <= log.last().index() ? log : afterGap.orElseThrow();
        return run.reader().apply(Math.max(index, run.base().index() + 1));
    }

    /** A complete log is verified, and so a better source than the database that was built from it. */
    public Optional<Path> neededDatabase() {
        return database().filter(it -> log.base().index() > 0 || loss.isPresent());
    }

    /** Names its parts, for an operator. */
    public String describe() {
        List<String> parts = new ArrayList<>();
        snapshot.ifPresent(it -> parts.add("the snapshot of entry " + log.base().index()));
        lostSnapshot()
                .ifPresent(it -> parts.add("the entries from which to rebuild the snapshot of entry "
                        + log.base().index()));
        if (!log.last().equals(log.base())) {
            parts.add(log.describe());
        }
        neededDatabase().ifPresent(it -> parts.add("the database " + it));
        afterGap.ifPresent(it -> parts.add(it.describe() + " if the database has those before"));
        return parts.isEmpty() ? "nothing" : String.join(", and ", parts);
    }
}
