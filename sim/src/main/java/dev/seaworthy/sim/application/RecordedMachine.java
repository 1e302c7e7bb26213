package dev.seaworthy.sim.application;

import dev.seaworthy.engine.digest.DigestSource;
import dev.seaworthy.engine.evaluation.Evaluator;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.engine.machine.CommandContext;
import dev.seaworthy.engine.machine.CommandHandler;
import dev.seaworthy.engine.machine.InMemoryStateMachine;
import dev.seaworthy.engine.session.Digested;
import dev.seaworthy.engine.session.DigestingOutput;
import dev.seaworthy.engine.session.StateDigest;
import java.io.IOException;
import java.io.InputStream;

/** A state machine in memory whose calls are recorded. Not thread safe. */
public final class RecordedMachine extends CallRecorder
        implements InMemoryStateMachine, Digested, DigestSource.Provider {
    private final MonitoredMachine monitored;
    private final boolean comparesSnapshots;

    /**
     * @param machine gets the commands and timers; before an upgrade, it may be a plain state machine
     * @param monitored the same behind the checks of queries and snapshots
     * @param upgrades whether the run has an upgrade, which may change the digest
     */
    public RecordedMachine(StateMachine machine, MonitoredMachine monitored, boolean upgrades) {
        super(machine instanceof InMemoryStateMachine handler ? handler : new WithoutContext(monitored));
        this.monitored = monitored;
        comparesSnapshots = upgrades || !(machine instanceof CompleteDigest);
    }

    @Override
    public byte[] apply(CommandContext context, byte[] command) throws Exception {
        try {
            return super.apply(context, command);
        } catch (Throwable e) {
            monitored.report("while applying the command at index " + context.index(), e);
            throw e;
        }
    }

    @Override
    public void onTimer(CommandContext context, String timerId) throws Exception {
        try {
            super.onTimer(context, timerId);
        } catch (Throwable e) {
            monitored.report("in onTimer for the timer " + timerId + " at index " + context.index(), e);
            throw e;
        }
    }

    @Override
    public byte[] applyOutcome(CommandContext context, String timerId, InputStream outcome) throws Exception {
        try {
            return super.applyOutcome(context, timerId, outcome);
        } catch (Throwable e) {
            monitored.report("while applying the outcome at index " + context.index(), e);
            throw e;
        }
    }

    @Override
    public Evaluator evaluator() {
        return ForwardingEvaluator.aroundQueries(super.evaluator(), monitored::prepare);
    }

    @Override
    public byte[] query(byte[] query) {
        return monitored.query(query);
    }

    @Override
    public SnapshotView snapshot() {
        return monitored.snapshot();
    }

    @Override
    public void restore(InputStream in) throws IOException {
        monitored.restore(in);
    }

    @Override
    public boolean sharesArrays() {
        return monitored.sharesArrays();
    }

    @Override
    public boolean restoresInBackground() {
        return monitored.restoresInBackground();
    }

    @Override
    public StateDigest digest() {
        return comparesSnapshots ? DigestingOutput.digestOf(monitored.snapshot()) : monitored.digest();
    }

    /** The oracles find a difference at once, and explain it better than the replicas would. */
    @Override
    public DigestSource digestSource() {
        return DigestSource.NONE;
    }

    private record WithoutContext(StateMachine machine) implements CommandHandler {
        @Override
        public byte[] apply(CommandContext context, byte[] command) {
            return machine.apply(context.index(), context.timeNanos(), command);
        }

        @Override
        public byte[] query(byte[] query) {
            return machine.query(query);
        }
    }
}
