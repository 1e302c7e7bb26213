package dev.seaworthy.engine.host;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.engine.core.Capabilities;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.RaftCore;
import dev.seaworthy.engine.entry.Encodable;
import dev.seaworthy.engine.wire.ServiceFrame;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

class LevelResponderTest {
    @Test
    void questionOfThePreviousReleaseIsAnsweredWithLevelOne() {
        ReplicaHarness node = ReplicaHarness.started(3);
        node.receive(ReplicaHarness.append(2, 1, EntryId.ZERO, 1, "a"));
        node.replica.run(node.now);
        RaftCore core = node.replica.core();
        ByteBuffer body = ByteBuffer.wrap(Encodable.toBytes(ExtensionMessage.LEVEL_REQUEST::writeTo));
        ServiceFrame request = new ServiceFrame(core.leader(), core.self(), core.term(), body, true);

        node.replica.receive(ReplicaHarness.frame(request.encode(Capabilities.ALL)));
        node.replica.run(node.now);

        assertEquals(
                List.of(1),
                node.sentByExtensions.stream()
                        .filter(ExtensionMessage.LEVEL_REPLY::isTypeOf)
                        .map(it -> it.getInt(it.limit() - Integer.BYTES))
                        .toList());
    }
}
