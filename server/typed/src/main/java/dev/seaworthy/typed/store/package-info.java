/**
 * The state of a service as sorted bytes, in memory or in LevelDB. Start with {@link dev.seaworthy.typed.store.State}.
 *
 * <p>The keys of rows begin with a byte from 1 to 127. Keys that begin with 0 hold the header and the engine's records.
 */
@ApiStatus.Internal
package dev.seaworthy.typed.store;

import org.jetbrains.annotations.ApiStatus;
