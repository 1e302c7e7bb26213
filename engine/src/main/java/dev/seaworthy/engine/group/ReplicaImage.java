package dev.seaworthy.engine.group;

import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.host.SnapshotView;
import java.io.IOException;
import org.jetbrains.annotations.ApiStatus;

/**
 * The state with which the first replica of a restored group starts. Not part of the supported API.
 *
 * @param last the entry that its log starts after
 * @param timeNanos the cluster time of that entry
 */
@ApiStatus.Internal
public record ReplicaImage(EntryId last, long timeNanos, SnapshotView state, DatabaseInstaller database) {
    /** Durably puts the files of a state machine where a replica opens them. Called on a thread of the storage. */
    public interface DatabaseInstaller {
        /** For a state machine in memory. */
        DatabaseInstaller NONE = replica -> {};

        void installFor(ReplicaId replica) throws IOException;
    }
}
