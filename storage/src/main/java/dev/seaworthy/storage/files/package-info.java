/**
 * Durable operations on files and folders, and the names in a data directory. Internal: not part of the supported API.
 */
@ApiStatus.Internal
package dev.seaworthy.storage.files;

import org.jetbrains.annotations.ApiStatus;
