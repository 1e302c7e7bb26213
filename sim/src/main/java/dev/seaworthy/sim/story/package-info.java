/**
 * Explains in words why a run failed. {@link dev.seaworthy.sim.story.Story} condenses up to thousands of events into a
 * short list. It does not affect the run.
 */
@ApiStatus.Internal
package dev.seaworthy.sim.story;

import org.jetbrains.annotations.ApiStatus;
