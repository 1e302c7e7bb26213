package dev.seaworthy.engine.host;

import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/** A {@link ReplicaExtension} that adds to the commands which a leader appends. Not part of the supported API. */
@ApiStatus.Internal
public interface ProposalStamper {
    /** Returns the bytes for the log; nothing if those are the command itself. The proposal may still be refused. */
    Optional<byte[]> stamp(byte[] command);
}
