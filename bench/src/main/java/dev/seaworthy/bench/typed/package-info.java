/** A typed service beside the same service in bytes, or on another release. */
@ApiStatus.Internal
package dev.seaworthy.bench.typed;

import org.jetbrains.annotations.ApiStatus;
