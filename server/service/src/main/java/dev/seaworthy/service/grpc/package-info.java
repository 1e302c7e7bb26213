/** etcd's gRPC services. They convert messages and make no decisions; the server core does. */
@ApiStatus.Internal
package dev.seaworthy.service.grpc;

import org.jetbrains.annotations.ApiStatus;
