/** Reads: waiting until this member's state is recent enough, and evaluating queries without delaying the replica. */
@ApiStatus.Internal
package dev.seaworthy.server.read;

import org.jetbrains.annotations.ApiStatus;
