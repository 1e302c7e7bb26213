package dev.seaworthy.engine.host;

import static dev.seaworthy.engine.host.ReplicaHarness.member;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.Capabilities;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.Message;
import dev.seaworthy.engine.entry.Encodable;
import dev.seaworthy.engine.wire.ServiceFrame;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

class RollbackDetectorTest {
    @Test
    void voteThatWaitsForTheDiskIsNotSentOnceTheRollbackIsKnown() {
        ReplicaHarness node = ReplicaHarness.started(3);
        node.receive(new Message.RequestVote(member(2), member(1), 5, EntryId.ZERO, false));
        node.run();

        byte[] check = Encodable.toBytes(out -> {
            ExtensionMessage.ACKNOWLEDGMENT_CHECK.writeTo(out);
            out.writeLong(0);
            out.writeLong(3);
            out.writeLong(4);
        });
        ServiceFrame frame = new ServiceFrame(member(3), member(1), 5, ByteBuffer.wrap(check), true);
        node.replica.receive(ReplicaHarness.frame(frame.encode(Capabilities.ALL)));
        node.run();
        node.sync();

        assertTrue(node.replica.core().hardState().recovering());
        assertEquals(List.of(), node.sent);
    }
}
