package dev.seaworthy.sim.durable;

import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.sim.application.Mistake;
import dev.seaworthy.sim.event.Sentence;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;

/**
 * Checks that each checkpoint of an instance holds exactly the state at its beginning, and keeps it. Not thread safe.
 */
final class CheckpointOracle {
    private final ReferenceDatabase reference;
    private final Workspace workspace;
    private final DurableStateMachine.Factory factory;
    private final int node;
    private final TreeMap<Path, FileImage> complete = new TreeMap<>();

    CheckpointOracle(ReferenceDatabase reference, DurableStateMachine.Factory factory, int node) {
        this.reference = reference;
        this.factory = factory;
        this.node = node;
        workspace = reference.workspace;
    }

    /** The writer of the checkpoint that began after this index has ended. */
    void onComplete(Path directory, long index) {
        FileImage files = FileImage.read(directory);
        complete.put(directory, files);
        Sentence subject =
                Sentence.of("the checkpoint that ", Sentence.node(node), " began after ", Sentence.index(index));
        ScratchDatabase.Content content;
        try {
            content = workspace.onCopy(factory, files, ScratchDatabase::content);
        } catch (Exception e) {
            Mistake.CHECKPOINT_INCOMPLETE.report(workspace.sink, subject, " cannot be opened: ", workspace.describe(e));
            return;
        }
        if (content.index() != index || !reference.isRight(content)) {
            boolean isLate =
                    content.index() == index ? reference.indexOfData(content) > index : content.index() > index;
            new Diagnosis(reference, factory, index)
                    .cause()
                    .orElse(isLate ? Mistake.CHECKPOINT_LATE : Mistake.CHECKPOINT_INCOMPLETE)
                    .report(
                            workspace.sink,
                            subject,
                            content.index() == index
                                    ? " has other data"
                                    : " has the records up to index " + content.index(),
                            reference.differenceAt(index, content.state()));
        }
    }

    /** The database has written to its files. */
    void checkUnchanged() {
        complete.keySet().removeIf(directory -> !Files.exists(directory));
        complete.forEach((directory, files) -> {
            List<String> changed = files.differences(FileImage.read(directory));
            if (!changed.isEmpty()) {
                Mistake.CHECKPOINT_CHANGED.report(workspace.sink, Sentence.node(node), " has changed ", changed);
            }
        });
    }
}
