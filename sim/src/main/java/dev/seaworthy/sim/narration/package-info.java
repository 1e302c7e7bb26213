/**
 * Translates the events and effects of a replica into the typed events of a run, each with its reason. Start reading at
 * {@code EventEmitter}.
 */
@ApiStatus.Internal
package dev.seaworthy.sim.narration;

import org.jetbrains.annotations.ApiStatus;
