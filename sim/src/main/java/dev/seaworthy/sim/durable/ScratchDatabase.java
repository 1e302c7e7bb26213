package dev.seaworthy.sim.durable;

import dev.seaworthy.engine.application.ApplicationStateMachine;
import dev.seaworthy.engine.application.CommandPrefix;
import dev.seaworthy.engine.durable.Database;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.machine.DurableStateMachine;
import java.nio.file.Path;
import java.util.List;

/** An instance outside the cluster, in a directory of its own. Not thread safe. */
final class ScratchDatabase {
    /** What a database holds: its records end at an index, and its data has a dump. */
    record Content(long index, String state) {}

    /** Work with an instance. */
    interface Use<T> {
        T with(ScratchDatabase database) throws Exception;
    }

    private final Workspace workspace;
    private final DurableStateMachine.Factory factory;
    private final Path directory;
    private RecordedDatabase machine;
    private Database database;

    ScratchDatabase(Workspace workspace, DurableStateMachine.Factory factory, FileImage files) throws Exception {
        this.workspace = workspace;
        this.factory = factory;
        directory = workspace.newDirectory();
        files.writeTo(directory);
        open();
    }

    private void open() throws Exception {
        machine = new RecordedDatabase(factory.open(directory), workspace.code.dump());
        database = workspace.readRecords(machine);
    }

    /** Restarts in an orderly way. */
    void reopen() throws Exception {
        machine.sync();
        machine.close();
        open();
    }

    RecordedDatabase machine() {
        return machine;
    }

    Content content() throws Exception {
        return new Content(database.lastCommand(), machine.state());
    }

    /** Applies one batch. */
    List<byte[]> apply(List<LogEntry> batch) throws Exception {
        return database.applyAll(batch, CommandPrefix.NONE);
    }

    ApplicationStateMachine application() {
        return database.application();
    }

    FileImage files() {
        return FileImage.read(directory);
    }

    boolean hasFilesBesideItsDirectory() {
        return FileImage.children(directory.getParent()).size() > 1;
    }

    void close() throws Exception {
        machine.close();
        FileImage.delete(directory.getParent());
    }
}
