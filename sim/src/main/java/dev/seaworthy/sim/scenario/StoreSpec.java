package dev.seaworthy.sim.scenario;

import org.jetbrains.annotations.ApiStatus;

/**
 * The files of a simulated LevelDB. A member on it packs its entries, up to two blocks each, as in production.
 *
 * @param blockBytes how much of a table one checksum covers
 * @param writeBufferBytes how much a log file takes before it becomes a table
 */
@ApiStatus.Internal
public record StoreSpec(int blockBytes, int writeBufferBytes) {
    private static final int BLOCK_BYTES_MAX = 1 << 20;

    public StoreSpec {
        if (blockBytes < 1 || blockBytes > BLOCK_BYTES_MAX || writeBufferBytes < 1) {
            throw new IllegalArgumentException(
                    "blockBytes is 1 to " + BLOCK_BYTES_MAX + ", and writeBufferBytes at least 1");
        }
    }
}
