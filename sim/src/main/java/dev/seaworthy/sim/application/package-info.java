/**
 * Checks state machines with timers, events and versions, and monitors the calls of any state machine. The
 * {@link dev.seaworthy.sim.application.ExecutionLog} holds the first execution of each command, which all others must
 * equal. {@link dev.seaworthy.sim.application.Mistake} lists what can be wrong with a user's code.
 */
@ApiStatus.Internal
package dev.seaworthy.sim.application;

import org.jetbrains.annotations.ApiStatus;
