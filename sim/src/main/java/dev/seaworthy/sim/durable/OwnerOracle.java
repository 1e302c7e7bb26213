package dev.seaworthy.sim.durable;

import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.storage.directory.FolderOwner;
import java.nio.file.Path;
import java.util.List;

/**
 * Checks that the folder of a database counts as foreign if, and only if, it has the data of another cluster or group.
 */
record OwnerOracle(int node, Path folder, Workspace workspace) {
    private static final FolderOwner OWN = FolderOwner.ofGroup(1, 1);

    /** A process has opened the database, whatever crashes and installations have left of the folder. */
    void onOpened() {
        requireOthers(List.of());
        OWN.mark(folder);
    }

    /** An operator mounts the folder of another cluster or group in place of this one, which is about to be wiped. */
    void mix(boolean ofOtherCluster) {
        Path other = workspace.newDirectory();
        FileImage.EMPTY.writeTo(other);
        (ofOtherCluster ? FolderOwner.ofGroup(2, 1) : FolderOwner.ofGroup(1, 2)).mark(other);
        FileImage.read(other).writeTo(folder);
        requireOthers(List.of(ofOtherCluster ? "cluster 2" : "group 2"));
    }

    private void requireOthers(List<String> expected) {
        List<String> found = OWN.othersIn(folder);
        if (!found.equals(expected)) {
            workspace.sink.report(
                    "Recovery",
                    "WRONG_OWNER",
                    Sentence.node(node),
                    " finds data of " + found + " beside its database, instead of " + expected);
        }
    }
}
