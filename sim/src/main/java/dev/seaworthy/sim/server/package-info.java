/**
 * The runtime of a simulated server: the production server core and watch core, with simulated ports and connections.
 *
 * <p>These classes take the place of gRPC, threads and bcrypt, and make no decision about a call. Start reading at
 * {@link dev.seaworthy.sim.server.SimServer}. The clients are in {@code client}, and what must hold is in
 * {@code oracle}.
 */
@ApiStatus.Internal
package dev.seaworthy.sim.server;

import org.jetbrains.annotations.ApiStatus;
