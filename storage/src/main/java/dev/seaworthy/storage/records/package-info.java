/** The stored records of a log, and their checksums. Internal: not part of the supported API. */
@ApiStatus.Internal
package dev.seaworthy.storage.records;

import org.jetbrains.annotations.ApiStatus;
