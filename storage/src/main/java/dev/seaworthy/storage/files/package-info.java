/**
 * Durable operations on files and folders, and the names in a data directory. Internal: not part of the supported API.
 */
package dev.seaworthy.storage.files;
