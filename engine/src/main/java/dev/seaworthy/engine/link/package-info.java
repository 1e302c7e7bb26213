/**
 * What waits for the connection to a peer, for members and hosts alike. {@link dev.seaworthy.engine.link.SendQueue}
 * decides on order, loss and bundling; the TCP transport and the simulator only write what it returns. Not part of the
 * supported API.
 */
@ApiStatus.Internal
package dev.seaworthy.engine.link;

import org.jetbrains.annotations.ApiStatus;
