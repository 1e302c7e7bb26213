package dev.seaworthy.service.backup;

import dev.seaworthy.engine.application.ApplicationLimits;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.durable.Database;
import dev.seaworthy.engine.durable.DurableLimits;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.server.recovery.LogReplay;
import dev.seaworthy.storage.Directories;
import dev.seaworthy.storage.StoppedReplica;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.state.StateDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * {@link MemberData#replay} for a member with a durable state machine. It works on a copy of the database, because the
 * log may end with commands that were never committed, and the member must stay as it was if the recovery is abandoned.
 */
public final class DurableReplay {
    private DurableReplay() {}

    /** Whether a data directory has files of a durable state machine. */
    public static boolean hasDatabase(Path data) {
        try {
            return Files.exists(databaseIn(data)) && !Directories.isEmpty(databaseIn(data));
        } catch (IOException e) {
            throw new StoreException(databaseIn(data) + " could not be listed", e);
        }
    }

    private static Path databaseIn(Path data) {
        return new StateDirectory(data.resolve(StateDirectory.NAME)).latest();
    }

    /**
     * Brings a state and a copy of the database to the end of the log.
     *
     * @param state a new state machine without an application
     * @param copy the directory to create for the database; the caller deletes it after a failure
     * @return the last entry of the log, or the index of the database if that is ahead
     * @throws StoreException if the data is unreadable or incomplete, or the state machine throws
     */
    public static EntryId replay(
            StoppedReplica files,
            CompositeStateMachine state,
            DurableStateMachine.Factory factory,
            Path copy,
            BackupProgress progress) {
        Path data = files.data();
        try {
            LogReplay log = MemberData.openLog(files, state, progress);
            if (state.hasApplicationState() && state.databaseIndex() == 0) {
                throw new StoreException("the state machine in " + data
                        + " is not a durable one: name the class that the cluster has run");
            }
            Files.createDirectory(copy);
            Directories.keepPrivate(copy);
            if (hasDatabase(data)) {
                Directories.copy(databaseIn(data).toRealPath(), copy, file -> true);
            }
            Database database = Database.open(
                    factory.open(copy.toAbsolutePath()), ApplicationLimits.DEFAULT, DurableLimits.DEFAULT);
            try {
                return replay(log, state, database);
            } finally {
                database.machine().close();
            }
        } catch (StoreException e) {
            throw e;
        } catch (Exception | LinkageError e) {
            throw new StoreException("the durable state machine in " + data + " cannot be recovered: " + e, e);
        }
    }

    private static EntryId replay(LogReplay log, CompositeStateMachine state, Database database) throws Exception {
        if (database.lastCommand() < state.databaseIndex()) {
            throw new StoreException(
                    "the database ends at entry " + database.lastCommand() + ", but was synced up to entry "
                            + state.databaseIndex() + ": its files are lost. Use another survivor, or a backup");
        }
        while (log.hasNext()) {
            List<LogEntry> batch = new ArrayList<>();
            for (LogEntry entry : log.nextCommands()) {
                if (!CompositeStateMachine.APPLICATION.matches(entry.payload())) {
                    byte[] unused = state.apply(entry.index(), entry.timeNanos(), entry.payload());
                } else {
                    batch.add(entry);
                }
            }
            database.applyMissing(batch, CompositeStateMachine.APPLICATION);
        }
        if (database.lastCommand() == 0) {
            return log.last();
        }
        database.machine().sync();
        state.continueAfterDatabase(database.lastCommand(), timeNanos(database));
        return new EntryId(Math.max(1, log.last().term()), Math.max(log.last().index(), database.lastCommand()));
    }

    private static long timeNanos(Database database) {
        return database.application().sessions().timeNanos();
    }
}
