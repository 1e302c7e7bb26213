package dev.seaworthy.sweep;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.machine.CommandContext;
import dev.seaworthy.engine.machine.InMemoryStateMachine;
import java.io.IOException;
import java.io.InputStream;

/** A state machine whose state is all its commands, joined. */
final class MemoryLedger implements InMemoryStateMachine {
    private String values = "";

    @Override
    public byte[] apply(CommandContext context, byte[] command) {
        values += new String(command, ISO_8859_1);
        return new byte[1];
    }

    @Override
    public byte[] query(byte[] query) {
        return values.getBytes(ISO_8859_1);
    }

    @Override
    public SnapshotView snapshot() {
        byte[] captured = query(null);
        return out -> out.write(captured);
    }

    @Override
    public void restore(InputStream in) throws IOException {
        values = new String(in.readAllBytes(), ISO_8859_1);
    }
}
