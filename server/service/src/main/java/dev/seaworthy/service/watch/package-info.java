/** etcd's Watch service: the thread of the watch core, and the gRPC streams that it serves. */
@ApiStatus.Internal
package dev.seaworthy.service.watch;

import org.jetbrains.annotations.ApiStatus;
