/** What differs between operating systems, chosen at run time. Internal: not part of the supported API. */
@ApiStatus.Internal
package dev.seaworthy.storage.platform;

import org.jetbrains.annotations.ApiStatus;
