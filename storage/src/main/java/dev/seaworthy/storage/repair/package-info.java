/**
 * Finds what is intact in a data directory, whatever is damaged. It only reads. Start reading at
 * {@link dev.seaworthy.storage.repair.Salvage}. Internal: not part of the supported API.
 */
@ApiStatus.Internal
package dev.seaworthy.storage.repair;

import org.jetbrains.annotations.ApiStatus;
