/** {@code seaworthy zoo mutants}: options and output for {@link dev.seaworthy.zoo.mutation}. */
@ApiStatus.Internal
package dev.seaworthy.cli.mutation;

import org.jetbrains.annotations.ApiStatus;
