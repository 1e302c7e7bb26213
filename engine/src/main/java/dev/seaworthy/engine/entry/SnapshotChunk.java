package dev.seaworthy.engine.entry;

import dev.seaworthy.engine.core.Chunk;
import org.jetbrains.annotations.ApiStatus;

/**
 * A chunk of a snapshot with its bytes, as carried by a message. The core sees it only as {@link Chunk}, without the
 * bytes.
 *
 * @param content its bytes, never changed after construction
 */
@ApiStatus.Internal
public record SnapshotChunk(byte[] content) implements Chunk {
    @Override
    public int bytes() {
        return content.length;
    }
}
