package dev.seaworthy.cli.embedded;

import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.machine.CommandContext;
import dev.seaworthy.engine.machine.InMemoryStateMachine;
import dev.seaworthy.engine.session.Digested;
import dev.seaworthy.engine.session.StateDigest;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.BiConsumer;

/** The counter in memory with a digest, and with a mistake that runs before each command. */
final class FaultyCounter extends CounterLogic implements InMemoryStateMachine, Digested {
    private final BiConsumer<FaultyCounter, CommandContext> mistake;

    FaultyCounter(BiConsumer<FaultyCounter, CommandContext> mistake) {
        this.mistake = mistake;
    }

    @Override
    public byte[] apply(CommandContext context, byte[] command) {
        mistake.accept(this, context);
        return super.apply(context, command);
    }

    @Override
    public StateDigest digest() {
        return new StateDigest(0, value);
    }

    @Override
    public byte[] query(byte[] query) {
        return bytes(value);
    }

    @Override
    public SnapshotView snapshot() {
        byte[] captured = bytes(value);
        return out -> out.write(captured);
    }

    @Override
    public void restore(InputStream in) throws IOException {
        value = number(in.readAllBytes());
    }
}
