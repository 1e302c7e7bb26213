package dev.seaworthy.sim.durable;

import dev.seaworthy.engine.application.ApplicationLimits;
import dev.seaworthy.engine.application.CommandPrefix;
import dev.seaworthy.engine.durable.Database;
import dev.seaworthy.engine.durable.DurableApplication;
import dev.seaworthy.engine.durable.DurableLimits;
import dev.seaworthy.engine.durable.DurablePorts;
import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.sim.application.ApplicationCode;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.event.Stacks;
import dev.seaworthy.sim.oracle.ghost.ViolationSink;
import dev.seaworthy.storage.state.StateDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The temporary directory of one run, and the code and limits of the databases in it. Not thread safe. */
public final class Workspace implements AutoCloseable {
    /** On Linux, a file system in memory, where a database's syncs cost nothing. */
    private static final String MEMORY = "/dev/shm";

    private static final String PREFIX = "seaworthy-sim-";

    final ApplicationCode.Durable code;
    private final ApplicationLimits applicationLimits;
    private final DurableLimits limits;
    final ViolationSink sink;
    private final Path root;
    private final CommandPrefix prefix;
    private int directories;

    /** Creates the directory. */
    public Workspace(
            ApplicationCode.Durable code,
            CommandPrefix prefix,
            ApplicationLimits applicationLimits,
            DurableLimits limits,
            ViolationSink sink) {
        this.code = code;
        this.prefix = prefix;
        this.applicationLimits = applicationLimits;
        this.limits = limits;
        this.sink = sink;
        root = createRoot();
    }

    /** Creates a temporary directory, which the caller must delete. */
    public static Path createRoot() {
        String parent = System.getProperty(
                "seaworthy.sim.tmpdir",
                Files.isWritable(Path.of(MEMORY)) ? MEMORY : System.getProperty("java.io.tmpdir"));
        try {
            return Files.createTempDirectory(Path.of(parent).toRealPath(), PREFIX);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot create a directory in " + parent + ": set seaworthy.sim.tmpdir", e);
        }
    }

    /** Whether a member has files of a checkpoint of its own. */
    public static boolean hasCheckpoint(StateDirectory files) {
        return checkpointsIn(files) > 0;
    }

    public static int checkpointsIn(StateDirectory files) {
        return FileImage.children(files.checkpoint(0).getParent()).size();
    }

    /** A new path, which has its parent to itself. */
    Path newDirectory() {
        directories++;
        return root.resolve(Integer.toString(directories)).resolve(StateDirectory.NAME);
    }

    Database readRecords(DurableStateMachine machine) throws Exception {
        return Database.open(machine, applicationLimits, limits);
    }

    DurableApplication openApplication(DurablePorts ports) {
        return DurableApplication.open(ports, prefix, applicationLimits, limits);
    }

    /** Uses a new instance on a copy of these files, and closes it. */
    <T> T onCopy(DurableStateMachine.Factory factory, FileImage files, ScratchDatabase.Use<T> use) throws Exception {
        ScratchDatabase database = new ScratchDatabase(this, factory, files);
        try {
            return use.with(database);
        } finally {
            database.close();
        }
    }

    /** Describes an exception without this run's paths, and makes it the cause of the violation that follows. */
    String describe(Throwable failure) {
        sink.onThrown(failure);
        return Stacks.describe(failure);
    }

    /** Reports an exception, with the parts of a {@link Sentence} that says when it was thrown. */
    void reportFailure(Throwable failure, Object... when) {
        sink.report(
                "StateMachineAnswers",
                "THREW",
                "the durable state machine threw an exception ",
                Sentence.of(when),
                ": ",
                describe(failure));
    }

    /** Deletes the directory. */
    @Override
    public void close() {
        FileImage.delete(root);
    }
}
