/** The stored records of a log, and their checksums. Internal: not part of the supported API. */
package dev.seaworthy.storage.records;
