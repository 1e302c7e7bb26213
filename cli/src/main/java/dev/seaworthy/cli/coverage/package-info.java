/** {@code seaworthy sim coverage}: options and output for {@link dev.seaworthy.zoo.coverage}. */
@ApiStatus.Internal
package dev.seaworthy.cli.coverage;

import org.jetbrains.annotations.ApiStatus;
