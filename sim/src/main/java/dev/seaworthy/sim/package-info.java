/**
 * The simulated world: one run of a cluster in virtual time, with faults, checked at every event.
 *
 * <p>{@link dev.seaworthy.sim.ScenarioRun} runs a {@link dev.seaworthy.sim.scenario.Scenario} to its end and returns a
 * {@link dev.seaworthy.sim.RunResult}. Nothing inside it is a model: every {@link dev.seaworthy.sim.SimNode} runs the
 * engine's own replica, the log store of {@code storage} and a state machine, either that of {@code kv} or a user's.
 * They get a simulated clock, network and disk, and cannot tell the difference.
 *
 * <p>The packages: {@code kernel} (time and randomness), {@code network}, {@code disk}, {@code scenario} (a run as
 * data, and the generator that derives one from a seed), {@code client} (workload and history), {@code operator}
 * (changes the membership and transfers leadership), {@code watch} (watchers of the store), {@code oracle} (what must
 * hold), {@code event} (what happens, as data), {@code story} and {@code report} (the same for people),
 * {@code campaign} (many seeds), {@code shrink} (the smallest scenario that fails), {@code explore} and
 * {@code schedule} (every order of events of a few cores), {@code testing} (the entry point for users' state machines).
 *
 * <p>Invariant: the same scenario gives the same events and the same hash on every JVM. Nothing here reads the real
 * clock, starts a thread or iterates over a hash map.
 *
 * <p>Where to start reading: {@code ScenarioRun.run}, then {@code SimNode} and its {@code NodeProcess}. One fault takes
 * this path:
 *
 * <ol>
 *   <li>{@code scenario.TimedFaults} or {@code scenario.Template} puts a {@code Fault} into the scenario.
 *   <li>{@code FaultInjector.begin} strikes at its time, or when {@code NodeMonitor} has fired its trigger.
 *   <li>The victim, {@code SimNode.crash} for one, hands a record of {@code event} to {@code World.tell}.
 *   <li>{@code NodeMonitor} shows the oracles what replicas do next; a finding reaches {@code World.found}, and is an
 *       event too.
 *   <li>The events become the timeline ({@code RunEvent.line}), the story ({@code story.Story}) and the page
 *       ({@code report.RunRecorder}).
 * </ol>
 */
package dev.seaworthy.sim;
