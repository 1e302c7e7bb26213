/**
 * Creates and opens the data directories of members and hosts. Start reading at {@code LogFolder}. Internal: not part
 * of the supported API.
 */
package dev.seaworthy.storage.directory;
