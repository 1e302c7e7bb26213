/** Thread utilities that the storage, the node and the service share. Internal: not part of the compatible API. */
@ApiStatus.Internal
package dev.seaworthy.storage.concurrent;

import org.jetbrains.annotations.ApiStatus;
