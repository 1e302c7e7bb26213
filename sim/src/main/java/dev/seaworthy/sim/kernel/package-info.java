/**
 * Time and randomness of the simulated world.
 *
 * <ul>
 *   <li>{@link dev.seaworthy.sim.kernel.EventQueue} holds the scheduled events, in order of virtual time; events of the
 *       same instant happen in the order in which they were scheduled.
 *   <li>{@link dev.seaworthy.sim.kernel.LocalClock} converts true time into the reading of one node's clock, and back.
 *   <li>{@link dev.seaworthy.sim.kernel.KeyedRandom} makes every random decision. It is a function, not a stream: a
 *       draw depends only on the seed and on what is being decided, not on earlier draws. Removing one fault from a
 *       scenario leaves every other draw as it was.
 * </ul>
 *
 * <p>This package knows nothing of networks, disks or Raft. {@code KeyedRandom} and {@code LocalClock} are immutable
 * and thread safe; the other classes are not thread safe.
 */
@ApiStatus.Internal
package dev.seaworthy.sim.kernel;

import org.jetbrains.annotations.ApiStatus;
