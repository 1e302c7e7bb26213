package dev.seaworthy.sim.application;

import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.engine.machine.CommandContext;
import dev.seaworthy.engine.machine.InMemoryStateMachine;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

/** Gives a plain state machine events: each command publishes its index, to one of two topics. Not thread safe. */
public record PublishingMachine(StateMachine inner) implements InMemoryStateMachine {
    /** The topic of two thirds of the events. */
    public static final String TOPIC = "commands";

    @Override
    public byte[] apply(CommandContext context, byte[] command) {
        context.publish(
                context.index() % 3 == 0 ? "others" : TOPIC,
                ByteBuffer.allocate(Long.BYTES).putLong(context.index()).array());
        return inner.apply(context.index(), context.timeNanos(), command);
    }

    @Override
    public byte[] query(byte[] query) {
        return inner.query(query);
    }

    @Override
    public SnapshotView snapshot() {
        return inner.snapshot();
    }

    @Override
    public void restore(InputStream in) throws IOException {
        inner.restore(in);
    }

    @Override
    public boolean restoresInBackground() {
        return inner.restoresInBackground();
    }
}
