/**
 * What happens in a run, as data: every fault, message, disk write, decision and operation is one small
 * {@link dev.seaworthy.sim.event.RunEvent}, emitted once, where it happens. Timeline, story, report and shrinker are
 * written from these events; each event has its own sentence for the timeline.
 *
 * <p>The events consist only of types of the JDK. They are shared by simulators in different class loaders, such as
 * those with a bug of the zoo.
 */
@ApiStatus.Internal
package dev.seaworthy.sim.event;

import org.jetbrains.annotations.ApiStatus;
