/**
 * Runs a user's state machine, the <i>application</i>, with sessions, timers, events and versions. Not part of the
 * supported API.
 *
 * <p>{@link dev.seaworthy.engine.application.ApplicationStateMachine} holds what is a function of the log.
 * {@link dev.seaworthy.engine.application.ApplicationRuntime} assembles the replica extensions that act on it: as for
 * leases, the leader turns the passing of time into log entries; as for watches, subscribers read a bounded history
 * that is the same on every member.
 */
@ApiStatus.Internal
package dev.seaworthy.engine.application;

import org.jetbrains.annotations.ApiStatus;
