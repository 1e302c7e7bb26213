/**
 * Explains in words why a run failed. {@link dev.seaworthy.sim.story.Story} condenses up to thousands of events into
 * one paragraph. It does not affect the run.
 */
package dev.seaworthy.sim.story;
