/** The state machine that a server replicates, and what all parts of the core share. */
@ApiStatus.Internal
package dev.seaworthy.server.state;

import org.jetbrains.annotations.ApiStatus;
