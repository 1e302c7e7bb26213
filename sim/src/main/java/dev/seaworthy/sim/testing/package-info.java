/**
 * The simulator as a testing tool for user-supplied state machines.
 *
 * <p>{@link dev.seaworthy.sim.testing.Simulation} is the entry point. It takes a state machine, a
 * {@link dev.seaworthy.sim.testing.Workload} that decides which calls clients make, and a checker model that defines
 * the valid answers. {@code run} returns a {@link dev.seaworthy.sim.testing.SimulationResult} with a
 * {@link dev.seaworthy.sim.testing.Failure} for each seed that broke a property. A failure can be shrunk, saved to a
 * file and replayed.
 *
 * <p>{@link dev.seaworthy.sim.testing.GroupSimulation} runs the same state machine, workload and model in many groups.
 *
 * <p>The same simulation gives the same result, with the same hash, on every JVM and with any number of jobs, provided
 * that the state machine, the workload and the model are deterministic. A state machine that is not deterministic is
 * one of the bugs that a simulation finds.
 *
 * <p>The simulator does not run threads that a state machine starts itself, and does not find races between them.
 *
 * <p>Start reading at {@code docs/testers/testing-your-state-machine.md}, then
 * {@link dev.seaworthy.sim.testing.Simulation}.
 */
package dev.seaworthy.sim.testing;
