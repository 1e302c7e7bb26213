/**
 * The typed service that some of the default seeds run. Its rules do all that a cluster of commands could not survive:
 * they throw, hang, read a clock, and change with every restart. Start with
 * {@link dev.seaworthy.sim.typed.ServiceSubject}.
 *
 * <p>Only this package needs {@code seaworthy-typed}.
 */
@ApiStatus.Internal
package dev.seaworthy.sim.typed;

import org.jetbrains.annotations.ApiStatus;
