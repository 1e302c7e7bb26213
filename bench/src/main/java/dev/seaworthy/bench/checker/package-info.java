/** The benchmarks of the checker, alone and beside Porcupine, and the generator of their histories. */
@ApiStatus.Internal
package dev.seaworthy.bench.checker;

import org.jetbrains.annotations.ApiStatus;
