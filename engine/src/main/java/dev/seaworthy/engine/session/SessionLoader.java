package dev.seaworthy.engine.session;

import dev.seaworthy.engine.host.SnapshotLoader;
import java.io.IOException;
import java.io.InputStream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Loads the snapshot of a {@link SessionedStateMachine}. It restores the inner state machine on the calling thread,
 * while the replica's thread may still read the old sessions. Not part of the supported API.
 */
@ApiStatus.Internal
public record SessionLoader(SessionedStateMachine machine) implements SnapshotLoader {
    @Override
    public Installer load(InputStream in) throws IOException {
        return machine.load(in);
    }
}
