/**
 * What an exhaustive exploration is asked and what it answers: bounds, schedules and their files. These types know
 * nothing of the engine, so class loaders share them and an engine with a bug of the zoo is explored in the same way.
 * Start at {@link dev.seaworthy.sim.schedule.Explorer}.
 */
@ApiStatus.Internal
package dev.seaworthy.sim.schedule;

import org.jetbrains.annotations.ApiStatus;
