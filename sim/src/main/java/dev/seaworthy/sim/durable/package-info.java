/**
 * Simulates durable state machines on real temporary directories, which native databases need. Start with
 * {@link dev.seaworthy.sim.durable.DurableNode}.
 *
 * <p>A reference instance applies each committed command in its own transaction, and never restarts. Every node is
 * compared with it after each batch, query and restart, and so is every checkpoint. If they differ, {@code Diagnosis}
 * repeats the commands on new instances to find the cause.
 *
 * <p>Paths and the bytes of files may differ between runs of a seed, so they reach no message, digest or random draw.
 */
@ApiStatus.Internal
package dev.seaworthy.sim.durable;

import org.jetbrains.annotations.ApiStatus;
