package dev.seaworthy.sim.application;

import dev.seaworthy.engine.application.ApplicationLimits;
import dev.seaworthy.engine.application.ApplicationStateMachine;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.sim.oracle.ghost.ViolationSink;

/** An instance in memory outside the cluster, which shows what each command does. Not thread safe. */
public final class ReferenceMachine {
    private final RecordedMachine recorded;
    private final ApplicationStateMachine application;

    /** @param machine has applied nothing */
    public ReferenceMachine(StateMachine machine, ApplicationLimits limits, ViolationSink sink) {
        MonitoredMachine monitored = new MonitoredMachine(machine, "the reference", sink);
        recorded = new RecordedMachine(machine, monitored, monitored::report);
        application = new ApplicationStateMachine(recorded, limits);
    }

    /** Executes the next command and adds it to a log, unless the state machine throws, which is a violation. */
    public void apply(LogEntry entry, ExecutionLog log) {
        byte[] result;
        try {
            result = application.apply(
                    entry.index(), entry.timeNanos(), entry.payload().clone());
        } catch (RuntimeException reported) {
            return;
        }
        log.add(new Execution(entry, result, recorded.takeCalls(entry.index()), application.view(), null, false));
    }
}
