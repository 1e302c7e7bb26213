/**
 * The calls that a server takes and their outcomes, as plain values.
 *
 * <p>A protocol adapter turns a client's message into a {@link dev.seaworthy.server.api.Call} and turns the
 * {@link dev.seaworthy.server.api.Outcome} into the client's response. Nothing here knows gRPC or protobuf. Arrays in
 * these values are never changed after construction.
 */
@ApiStatus.Internal
package dev.seaworthy.server.api;

import org.jetbrains.annotations.ApiStatus;
