package dev.seaworthy.server.repair;

import dev.seaworthy.engine.application.ApplicationLimits;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.kv.members.MemberDirectory;
import dev.seaworthy.kv.mvcc.StoreLimits;
import dev.seaworthy.kv.store.KvStateMachine;
import dev.seaworthy.server.recovery.BackupLoader;
import dev.seaworthy.server.recovery.FoundingState;
import dev.seaworthy.server.recovery.SurvivingDatabase;
import dev.seaworthy.storage.files.Directories;
import dev.seaworthy.storage.files.Folders;
import dev.seaworthy.storage.remedy.RefusalException;
import dev.seaworthy.storage.remedy.Remedy;
import dev.seaworthy.storage.repair.EntryRun;
import dev.seaworthy.storage.repair.IntactCopy;
import dev.seaworthy.storage.snapshot.SnapshotFormat;
import dev.seaworthy.storage.state.StateDirectory;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Brings the state of a member to the end of an intact copy. Methods return the last entry that it includes then, and
 * throw {@link IOException} if the copy does not fit the state machine.
 *
 * @param state a new one
 */
public record LogReplay(IntactCopy copy, CompositeStateMachine state, Operator operator) {
    private static final String NOT_REBUILT =
            "the snapshot is damaged, and a replay of the log does not give the state that it had";

    public EntryId inMemory() throws IOException {
        if (!restoreSnapshot(this::apply)) {
            throw new RefusalException("nothing was changed, because " + NOT_REBUILT, new Remedy.UseOtherCopy());
        }
        copy.log().forEachBatch(commands -> commands.forEach(this::apply));
        return copy.log().last();
    }

    /**
     * Works on a copy of the database, because the member must stay as it was if the recovery is abandoned.
     *
     * @param scratch empty, and gets that copy
     */
    public EntryId withDatabase(DurableStateMachine.Factory factory, StateDirectory scratch, ApplicationLimits limits)
            throws IOException {
        boolean hasStore = restoreSnapshot(this::applyWithoutDatabase);
        if (!hasStore) {
            operator.requireAccepted(Remedy.Accept.DAMAGE, NOT_REBUILT + ", so all keys, leases and users are LOST");
            operator.onWarning(NOT_REBUILT + ", so only the database is kept");
            state.replaceStore(new KvStateMachine(StoreLimits.DEFAULT));
            state.replaceRecords(MemberDirectory.NONE);
        }
        if (state.hasApplicationState() && state.databaseIndex() == 0) {
            throw new IOException("its state machine is not a durable one: name the class that the cluster has run");
        }
        try (SurvivingDatabase database = openBest(factory, scratch, limits)) {
            reachSnapshot(database);
            replay(copy.log(), database, hasStore ? this::apply : ofStore -> {});
            if (copy.afterGap().isPresent()) {
                if (!database.skipTo(copy.afterGap().get().base().index())) {
                    operator.onWarning("the database ends at entry " + database.lastCommand()
                            + ", before a gap in the log, so the entries after that gap are lost");
                }
                replay(copy.afterGap().get(), database, ofStore -> {});
            }
            return finish(database, scratch);
        }
    }

    private void reachSnapshot(SurvivingDatabase database) throws IOException {
        if (state.databaseIndex() > 0 && copy.history().isEmpty()) {
            database.requireCommand(state.databaseIndex());
            return;
        }
        if (database.isSoundUpTo(0) && database.lastCommand() < state.databaseIndex()) {
            operator.onWarning("the database ends at entry " + database.lastCommand() + " instead of "
                    + state.databaseIndex() + ", and gets the missing commands from the log");
        }
        database.rebuildIfDamaged(copy.loss().isEmpty());
        if (database.lastCommand() < state.databaseIndex()) {
            replay(copy.history().orElseThrow().entries(), database, ofStore -> {});
        }
    }

    /** Opens the first database that needs no repair, or else the first one of all. */
    private SurvivingDatabase openBest(
            DurableStateMachine.Factory factory, StateDirectory scratch, ApplicationLimits limits) throws IOException {
        List<Path> candidates = new ArrayList<>(copy.neededDatabase().isPresent() ? copy.databases() : List.of());
        if (candidates.size() > 1) {
            // The last candidate is used in any case.
            candidates.add(candidates.get(0));
        }
        while (true) {
            scratch.recover();
            Directories.keepPrivate(scratch.current().getParent());
            if (!candidates.isEmpty()) {
                Folders.replaceContent(candidates.remove(0), scratch.current());
            }
            SurvivingDatabase database =
                    new SurvivingDatabase(scratch, factory, limits, operator.accepts(Remedy.Accept.DAMAGED_DATABASE));
            boolean isChosen = false;
            try {
                database.verify();
                isChosen = candidates.isEmpty() || database.isSoundUpTo(state.databaseIndex());
            } finally {
                if (!isChosen) {
                    database.close();
                }
            }
            if (isChosen) {
                return database;
            }
        }
    }

    private EntryId finish(SurvivingDatabase database, StateDirectory scratch) throws IOException {
        database.repair().ifPresent(operator::onWarning);
        EntryId last = new EntryId(
                Math.max(1, copy.last().term()),
                Math.max(1, Math.max(copy.last().index(), database.lastCommand())));
        database.finish(
                database.hasLostAllRecords()
                        ? List.of(BackupLoader.restartOfEvents(last, state.timeNanos()))
                        : List.of());
        Directories.keepPrivate(scratch.current());
        if (database.lastCommand() > 0 || state.databaseIndex() > 0) {
            state.continueAfterDatabase(database.lastCommand(), database.timeNanos());
        }
        return new EntryId(last.term(), Math.max(copy.last().index(), database.lastCommand()));
    }

    /** Returns false if the snapshot is lost, and replaying its history gives another state. */
    private boolean restoreSnapshot(Consumer<LogEntry> replay) throws IOException {
        if (copy.lostSnapshot().isPresent()) {
            var _ = FoundingState.initial(state);
            copy.history().orElseThrow().entries().forEachBatch(commands -> commands.forEach(replay));
            return SnapshotFormat.hasContent(copy.lostSnapshot().get(), state.snapshot());
        } else if (copy.snapshot().isPresent()) {
            try (InputStream in = operator.reading(
                    "loading the snapshot", copy.snapshot().get().get())) {
                state.restore(in);
            }
        }
        return true;
    }

    private void applyWithoutDatabase(LogEntry command) {
        if (CompositeStateMachine.APPLICATION.matches(command.payload())) {
            state.continueAfterDatabase(command.index(), command.timeNanos());
        } else {
            apply(command);
        }
    }

    private void replay(EntryRun log, SurvivingDatabase database, Consumer<LogEntry> store) throws IOException {
        Predicate<LogEntry> isOfDatabase = it -> CompositeStateMachine.APPLICATION.matches(it.payload());
        log.forEachBatch(commands -> {
            commands.stream().filter(isOfDatabase.negate()).forEach(store);
            commands.stream().filter(isOfDatabase).forEach(this::count);
            database.apply(commands.stream().filter(isOfDatabase).toList(), CompositeStateMachine.APPLICATION);
        });
    }

    private void apply(LogEntry command) {
        count(command);
        var _ = state.apply(command.index(), command.timeNanos(), command.payload());
    }

    private void count(LogEntry command) {
        operator.add("replaying the log", command.payload().length);
    }
}
