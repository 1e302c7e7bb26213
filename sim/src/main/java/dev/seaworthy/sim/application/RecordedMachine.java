package dev.seaworthy.sim.application;

import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.engine.machine.CommandContext;
import dev.seaworthy.engine.machine.CommandHandler;
import dev.seaworthy.engine.machine.InMemoryStateMachine;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.BiConsumer;

/** A state machine in memory whose calls are recorded. Not thread safe. */
public final class RecordedMachine extends CallRecorder implements InMemoryStateMachine {
    private final StateMachine monitored;
    private final BiConsumer<String, Throwable> onFailure;

    /**
     * @param machine gets the commands and timers; before an upgrade, it may be a plain state machine
     * @param monitored the same behind the checks of queries and snapshots
     * @param onFailure learns when and what a command or a timer has thrown
     */
    public RecordedMachine(StateMachine machine, StateMachine monitored, BiConsumer<String, Throwable> onFailure) {
        super(machine instanceof InMemoryStateMachine handler ? handler : new WithoutContext(monitored));
        this.monitored = monitored;
        this.onFailure = onFailure;
    }

    @Override
    public byte[] apply(CommandContext context, byte[] command) throws Exception {
        try {
            return super.apply(context, command);
        } catch (Throwable e) {
            onFailure.accept("while applying the command at index " + context.index(), e);
            throw e;
        }
    }

    @Override
    public void onTimer(CommandContext context, String timerId) throws Exception {
        try {
            super.onTimer(context, timerId);
        } catch (Throwable e) {
            onFailure.accept("in onTimer for the timer " + timerId + " at index " + context.index(), e);
            throw e;
        }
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
