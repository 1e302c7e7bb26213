/**
 * Runs production's procedures for files on a simulated file system, and interrupts them at every call. Start reading
 * at {@code Sweep}; {@code Sweeps} is what commands call; {@code Damage} has the oracle for repairs.
 */
@ApiStatus.Internal
package dev.seaworthy.sweep;

import org.jetbrains.annotations.ApiStatus;
