package dev.seaworthy.engine.durable;

import dev.seaworthy.engine.application.ApplicationLimits;
import dev.seaworthy.engine.machine.DataCorruption;
import dev.seaworthy.engine.machine.DurableStateMachine;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** The member's one open database, which an installation replaces. All methods may block. */
final class DatabaseHandle {
    private final DurablePorts ports;
    private final ApplicationLimits applicationLimits;
    private final DurableLimits limits;

    /** Null while it is closed. */
    private volatile Database database;

    private volatile boolean failedVerification;

    /** Only an installation ends this: a checkpoint can pass a verification that reads little or nothing. */
    private volatile boolean keepsDamage;

    /** Why the database must be replaced; null if it is in use. */
    private volatile Throwable damage;

    /** Where the last installation has put a damaged database; null if it has replaced an intact one. */
    private volatile Path setAside;

    /** The checkpoints that may not have been written yet. Changed only by jobs of the write lane, and by closing. */
    private final List<BegunCheckpoint> checkpoints = new ArrayList<>();

    private static final class BegunCheckpoint implements DurableStateMachine.CheckpointWriter {
        private final DurableStateMachine.CheckpointWriter writer;
        private volatile boolean called;

        BegunCheckpoint(DurableStateMachine.CheckpointWriter writer) {
            this.writer =
                    Objects.requireNonNull(writer, "checkpoint returned null: return CheckpointWriter.DONE instead");
        }

        @Override
        public void write() throws Exception {
            if (!called) {
                called = true;
                writer.write();
            }
        }
    }

    DatabaseHandle(DurablePorts ports, ApplicationLimits applicationLimits, DurableLimits limits) {
        this.ports = ports;
        this.applicationLimits = applicationLimits;
        this.limits = limits;
    }

    Database get() {
        return database;
    }

    /** Opens the state that earlier processes have left. If that is too damaged, the handle is abandoned. */
    void open() throws Exception {
        ports.files().recover();
        Path directory = ports.files().current();
        boolean isNew = ports.files().list(directory).isEmpty();
        try {
            open(directory);
        } catch (Exception e) {
            if (DataCorruption.in(e).isEmpty()) {
                throw e;
            }
            abandon(e);
            openPlaceholder();
        }
        if (isNew && database.lastCommand() > 0) {
            close();
            throw new IllegalStateException(
                    "it has records although its directory was empty: keep all state in the directory"
                            + " that Factory.open gets");
        }
    }

    /** The replica needs an instance for its version, and to verify a checkpoint. The damaged files stay in place. */
    private void openPlaceholder() throws Exception {
        ports.files().allocate(placeholder(), List.of());
        open(placeholder());
    }

    /** Checkpoints are numbered from 1, and deleted at the next start. */
    private Path placeholder() {
        return ports.files().checkpoint(0);
    }

    /** Gives up a damaged database. Does not block. */
    void abandon(Throwable cause) {
        damage = cause;
    }

    /** Uses the database again, after an installation. Does not block. */
    void resume() {
        damage = null;
    }

    /** Does not block. */
    boolean isAbandoned() {
        return damage != null;
    }

    /** Null unless the database is abandoned. Does not block. */
    Throwable damage() {
        return damage;
    }

    /** Why an abandoned database gives no checkpoint. */
    DamagedCheckpointException refusal() {
        return new DamagedCheckpointException(
                damage, DataCorruption.in(damage).orElseThrow().evidence());
    }

    Optional<Path> setAside() {
        return Optional.ofNullable(setAside);
    }

    private void open(Path directory) throws Exception {
        database = Database.open(ports.factory().open(directory), applicationLimits, limits);
    }

    /**
     * Replaces the database by the incoming checkpoint. Verifies and opens that first, so that a bad one destroys
     * nothing.
     *
     * @return why the checkpoint is unusable; {@link #discardIncoming} must then follow
     */
    Optional<Exception> install(Manifest manifest) throws Exception {
        try {
            database.machine().verifyCheckpoint(ports.files().incoming());
        } catch (Exception damaged) {
            return Optional.of(damaged);
        }
        closeForInstall();
        try {
            open(ports.files().incoming());
            requireStateOf(manifest);
        } catch (Exception unusable) {
            close();
            return Optional.of(unusable);
        }
        close();
        setAside = null;
        if (isAbandoned()) {
            ports.files().delete(placeholder());
            setAside = ports.files().installOverDamaged();
        } else {
            ports.files().install();
        }
        open(ports.files().current());
        requireStateOf(manifest);
        failedVerification = false;
        keepsDamage = false;
        return Optional.empty();
    }

    private void closeForInstall() throws Exception {
        try {
            close();
        } catch (Exception e) {
            if (!isAbandoned() || DataCorruption.in(e).isEmpty()) {
                throw e;
            }
        }
    }

    /** Deletes an unusable checkpoint, and returns to this member's own state, which ends with this command. */
    void discardIncoming(long lastCommand) throws Exception {
        ports.files().delete(ports.files().incoming());
        if (database == null && isAbandoned()) {
            openPlaceholder();
        } else if (database == null) {
            open(ports.files().current());
        }
        if (!isAbandoned() && database.lastCommand() != lastCommand) {
            throw new IllegalStateException(
                    "it was closed after entry " + lastCommand + ", but opens at entry " + database.lastCommand());
        }
    }

    private void requireStateOf(Manifest manifest) {
        if (database.lastCommand() != manifest.lastCommand()) {
            throw new IllegalStateException(
                    "the checkpoint was taken after entry " + manifest.lastCommand() + ", but its records end at entry "
                            + database.lastCommand()
                            + ": checkpoint must copy exactly the state at its call, and Factory.open must"
                            + " read only its directory");
        }
    }

    DurableStateMachine.CheckpointWriter beginCheckpoint(Path directory, boolean mayFillDisk) throws Exception {
        if (isAbandoned()) {
            throw refusal();
        }
        if (!database.machine().checkpointsLinkFiles()) {
            // A copy that fills the disk would fail, and could halt this member by failing a commit.
            ports.files().reserveCopy(directory, mayFillDisk);
        }
        BegunCheckpoint begun = new BegunCheckpoint(database.machine().checkpoint(directory));
        checkpoints.removeIf(earlier -> earlier.called);
        checkpoints.add(begun);
        return begun;
    }

    /** Verifies a checkpoint of this database. */
    void verify(Path checkpoint) throws DamagedCheckpointException {
        try {
            database.machine().verifyCheckpoint(checkpoint);
            failedVerification = false;
        } catch (Exception e) {
            failedVerification = true;
            throw new DamagedCheckpointException(e);
        }
    }

    /** Records damage of a database that stays in use. Returns false if that was known. Does not block. */
    boolean keepDamaged() {
        boolean isNews = !keepsDamage;
        keepsDamage = true;
        return isNews;
    }

    boolean hasFailedVerification() {
        return failedVerification || keepsDamage || isAbandoned();
    }

    /** The replica can stop before it calls a writer, and only that call releases what the checkpoint has pinned. */
    private void releaseCheckpoints() {
        for (BegunCheckpoint checkpoint : checkpoints) {
            try {
                checkpoint.write();
            } catch (Exception unwanted) {
                // The checkpoint has no receiver any more.
            }
        }
        checkpoints.clear();
    }

    /** May be repeated. */
    void close() throws Exception {
        Database open = database;
        database = null;
        if (open != null) {
            releaseCheckpoints();
            open.machine().close();
        }
    }
}
