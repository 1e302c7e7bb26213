/**
 * The simulated world: one run of a cluster in virtual time, with faults, checked at every event.
 *
 * <p>{@link dev.seaworthy.sim.ScenarioRun} runs a {@link dev.seaworthy.sim.scenario.Scenario} to its end and returns a
 * {@link dev.seaworthy.sim.RunResult}. No replica is a model: every {@code SimNode} runs the engine's own replica, the
 * log store of {@code storage} and a state machine, either that of {@code kv} or a user's. They get a simulated clock,
 * network and disk, and cannot tell the difference. In a served run, it also runs the server core and the watch core of
 * {@code server}, and clients make calls.
 *
 * <p>The packages: {@code kernel} (time and randomness), {@code network}, {@code disk}, {@code world} (machines and
 * faults), {@code member} and {@code group} (the processes on them), {@code scenario} (a run as data, and the generator
 * that derives one from a seed), {@code client} (workload and history), {@code operator} (changes the membership and
 * transfers leadership), {@code server} (served runs), {@code oracle} (what must hold), {@code event} (what happens, as
 * data), {@code story} and {@code report} (the same for people), {@code campaign} (many seeds), {@code shrink} (the
 * smallest scenario that fails), {@code explore} and {@code schedule} (every order of events of a few cores),
 * {@code testing} (the entry point for users' state machines).
 *
 * <p>Invariant: the same scenario gives the same events and the same hash on every JVM. Nothing inside a run reads the
 * real clock, starts a thread or iterates over a hash map.
 *
 * <p>Where to start reading: {@code ScenarioRun.run}, then {@code SimNode} and its {@code NodeProcess}. A CRASH with a
 * trigger, as in the files of {@code src/test/resources/corpus}, takes this path:
 *
 * <ol>
 *   <li>{@link dev.seaworthy.sim.scenario.ScenarioJson} reads the {@code Fault}, or {@code scenario.Template} draws it
 *       from a seed. {@code FaultInjector.start} puts its trigger on the {@code TriggerRegistry}.
 *   <li>{@code ProtocolTriggers} reports moments to the injector. At the right one, that schedules
 *       {@code FaultInjector.begin}.
 *   <li>That calls {@code SimNode.crash}. On the way, {@code World.emit} gives the {@link dev.seaworthy.sim.RunSink}
 *       {@code MachineEvent.TriggerPulled}, which has no line in the timeline, {@code FaultEvent.Begun} and
 *       {@code MachineEvent.Crashed}. An oracle's finding follows through {@code World.found}.
 *   <li>{@code cli.sim.ReplayCommand.run} connects the three readers of these events. For {@code --trace},
 *       {@code cli.sim.Timeline} prints {@code RunEvent.line}. For the story of a failure, {@code story.EventFormatter}
 *       words events, and {@code story.Story} picks them. The page comes from {@code report.RunRecorder},
 *       {@code report.CausalGraph} and {@code report.ReportPage}.
 * </ol>
 */
package dev.seaworthy.sim;
