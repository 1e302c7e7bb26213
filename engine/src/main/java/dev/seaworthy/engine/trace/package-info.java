/**
 * Counts the events of a replica by their causes.
 *
 * <p>{@link dev.seaworthy.engine.trace.Counters} is a {@link dev.seaworthy.engine.host.ReplicaObserver}: it sees every
 * event and changes nothing. {@link dev.seaworthy.engine.core.RaftCore#status} describes a replica's current state
 * rather than its events.
 */
package dev.seaworthy.engine.trace;
