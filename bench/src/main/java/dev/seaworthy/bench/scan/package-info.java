/** The benchmark of scans of a typed service's table on disk. */
@ApiStatus.Internal
package dev.seaworthy.bench.scan;

import org.jetbrains.annotations.ApiStatus;
