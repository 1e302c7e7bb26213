/** Serves the requests about keys, and those for the application beside the store. */
@ApiStatus.Internal
package dev.seaworthy.server.kv;

import org.jetbrains.annotations.ApiStatus;
