package dev.seaworthy.sim.application;

import dev.seaworthy.engine.application.ApplicationLimits;
import dev.seaworthy.engine.application.ApplicationStateMachine;
import dev.seaworthy.engine.entry.Encodable;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.evaluation.Evaluator;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.sim.oracle.ghost.ViolationSink;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.function.Supplier;

/** An instance in memory outside the cluster, which shows what each command does. Not thread safe. */
public final class ReferenceMachine implements RemainingTimers.Reference {
    private final Supplier<StateMachine> machines;
    private final ExecutionLog log;
    private final ViolationSink sink;
    private final StateMachine machine;
    private final MonitoredMachine monitored;
    private final RecordedMachine recorded;
    private final ApplicationStateMachine application;

    /** @param machines supplies instances that have applied nothing */
    public ReferenceMachine(
            Supplier<StateMachine> machines, ApplicationLimits limits, ExecutionLog log, ViolationSink sink) {
        this.machines = machines;
        this.log = log;
        this.sink = sink;
        machine = machines.get();
        monitored = new MonitoredMachine(machine, "the reference", sink);
        recorded = new RecordedMachine(machine, monitored, /* upgrades= */ false);
        application = new ApplicationStateMachine(recorded, limits);
    }

    /** The user's state machine, for inspection only. */
    public StateMachine machine() {
        return machine;
    }

    /** Executes the next command and adds it to the log, unless the state machine throws, which is a violation. */
    @Override
    public void apply(LogEntry entry) {
        execute(entry).ifPresent(log::add);
    }

    @Override
    public Evaluator evaluator() {
        return application.evaluator();
    }

    /** The same without the log. */
    public Optional<Execution> execute(LogEntry entry) {
        try {
            byte[] result = application.apply(
                    entry.index(), entry.timeNanos(), entry.payload().clone());
            return Optional.of(
                    new Execution(entry, result, recorded.takeCalls(entry.index()), application.view(), null, false));
        } catch (RuntimeException reported) {
            return Optional.empty();
        }
    }

    @Override
    public void applyTwice(LogEntry entry) {
        ReferenceMachine twin = restoreAndCompare();
        execute(entry)
                .ifPresent(first -> twin.execute(entry).ifPresent(second -> {
                    String difference = HandlerCall.difference(second.calls(), first.calls());
                    if (!difference.isEmpty() || !twin.monitored.digest().equals(monitored.digest())) {
                        Mistake.NONDETERMINISTIC.report(
                                sink,
                                RemainingTimers.TWIN,
                                difference.isEmpty() ? " reached another state" + twin.insteadOf(this) : difference);
                    }
                    restoreAndCompare();
                    log.add(first);
                }));
    }

    private ReferenceMachine restoreAndCompare() {
        ReferenceMachine copy = new ReferenceMachine(machines, application.limits(), log, sink);
        try {
            copy.application.restore(new ByteArrayInputStream(Encodable.toBytes(application.snapshot()::writeTo)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (!copy.monitored.digest().equals(monitored.digest())) {
            sink.report(
                    "SnapshotIsReplay",
                    "SNAPSHOT_IS_NO_REPLAY",
                    RemainingTimers.TWIN,
                    " restored a snapshot, but has another state",
                    copy.insteadOf(this));
        }
        return copy;
    }

    private String insteadOf(ReferenceMachine other) {
        return monitored.describe().insteadOf(other.monitored.describe());
    }

    @Override
    public byte[] query(byte[] query) {
        try {
            return monitored.query(query);
        } catch (RuntimeException reported) {
            return null;
        }
    }
}
