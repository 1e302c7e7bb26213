/** {@code seaworthy zoo} and the option {@code --zoo}: options and output for {@link dev.seaworthy.zoo}. */
@ApiStatus.Internal
package dev.seaworthy.cli.zoo;

import org.jetbrains.annotations.ApiStatus;
