/** The options and the output that {@code snapshot} and {@code recover} share. */
@ApiStatus.Internal
package dev.seaworthy.cli.recovery;

import org.jetbrains.annotations.ApiStatus;
