/**
 * Finds what is intact in a data directory, whatever is damaged. It only reads. Start reading at
 * {@link dev.seaworthy.storage.repair.Salvage}. Internal: not part of the supported API.
 */
package dev.seaworthy.storage.repair;
