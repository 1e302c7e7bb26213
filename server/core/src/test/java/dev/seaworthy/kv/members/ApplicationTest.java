package dev.seaworthy.kv.members;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.engine.session.SessionCommand;
import dev.seaworthy.engine.session.SessionReply;
import dev.seaworthy.kv.LeaseCommand;
import dev.seaworthy.kv.codec.KvCodec;
import dev.seaworthy.kv.store.KvStateMachine;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** A second store serves as the application. */
class ApplicationTest {
    private static final byte[] OPEN = CompositeStateMachine.forApplication(new SessionCommand.Open(0).encode());
    private static final byte[] COMMAND = CompositeStateMachine.forApplication(
            new SessionCommand.Execute(1, 1, KvCodec.encode(new LeaseCommand.Enable())).encode());

    @Test
    void snapshotsKeepTheirFormUntilTheApplicationIsUsed() throws IOException {
        assertArrayEquals(bytes(served(null)), bytes(served(new KvStateMachine())));
    }

    @Test
    void stateAndSessionsPassThroughAProgramWithoutTheCode() throws IOException {
        CompositeStateMachine tool = served(null);
        tool.restore(new ByteArrayInputStream(used()));
        CompositeStateMachine restored = served(new KvStateMachine());
        restored.restore(new ByteArrayInputStream(bytes(tool)));

        assertArrayEquals(used(), bytes(restored));
        assertEquals(
                SessionReply.Status.REPEATED,
                SessionReply.decode(restored.apply(3, 0, COMMAND)).status());
        assertThrows(IllegalArgumentException.class, () -> tool.apply(3, 0, COMMAND));
    }

    @Test
    void aSnapshotThatIsCutAnywhereIsRefusedAndChangesNothing() throws IOException {
        byte[] whole = used();
        CompositeStateMachine state = served(new KvStateMachine());
        byte[] before = bytes(state);
        for (int length = 0; length < whole.length; length++) {
            InputStream cut = new ByteArrayInputStream(Arrays.copyOf(whole, length));
            assertThrows(IllegalArgumentException.class, () -> state.restore(cut), "at " + length);
            assertArrayEquals(before, bytes(state));
        }
    }

    @Test
    void aStateMachineThatIsNotEmptyIsRefused() {
        KvStateMachine machine = new KvStateMachine();
        machine.apply(1, 0, KvCodec.encode(new LeaseCommand.Enable()));
        assertThrows(IllegalArgumentException.class, () -> served(machine));
    }

    @Test
    void pieceInputStopsWhereTheWriterEnded() throws IOException {
        for (int size : new int[] {0, 1, 65_535, 65_536, 65_537, 200_000}) {
            byte[] content = new byte[size];
            new Random(size).nextBytes(content);
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            ChunkedOutputStream pieces = new ChunkedOutputStream(out);
            pieces.write(content);
            pieces.finish();
            out.write(42);

            InputStream in = new ByteArrayInputStream(out.toByteArray());
            assertArrayEquals(content, new ChunkedInputStream(in).readAllBytes());
            assertEquals(42, in.read());
        }
    }

    private static CompositeStateMachine served(StateMachine application) {
        return new CompositeStateMachine(records -> {}, application);
    }

    private static byte[] used() throws IOException {
        CompositeStateMachine state = served(new KvStateMachine());
        state.apply(1, 0, OPEN);
        state.apply(2, 0, COMMAND);
        return bytes(state);
    }

    private static byte[] bytes(StateMachine state) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        state.snapshot().writeTo(out);
        return out.toByteArray();
    }
}
