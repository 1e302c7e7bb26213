/** Listening and connecting for gRPC: TLS, keep-alive pings, and the limit on connections. */
@ApiStatus.Internal
package dev.seaworthy.service.net;

import org.jetbrains.annotations.ApiStatus;
