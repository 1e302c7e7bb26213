/** The option {@code --shard}, which selects one part of a campaign. */
@ApiStatus.Internal
package dev.seaworthy.cli.shard;

import org.jetbrains.annotations.ApiStatus;
