/**
 * Takes a write to the leader, wherever that is, and retries it while it was certainly not executed.
 *
 * <p>Start reading at {@link dev.seaworthy.server.write.WriteOperation}.
 */
@ApiStatus.Internal
package dev.seaworthy.server.write;

import org.jetbrains.annotations.ApiStatus;
