/** Sends writes to the client port of a leader of release 0.2.0 or earlier, which takes no forwarded frames. */
@ApiStatus.Internal
package dev.seaworthy.service.relay;

import org.jetbrains.annotations.ApiStatus;
