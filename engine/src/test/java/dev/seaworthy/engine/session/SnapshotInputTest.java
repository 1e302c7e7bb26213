package dev.seaworthy.engine.session;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SnapshotInputTest {
    @Test
    void fieldsAreReadAcrossBufferBoundaries() throws IOException {
        for (int size : new int[] {0, 8180, 8185, 8188, 8189, 65_536, 65_537, 600_000}) {
            byte[] value = new byte[size];
            new Random(size).nextBytes(value);
            byte[] encoded = ByteBuffer.allocate(size + 12)
                    .putInt(size)
                    .put(value)
                    .putLong(-2)
                    .array();
            SnapshotInput in = SnapshotInput.buffered(new ByteArrayInputStream(encoded));
            assertArrayEquals(value, in.bytes("value", size));
            assertEquals(-2, in.number("number", Long.MIN_VALUE, Long.MAX_VALUE));
            in.end();
        }
    }

    @Test
    void unbufferedInputLeavesTheRestInTheStream() throws IOException {
        ByteArrayInputStream stream = new ByteArrayInputStream(new byte[20]);
        SnapshotInput in = new SnapshotInput(stream);
        in.version(0);
        in.bytes("empty", 0);
        assertEquals(15, stream.available());
    }
}
