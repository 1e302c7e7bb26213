package dev.seaworthy.engine.durable;

import java.nio.file.Path;

/** Follows one requested checkpoint. Called on the replica's thread, and no more once the replica has halted. */
public interface CheckpointListener {
    /** The checkpoint is taken now: it matches the replica's applied index and the state of its state machine. */
    default void onBegin() {}

    /** The files are complete. They stay until they are {@linkplain DurableApplication#deleteCheckpoint deleted}. */
    void onComplete(Manifest manifest, Path directory);

    /** The checkpoint has failed, and its files are deleted. */
    void onFailure(Throwable cause);
}
