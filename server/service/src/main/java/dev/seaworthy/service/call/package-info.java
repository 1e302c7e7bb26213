/**
 * The way of a gRPC call to the server core and back: its credentials, the hand-off between threads, and its response.
 *
 * <p>Start reading at {@link dev.seaworthy.service.call.UnaryCalls}.
 */
@ApiStatus.Internal
package dev.seaworthy.service.call;

import org.jetbrains.annotations.ApiStatus;
