package dev.seaworthy.server.recovery;

import dev.seaworthy.engine.application.ApplicationLimits;
import dev.seaworthy.engine.application.CommandPrefix;
import dev.seaworthy.engine.durable.Database;
import dev.seaworthy.engine.durable.DurableLimits;
import dev.seaworthy.engine.durable.NoSpaceException;
import dev.seaworthy.engine.durable.StateFiles;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.engine.machine.IncompatibleStateException;
import dev.seaworthy.storage.platform.OsErrorAdvice;
import dev.seaworthy.storage.remedy.RefusalException;
import dev.seaworthy.storage.remedy.Remedy;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Verifies the copy of a database, and brings it to the end of a log. Damage is refused unless it is accepted: the new
 * replicas would all get it. Not thread safe. Methods throw {@link IOException} if the state machine throws.
 */
public final class SurvivingDatabase implements AutoCloseable {
    private final StateFiles files;
    private final boolean acceptsDamage;
    private Database database;

    /** Whether it lacks commands, so that later ones would meet the wrong state. */
    private boolean isBehind;

    private interface UserCall {
        void run() throws Exception;
    }

    /** Opens the current database of these files. If that fails, and damage is accepted, it begins again empty. */
    public SurvivingDatabase(
            StateFiles files, DurableStateMachine.Factory factory, ApplicationLimits limits, boolean acceptsDamage)
            throws IOException {
        this.files = files;
        this.acceptsDamage = acceptsDamage;
        UserCall open = () -> database = Database.open(factory.open(files.current()), limits, DurableLimits.DEFAULT);
        try {
            call(open);
        } catch (IOException e) {
            if (e.getCause() instanceof IncompatibleStateException intact) {
                throw new IOException(
                        "nothing was changed, because the database needs other code: " + intact.getMessage(), intact);
            }
            requireResources(e.getCause());
            requireAccepted("the database cannot be opened, and its content would be LOST: " + e.getCause());
            files.delete(files.current());
            files.recover();
            call(open);
        }
    }

    /**
     * Runs the user's verification, if there is one. That takes a checkpoint, not the files of an open database. The
     * disk may have damaged only that checkpoint, so the database counts as damaged if a second one fails too.
     */
    public void verify() throws IOException {
        try {
            verifyCheckpoint();
        } catch (RefusalException first) {
            verifyCheckpoint();
        }
    }

    private void verifyCheckpoint() throws IOException {
        DurableStateMachine machine = database.machine();
        Path checkpoint = files.checkpoint(0);
        files.allocate(checkpoint, List.of());
        try {
            if (!acceptsDamage
                    && !machine.getClass()
                            .getMethod("verifyCheckpoint", Path.class)
                            .getDeclaringClass()
                            .equals(DurableStateMachine.class)) {
                if (!machine.checkpointsLinkFiles()) {
                    files.reserveCopy(checkpoint, /* mayFillDisk= */ false);
                }
                machine.checkpoint(checkpoint).write();
                machine.verifyCheckpoint(checkpoint);
            }
        } catch (Exception e) {
            requireResources(e);
            requireAccepted("the database has failed its verification: " + e);
        } finally {
            files.release(checkpoint);
            files.delete(checkpoint);
        }
    }

    /** A snapshot says that it was synced up to this command. */
    public void requireCommand(long index) {
        if (!skipTo(index)) {
            requireAccepted("the database ends at entry " + lastCommand() + " instead of " + index
                    + ": it has lost files, or belongs to another state machine");
        }
    }

    /**
     * The log goes on after this entry. Its commands are applied only if the database has all before, which this
     * returns.
     */
    public boolean skipTo(long index) {
        isBehind = lastCommand() < index;
        return !isBehind;
    }

    /** Applies those of the next commands that it lacks. */
    public void apply(List<LogEntry> commands, CommandPrefix prefix) throws IOException {
        if (!isBehind) {
            call(() -> database.applyMissing(commands, prefix));
        }
    }

    /** Applies the first commands of the new log, if any, and syncs. */
    public void finish(List<LogEntry> commands) throws IOException {
        call(() -> database.applyAll(commands, CommandPrefix.NONE));
        call(database.machine()::sync);
    }

    public long lastCommand() {
        return database.lastCommand();
    }

    /** The cluster time of that command. */
    public long timeNanos() {
        return database.application().sessions().timeNanos();
    }

    /** Such a failure is no damage, so accepting it would lose an intact database. */
    private static void requireResources(Throwable failure) throws IOException {
        if (failure instanceof NoSpaceException || OsErrorAdvice.isLackOfResources(failure)) {
            throw new IOException(
                    "nothing was changed, because the database could not be checked: " + failure.getMessage()
                            + ". Correct that, and repeat the command",
                    failure);
        }
    }

    private void requireAccepted(String damage) {
        if (!acceptsDamage) {
            throw new RefusalException("nothing was changed, because " + damage, Remedy.Accept.DAMAGED_DATABASE);
        }
    }

    private static void call(UserCall call) throws IOException {
        try {
            call.run();
        } catch (Exception | LinkageError e) {
            throw new IOException("the durable state machine has failed with " + e, e);
        }
    }

    @Override
    public void close() throws IOException {
        call(database.machine()::close);
    }
}
