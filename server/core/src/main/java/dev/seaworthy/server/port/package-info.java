/** What a server core needs from its runtime, and its settings. Production and the simulator implement the ports. */
@ApiStatus.Internal
package dev.seaworthy.server.port;

import org.jetbrains.annotations.ApiStatus;
