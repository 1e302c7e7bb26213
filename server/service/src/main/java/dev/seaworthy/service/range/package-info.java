/** Sends the responses to ranges of any size, in parts if they are too large to be built. */
@ApiStatus.Internal
package dev.seaworthy.service.range;

import org.jetbrains.annotations.ApiStatus;
