package dev.seaworthy.engine.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.Member;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class ServiceFrameTest {
    private static final ServiceFrame FRAME =
            new ServiceFrame(new Member(1, 2), new Member(3, 4), 5, ByteBuffer.wrap(new byte[] {6, 7}));

    private static ByteBuffer encoded() {
        ByteBuffer[] parts = FRAME.encode(8);
        return ByteBuffer.allocate(FrameCodec.HEAD_BYTES + 2)
                .put(parts[0])
                .put(parts[1])
                .flip();
    }

    @Test
    void frameIsForTheServiceAndIsDroppedFirst() throws FrameException {
        assertTrue(ServiceFrame.is(encoded()));
        assertEquals(FRAME, ServiceFrame.decode(encoded()));
        assertEquals(8, FrameHead.decode(encoded()).capabilities());
        assertEquals(Collections.min(List.of(FrameRank.values())), FrameRank.of(encoded()));
        assertThrows(FrameException.class, () -> FrameCodec.decode(encoded()));
    }

    @Test
    void everyDamagedByteIsNoticed() {
        for (int at = 0; at < encoded().limit(); at++) {
            ByteBuffer damaged = encoded();
            damaged.put(at, (byte) (damaged.get(at) ^ 1));
            assertThrows(FrameException.class, () -> ServiceFrame.decode(damaged));
        }
    }
}
