package dev.seaworthy.engine.durable;

import dev.seaworthy.engine.application.ApplicationLimits;
import dev.seaworthy.engine.application.ApplicationStateMachine;
import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.engine.machine.IncompatibleStateException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * Converts between the snapshot of an application in memory and the database of a durable one, with its sessions,
 * timers and events. Only those are held on the heap. Methods take the directory of a closed database, and leave it
 * closed.
 */
public record StateConverter(Convertible service, ApplicationLimits limits)
        implements DurableStateMachine.Factory, Convertible {
    /** The last command of a state, its cluster time, and whether its cluster has switched to outcomes. */
    public record Progress(long lastCommand, long timeNanos, boolean hasOutcomes) {}

    private interface Step {
        void run(Database database, Convertible.Machine machine) throws Exception;
    }

    @Override
    public Convertible.Machine open(Path directory) throws IOException {
        return service.openWithoutRules(directory);
    }

    @Override
    public Convertible.Machine openWithoutRules(Path directory) throws IOException {
        return open(directory);
    }

    /** The answer "not supported" would let an operator give up rows that the service's own factory can keep. */
    @Override
    public boolean salvage(Path damaged, Path directory, Consumer<String> losses) {
        throw new IncompatibleStateException("the database is damaged, and only the code of its state machine can"
                + " salvage it: run 'seaworthy snapshot save --data' with --state-machine, or restore a group's backup"
                + " on hosts with tables on disk");
    }

    /** Fills an empty directory from a snapshot. */
    public Progress importSnapshot(InputStream snapshot, Path directory) throws IOException {
        return run(directory, (database, machine) -> database.importSnapshot(snapshot, machine));
    }

    /** Writes a database into a file, as a snapshot. */
    public Progress exportSnapshot(Path directory, Path file) throws IOException {
        return run(directory, (database, machine) -> {
            try (OutputStream out = Files.newOutputStream(file)) {
                // The engine's own state is a snapshot that lacks only its last part.
                database.application().snapshot().writeTo(out);
                machine.snapshot().writeTo(out);
            }
        });
    }

    /** See {@link Convertible.Machine#suspend}. */
    public Progress suspend(Path directory) throws IOException {
        return run(directory, (database, machine) -> machine.suspend());
    }

    /** Opens a database or a checkpoint, which shows that it is one of this kind of service. */
    public Progress inspect(Path directory) throws IOException {
        return run(directory, (database, machine) -> {});
    }

    private Progress run(Path directory, Step step) throws IOException {
        try {
            Convertible.Machine machine = open(directory);
            Database database = Database.open(machine, limits, DurableLimits.DEFAULT);
            try {
                step.run(database, machine);
                machine.sync();
            } finally {
                machine.close();
            }
            ApplicationStateMachine application = database.application();
            return new Progress(
                    database.lastCommand(),
                    application.sessions().timeNanos(),
                    application.view().hasOutcomes());
        } catch (IOException e) {
            throw e;
        } catch (Exception e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
