/**
 * Creates and opens the data directories of members and hosts. Start reading at {@code LogFolder}. Internal: not part
 * of the supported API.
 */
@ApiStatus.Internal
package dev.seaworthy.storage.directory;

import org.jetbrains.annotations.ApiStatus;
