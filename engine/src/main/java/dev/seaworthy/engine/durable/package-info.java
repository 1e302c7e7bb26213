/**
 * Runs a {@link dev.seaworthy.engine.machine.DurableStateMachine}. Not part of the supported API. Start with
 * {@link dev.seaworthy.engine.durable.DurableApplication}.
 *
 * <ul>
 *   <li>The database is self-contained: each transaction includes a record from which the applied index, sessions,
 *       timers and events are rebuilt. Whichever transactions survive a crash, the commands up to them are skipped.
 *   <li>The replica's own snapshot holds only the index that the database must have reached. It is saved after the
 *       database's sync, so the log is never compacted beyond the durable state.
 *   <li>A member that receives such a snapshot first fetches and installs a checkpoint. Only then does the consensus
 *       core learn of the snapshot, so no member acknowledges a state that it does not hold.
 *   <li>After that, or after damage to the log, the database can be ahead of the log. This is harmless, because it
 *       holds only committed commands. For the same reason, a checkpoint can replace a damaged database without any
 *       change to the log.
 * </ul>
 *
 * <p>All decisions are made on the replica's thread. Jobs on other threads only call the database and the files.
 */
@ApiStatus.Internal
package dev.seaworthy.engine.durable;

import org.jetbrains.annotations.ApiStatus;
