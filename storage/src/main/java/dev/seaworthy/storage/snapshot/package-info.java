/**
 * The file format of a {@link dev.seaworthy.storage.SnapshotArchive}, with its reader and writer. Not part of the
 * supported API.
 */
@ApiStatus.Internal
package dev.seaworthy.storage.snapshot;

import org.jetbrains.annotations.ApiStatus;
