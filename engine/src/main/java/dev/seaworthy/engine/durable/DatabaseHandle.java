package dev.seaworthy.engine.durable;

import dev.seaworthy.engine.application.ApplicationLimits;
import java.nio.file.Path;

/** The member's one open database, which an installation replaces. All methods may block. */
final class DatabaseHandle {
    private final DurablePorts ports;
    private final ApplicationLimits applicationLimits;
    private final DurableLimits limits;

    /** Null while it is closed. */
    private volatile Database database;

    DatabaseHandle(DurablePorts ports, ApplicationLimits applicationLimits, DurableLimits limits) {
        this.ports = ports;
        this.applicationLimits = applicationLimits;
        this.limits = limits;
    }

    Database get() {
        return database;
    }

    /** Opens the state that earlier processes have left. */
    void open() throws Exception {
        ports.files().recover();
        Path directory = ports.files().current();
        boolean isNew = ports.files().list(directory).isEmpty();
        open(directory);
        if (isNew && database.lastCommand() > 0) {
            close();
            throw new IllegalStateException(
                    "it has records although its directory was empty: keep all state in the directory"
                            + " that Factory.open gets");
        }
    }

    private void open(Path directory) throws Exception {
        database = Database.open(ports.factory().open(directory), applicationLimits, limits);
    }

    /** Replaces the database by the incoming checkpoint. Opens that first, so that a bad one destroys nothing. */
    void install(Manifest manifest) throws Exception {
        close();
        open(ports.files().incoming());
        requireStateOf(manifest);
        close();
        ports.files().install();
        open(ports.files().current());
        requireStateOf(manifest);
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

    /** May be repeated. */
    void close() throws Exception {
        Database open = database;
        database = null;
        if (open != null) {
            open.machine().close();
        }
    }
}
