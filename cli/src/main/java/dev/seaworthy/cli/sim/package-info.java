/**
 * Commands that simulate: campaigns of many seeds ({@link dev.seaworthy.cli.sim.SimCommand}), one run again
 * ({@link dev.seaworthy.cli.sim.ReplayCommand}), a failing run made small
 * ({@link dev.seaworthy.cli.sim.ShrinkCommand}), every schedule of a small cluster
 * ({@link dev.seaworthy.cli.sim.ExploreCommand}), and what a run consists of.
 */
@ApiStatus.Internal
package dev.seaworthy.cli.sim;

import org.jetbrains.annotations.ApiStatus;
