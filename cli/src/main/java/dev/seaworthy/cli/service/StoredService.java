package dev.seaworthy.cli.service;

import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.engine.machine.IncompatibleStateException;
import dev.seaworthy.server.repair.BackupProgress;
import dev.seaworthy.service.backup.ScratchFolder;
import dev.seaworthy.service.repair.ServiceReader;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.typed.runtime.OutcomeListener;
import dev.seaworthy.typed.runtime.ScratchMachine;
import dev.seaworthy.typed.store.State;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.OptionalLong;

/**
 * The state of a typed service in a backup or a stopped data directory, read without a cluster and without the user's
 * classes. It is copied into a scratch database, so the heap need not hold it. Not thread safe.
 */
public final class StoredService implements AutoCloseable {
    private final ScratchFolder folder;
    private final ScratchMachine tables;

    private StoredService(ScratchFolder folder, ScratchMachine tables) {
        this.folder = folder;
        this.tables = tables;
    }

    /**
     * Reads a source, which stays as it is.
     *
     * @param source the backup of a member or a group, a folder of all groups, or the directory of a member or a host
     * @param group required for the folder, and for the directory of a host
     * @param scratch the folder in which to create a temporary one; it needs space for about two copies of the state
     * @param outcomes gets those of the log that the snapshot or the database lacks
     * @throws BadInputException if the source cannot be read, or has no typed service
     */
    public static StoredService open(
            Path source, OptionalLong group, Path scratch, BackupProgress progress, OutcomeListener outcomes) {
        ScratchFolder folder = new ScratchFolder(scratch);
        StoredService opened = null;
        try {
            Path database =
                    new ServiceReader(ScratchMachine.anyService(outcomes), folder, progress).read(source, group);
            ScratchMachine tables = ScratchMachine.open(database, OutcomeListener.NONE);
            if (tables.state().position() == 0) {
                tables.close();
                throw new BadInputException(
                        source + " has no typed service, or one that has not executed a command yet");
            }
            opened = new StoredService(folder, tables);
            return opened;
        } catch (NoSuchFileException e) {
            throw new BadInputException("there is no file or folder " + e.getMessage(), e);
        } catch (AccessDeniedException e) {
            throw new BadInputException(
                    "the account " + System.getProperty("user.name") + " has no access to " + e.getMessage(), e);
        } catch (IOException | StoreException | IllegalArgumentException | IllegalStateException e) {
            throw new BadInputException(describe(source, e), e);
        } finally {
            if (opened == null) {
                delete(folder);
            }
        }
    }

    private static String describe(Path source, Exception failure) {
        String why = failure.getMessage();
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            why = cause instanceof IncompatibleStateException ? cause.getMessage() : why;
        }
        String message = why != null && why.contains(source.toString()) ? why : source + " cannot be read: " + why;
        boolean namesRemedy = failure instanceof StoreException || !Objects.equals(why, failure.getMessage());
        return namesRemedy ? message : message + ". Name an intact backup or the stopped data directory of a service";
    }

    /** Valid until this is closed. */
    public State state() {
        return tables.state();
    }

    /** Deletes the scratch files. */
    @Override
    public void close() {
        tables.close();
        delete(folder);
    }

    private static void delete(ScratchFolder folder) {
        try {
            folder.close();
        } catch (IOException e) {
            throw new BadInputException("cannot delete the temporary files " + e.getMessage(), e);
        }
    }
}
