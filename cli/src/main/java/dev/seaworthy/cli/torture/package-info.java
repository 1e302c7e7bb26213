/**
 * {@code seaworthy torture}: starts a local cluster, runs {@link dev.seaworthy.torture} against it, and reports the
 * results.
 */
@ApiStatus.Internal
package dev.seaworthy.cli.torture;

import org.jetbrains.annotations.ApiStatus;
