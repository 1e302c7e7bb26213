package dev.seaworthy.sim.durable;

import dev.seaworthy.engine.durable.StateFiles;
import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.storage.state.StateDirectory;
import java.io.IOException;

/** Compares a database that is restored from a backup with the reference. Not thread safe. */
public record RestoreOracle(ReferenceDatabase reference) {

    /** Empty directories, which last until the end of the run. */
    public StateFiles newFiles() {
        return new StateDirectory(reference.workspace.newDirectory(), path -> {});
    }

    public DurableStateMachine.Factory factory() {
        return reference.workspace.code.current();
    }

    /** Whether the group has executed any command up to this index. */
    public boolean hasCommandUpTo(long index) {
        return reference.log.lastCommandUpTo(index) > 0;
    }

    /** Checks that the closed database in these files has all commands up to an index. */
    public void check(StateFiles files, long index) throws IOException {
        Workspace workspace = reference.workspace;
        ScratchDatabase.Content content;
        try {
            content = workspace.onCopy(factory(), FileImage.read(files.current()), ScratchDatabase::content);
        } catch (Exception e) {
            throw new IOException("the restored database cannot be opened: " + workspace.describe(e), e);
        }
        if (content.index() < reference.log.lastCommandUpTo(index) || !reference.isRight(content)) {
            workspace.sink.report(
                    "Backup",
                    "WRONG_RESTORE",
                    "the backup of ",
                    Sentence.index(index),
                    " gives a database that ends at ",
                    Sentence.index(content.index()),
                    reference.differenceAt(content.index(), content.state()));
        }
    }
}
