/**
 * The file format of a {@link dev.seaworthy.storage.SnapshotArchive}, with its reader and writer. Not part of the
 * supported API.
 */
package dev.seaworthy.storage.snapshot;
