/** The encodings and checksums that the records of logs, slots and snapshots share. Not part of the supported API. */
package dev.seaworthy.storage.codec;
