/** Measures the resources used by the machine and its processes. */
@ApiStatus.Internal
package dev.seaworthy.bench.machine;

import org.jetbrains.annotations.ApiStatus;
